"""A migration of the next version runs while orders flow; today's code starts on it if it says that this will do."""

import asyncio
import os
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from chassis.contracts.snapshot import FILE
from outside.checkout import copy_code
from outside.flowing import orders_flowing
from outside.shop import Shop
from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.runtimes.native import NativeStack, free_base, jobs, passwords, postgres

pytestmark = pytest.mark.long

OLD = "order-2"  # the instance that is started again
LIMIT_SECONDS = 60  # most of it for a machine that is busy with other things
NEWER = '''"""What the next version of the code brings."""

from alembic import op

revision = "9999"
down_revision = "{before}"
{compatible}


def upgrade() -> None:
    op.execute("ALTER TABLE orders ADD COLUMN note text")
'''
UNDO = """
    ALTER TABLE orders DROP COLUMN note;
    DELETE FROM applied_migrations WHERE revision = '9999';
    UPDATE alembic_version SET version_num = (SELECT revision FROM applied_migrations ORDER BY position DESC LIMIT 1)
"""


@pytest.fixture
def migrate(stack: NativeStack, tmp_path: Path) -> Iterator[Callable[..., str]]:
    """Runs the next version's job, whose migration has this line in it; undone at the end. Returns what it prints."""
    before = stack.sql("SELECT version_num FROM alembic_version", "orders")
    copy_code(CHECKOUT / "services" / "order" / "order", tmp_path / "order")
    (tmp_path / FILE).parent.mkdir()
    (tmp_path / FILE).write_bytes((CHECKOUT / FILE).read_bytes())
    secrets = passwords.directory(stack.layout, "migrate-order")
    variables = {"QS_DATABASE_HOSTS": postgres.hosts(stack.plan), "QS_SECRETS_DIR": str(secrets)}

    def run(compatible: str, *options: str) -> str:
        file = tmp_path / "order" / "migrations" / "9999_newer.py"
        file.write_text(NEWER.format(before=before, compatible=compatible.format(before=before)))
        command: list[str | Path] = [PYTHON, "-m", "chassis", "migrate", "order", *options]
        return jobs.run(stack.layout, "migrate-newer", command, env={**variables, "PYTHONPATH": str(tmp_path)})

    yield run
    stack.sql(UNDO, "orders")


async def test_an_expanding_migration_runs_while_orders_flow_and_the_code_of_before_starts_beside_it(
    stack: NativeStack, migrate: Callable[..., str], shop: Shop, sku: str
) -> None:
    async with orders_flowing(shop, sku) as statuses:
        await asyncio.to_thread(migrate, 'compatible_from = "{before}"')
        await asyncio.to_thread(stack.restart, OLD)
        await asyncio.to_thread(stack.wait_ready, OLD)
    assert set(statuses) == {202}


async def test_the_code_of_before_does_not_start_on_a_contracting_migration_and_says_what_to_do(
    stack: NativeStack, migrate: Callable[..., str]
) -> None:
    assert await asyncio.to_thread(migrate, "", "--while-serving") == "9999\n"
    assert "9999" not in stack.sql("SELECT revision FROM applied_migrations", "orders")
    await asyncio.to_thread(migrate, "")
    port = free_base()
    ports = {"QS_HTTP_PORT": str(port), "QS_INTERNAL_PORT": str(port + 1)}
    process = await asyncio.create_subprocess_exec(
        *(PYTHON, "-m", "chassis", "serve", "order"),
        env={"PATH": os.environ["PATH"], **stack.variables("order"), **ports},
        cwd="/",
        stderr=asyncio.subprocess.PIPE,
    )
    _, complaint = await asyncio.wait_for(process.communicate(), LIMIT_SECONDS)
    assert process.returncode == 1
    (said,) = complaint.decode().splitlines()
    assert "has migration 9999, which code before 9999 cannot work with" in said
    assert "start a newer version of the order service" in said
