"""Scratch databases for a test stack's sidecars, so that tests never touch a real application's database."""

import asyncio
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

from chassis.check import psql, sidecar
from chassis.testing.databases import settings_at
from chassis.testing.provisioning import create_application_tables
from quicksand.base.services import SIDECARS, TLS_FILES
from quicksand.ops import sidecar_sql
from quicksand.runtimes.native import NativeStack, passwords, postgres
from quicksand.runtimes.native.temporary import temporary_postgres
from quicksand.stack import Settings

ROLE = "application"
WITHOUT_TLS = {"QS_DATABASE_TLS": "false"} | dict.fromkeys(TLS_FILES, "")


@contextmanager
def scratch_applications(stack: NativeStack) -> Iterator[Settings]:
    """Start a temporary Postgres for each sidecar, with its `application.sql` tables. Yields the settings for `up`."""
    with ExitStack() as servers:
        yield {name: _provide(stack, name, servers.enter_context(temporary_postgres())) for name in SIDECARS}


def _provide(stack: NativeStack, name: str, address: str) -> dict[str, str]:
    """Create the application's tables and the sidecar's roles at `address`, and return the sidecar's variables."""
    admin, owner, app = settings_at(address, "postgres"), f"{name}_owner", f"{name}_app"
    # Create the roles first, because the tables' row security policies may name them.
    _psql(address, psql.create_role(ROLE), *sidecar.claim(app, name, admin.name))
    with asyncio.Runner(loop_factory=asyncio.new_event_loop) as runner:  # `asyncio.run` would unset pytest's loop
        runner.run(create_application_tables(admin, name))
    variables = {
        "QS_DATABASE_HOSTS": admin.hosts,
        "QS_DATABASE_NAME": admin.name,
        "QS_DATABASE_OWNER": owner,
        "QS_DATABASE_USER": app,
        "QS_APPLICATION_ROLE": ROLE,
    }
    passwords.generate(stack.layout)
    _psql(address, sidecar_sql.script(name, stack.secrets, variables))
    return variables | WITHOUT_TLS


def _psql(address: str, *lines: str) -> None:
    command = [str(postgres.binaries() / "psql"), "-Xq", "-v", "ON_ERROR_STOP=1", address]
    subprocess.run(command, input="\n".join(lines), encoding="utf-8", check=True)  # noqa: S603  psql itself
