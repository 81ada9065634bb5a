"""An application's database on a temporary Postgres, and its sidecar `depot`."""

import asyncio
import importlib
import json
import os
import subprocess
import sys
from contextlib import asynccontextmanager, contextmanager
from pathlib import Path
from types import SimpleNamespace

import pytest
from chassis_relays import Accepting

from chassis.check import database as check
from chassis.check.sidecar import script
from chassis.data import Database
from chassis.messaging import Partitions
from chassis.messaging.publishing.relay import Relay
from chassis.runtime import Shared
from chassis.runtime.health import Health
from chassis.schema.maintenance import Maintenance
from chassis.schema.migrations import upgrade
from chassis.sidecar import Intake
from chassis.testing.databases import settings_at
from quicksand.runtimes.native import postgres
from quicksand.runtimes.native.temporary import temporary_postgres

TABLES = """
    CREATE TABLE items (id serial PRIMARY KEY, number integer); INSERT INTO items (number) VALUES (0);
    CREATE TABLE members (name text);
    CREATE TABLE applied_migrations (name text);
    CREATE TABLE alembic_version AS SELECT 'e2412789c190' AS version_num;
"""
FILES = {
    "application.sql": f"\\restrict key\n{TABLES}",
    "depot/__init__.py": "",
    "depot/migrations/__init__.py": """
SIDECAR = APPLICATION_READS = True
APPLICATION_TABLES = {'public.items': 'SELECT, INSERT'}
""",
    "depot/migrations/0001_first.py": """
from chassis.schema import create_sidecar_tables
revision, down_revision = "0001", None
def upgrade():
    create_sidecar_tables("depot")
""",
    "depot/events.py": """
from chassis.messaging import Contract, Event
class Counted(Event, type="item.counted.v1"):
    number: int
    extra: dict = {}
CONTRACT = Contract("depot", "depot", (Counted,), {})
""",
}
EMIT = "SELECT depot_sidecar.emit_event('item.counted.v1', $1::bigint, $2)"


async def count(connection, key, number, **more):
    return await connection.fetchval(EMIT, key, json.dumps({"number": number, **more}))


class Server:
    def __init__(self, address, folder):
        self.address, self.folder = address, folder

    def login(self, role):
        return settings_at(self.address, "site").model_copy(update={"user": role})

    def psql(self, *lines):
        """Returns the errors."""
        command = [postgres.binaries() / "psql", "-Xq", "-v", "ON_ERROR_STOP=1", self.address]
        environment = os.environ | {"SECRETS": str(self.folder)}
        return subprocess.run(
            command, input="\n".join(lines), env=environment, text=True, capture_output=True, check=False
        ).stderr

    def provide(self, role="depot_app"):
        return self.psql(*script("depot", self.login(role), "web"))

    async def migrate(self):
        await asyncio.to_thread(upgrade, "depot", Database(self.login("depot_owner")), check_models=True)

    async def lacks(self):
        return [each for each in await check.check_sidecar("depot", self.login("depot_app"), "web") if not each.ok]


def run(server, program, *arguments):
    place = Path(server.login("web").nodes[0][0])
    command = [postgres.binaries() / program, *arguments]
    environment = {"PGHOST": str(place), "PGUSER": "postgres"}
    subprocess.run(command, cwd=place, env=environment, user=postgres.user(), check=True, stdout=subprocess.DEVNULL)


@contextmanager
def provisioned(folder):
    """A server with the application's tables and the sidecar's roles, before the first migration."""
    passwords = {f"postgres/{role}": "secret" for role in ("depot_app", "depot_owner", "verifier")}
    for path, content in (FILES | passwords).items():
        (folder / path).parent.mkdir(exist_ok=True)
        (folder / path).write_text(content)
    with pytest.MonkeyPatch.context() as patch, temporary_postgres() as address:
        patch.syspath_prepend(folder)
        server = Server(address, folder)
        assert not server.psql("CREATE ROLE web LOGIN; CREATE DATABASE site OWNER web;", r"\connect site web", TABLES)
        assert not server.provide()
        yield server
    for name in [name for name in sys.modules if name.partition(".")[0] == "depot"]:
        del sys.modules[name]


@asynccontextmanager
async def running(server, frozen_seconds=Maintenance.frozen_seconds):
    """The sidecar's parts, with a broker that confirms every event."""
    contract, database = importlib.import_module("depot.events").CONTRACT, Database(server.login("depot_app"))
    shared, intake, maintenance, broker = Shared(), Intake(), Maintenance(), Accepting()
    for each in (contract, database, Partitions(4), maintenance, Health("127.0.0.1", 1)):
        shared.put(each)
    maintenance.frozen_seconds = frozen_seconds
    intake.join(shared)
    maintenance.join(shared)
    relay = Relay(contract, database, broker)

    async def published():
        """The numbers of all events so far."""
        while await intake.move():
            pass
        await relay.publish_handed_over()
        while (await relay.publish())[1] >= 1:
            pass
        return [event.data["number"] for event in broker.events]

    parts = {"intake": intake, "maintenance": maintenance, "database": database, "contract": contract, "relay": relay}
    yield SimpleNamespace(published=published, events=broker.events, **parts)
    await database.close()
