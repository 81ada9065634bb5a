"""Scratch databases for the sidecars of a test stack, which must never relay a real application's events."""

import asyncio
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

from chassis.check import psql
from chassis.testing.databases import settings_at
from chassis.testing.provisioning import create_application_tables
from quicksand.base.services import SIDECARS
from quicksand.ops import sidecar_sql
from quicksand.runtimes.native import NativeStack, passwords, postgres
from quicksand.runtimes.native.temporary import temporary_postgres
from quicksand.stack import Settings

ROLE = "application"
WITHOUT_TLS = {"QS_DATABASE_TLS": "false"} | {f"QS_DATABASE_{file}_FILE": "" for file in ("CA", "CERTIFICATE", "KEY")}


@contextmanager
def scratch_applications(stack: NativeStack) -> Iterator[Settings]:
    """A temporary server for each sidecar, with the tables of its `application.sql`. Yields the settings for `up`."""
    with ExitStack() as servers:
        yield {name: _provide(stack, name, servers.enter_context(temporary_postgres())) for name in SIDECARS}


def _provide(stack: NativeStack, name: str, address: str) -> dict[str, str]:
    admin = settings_at(address, "postgres")
    with asyncio.Runner(loop_factory=asyncio.new_event_loop) as runner:  # `asyncio.run` would unset pytest's loop
        runner.run(create_application_tables(admin, name))
    variables = {"QS_DATABASE_HOSTS": admin.hosts, "QS_DATABASE_NAME": admin.name, "QS_APPLICATION_ROLE": ROLE}
    passwords.generate(stack.layout)
    script = f"{psql.create_role(ROLE)}\n{sidecar_sql.script(name, stack.secrets, variables)}"
    subprocess.run([postgres.binaries() / "psql", "-X", address], input=script, encoding="utf-8", check=True)  # noqa: S603  psql itself
    return variables | WITHOUT_TLS
