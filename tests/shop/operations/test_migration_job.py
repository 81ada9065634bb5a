"""A migration job that starts together with its database waits for its role, if it is told to."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from quicksand.base.checkout import PYTHON
from quicksand.base.waiting import until
from quicksand.runtimes.native import NativeStack, jobs, passwords, postgres
from quicksand.stack import StackError

pytestmark = pytest.mark.slow

REJECTED = 'role "order_owner" is not permitted to log in'


def test_a_rejected_login_is_retried_only_with_wait_seconds(stack: NativeStack) -> None:
    secrets = passwords.directory(stack.layout, "migrate-order")
    variables = {"QS_DATABASE_HOSTS": postgres.hosts(stack.plan), "QS_SECRETS_DIR": str(secrets)}

    def migrate(*options: str) -> str:
        command = [str(PYTHON), "-m", "chassis", "migrate", "order", *options]
        return jobs.run(stack.layout, "migrate-waiting", command, env=variables)

    def rejections() -> int:
        return stack.layout.log("postgres-primary").read_text().count(REJECTED)

    with ThreadPoolExecutor() as pool:
        stack.sql("ALTER ROLE order_owner NOLOGIN")
        try:
            with pytest.raises(StackError, match="order_owner"):
                migrate()
            before = rejections()
            job = pool.submit(migrate, "--wait-seconds", "120")
            assert until(lambda: rejections() >= before + 3, 120)
        finally:
            stack.sql("ALTER ROLE order_owner LOGIN")
        assert job.result() == ""
