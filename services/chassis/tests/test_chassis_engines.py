"""A service with an engine: its events have the service's name, and its migrations are a branch of the engine's."""

import asyncio
import sys
from importlib import invalidate_caches

import pytest
from sqlalchemy import text

from chassis.data import Database
from chassis.messaging import Contract, Event
from chassis.messaging.publishing.outbox import Declared
from chassis.schema.migrations import NotMigratedError, check_migrated, revisions, upgrade
from chassis.testing import uuid7
from chassis.testing.databases import as_owner

MIGRATION = """\
from alembic import op
from chassis.schema import create_chassis_tables

revision, down_revision, compatible_from = {revision!r}, {parent!r}, {oldest!r}

def upgrade():
    {statement}
"""


class Sent(Event, type="{service}.sent.v1"):
    kind: str


def test_an_event_is_published_under_the_name_of_each_service():
    for name in ("letters", "parcels"):
        contract = Contract(name, name, publishes=(Sent,), consumes={}, without_subscribers=(Sent,))
        event = Sent(subject=uuid7(), kind="a")

        published = Declared(contract).published(event)

        assert contract.publishes == contract.without_subscribers == (type(published),)
        assert (published.type, published.subject, published.kind) == (f"{name}.sent.v1", event.subject, "a")
        assert isinstance(published, Sent)


class Code:
    """The packages `depot` and `quicksand_depot`."""

    def __init__(self, folder):
        self.own, self.engine = (folder / name / "migrations" for name in ("depot", "quicksand_depot"))
        for each in (self.own, self.engine):
            each.mkdir(parents=True)
        (self.engine.parent / "__init__.py").touch()
        (self.own.parent / "__init__.py").write_text('ENGINE = "quicksand_depot"')
        self.add(self.engine, "0001", None, "create_chassis_tables()")

    def add(self, folder, revision, parent, statement="", oldest="0001"):
        statement = statement or f"op.execute('CREATE TABLE t{revision} ()')"
        text = MIGRATION.format(revision=revision, parent=parent, statement=statement, oldest=oldest)
        (folder / f"{revision}.py").write_text(text)
        invalidate_caches()


@pytest.fixture
def code(tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    yield Code(tmp_path)
    for name in [name for name in sys.modules if name.partition(".")[0] in ("depot", "quicksand_depot")]:
        del sys.modules[name]


async def migrated(database: Database) -> list[str]:
    await asyncio.to_thread(upgrade, "depot", as_owner(database))
    await check_migrated(database, "depot")
    return [row[0] for row in await database.fetch(text("SELECT revision FROM applied_migrations ORDER BY position"))]


async def test_the_engine_and_the_service_each_add_migrations(code, database_of):
    database = await database_of("depot")
    try:
        code.add(code.own, "0002", "0001")
        assert await migrated(database) == ["0001", "0002"]
        code.add(code.engine, "0002_more", "0001")
        assert await migrated(database) == ["0001", "0002", "0002_more"]
        code.add(code.engine, "0003_most", "0002_more")
        code.add(code.own, "0004", ("0002", "0002_more"), "op.execute('ALTER TABLE t0002_more ADD x int')")
        applied = await migrated(database)
    finally:
        await database.close()

    assert applied == [*revisions("depot")] == ["0001", "0002", "0002_more", "0004", "0003_most"]
    await (await database_of("depot")).close()  # an empty database gets them in an order that works


async def test_an_older_engine_is_rejected_although_the_services_last_migration_is_newer(code, database_of):
    database = await database_of("depot")
    try:
        code.add(code.engine, "0002_drop", "0001", oldest="0002_drop")
        await migrated(database)
        code.add(code.own, "0002", "0001")
        await migrated(database)
        (code.engine / "0002_drop.py").unlink()
        with pytest.raises(NotMigratedError, match="has migration 0002_drop, which code before 0002_drop cannot"):
            await check_migrated(database, "depot")
    finally:
        await database.close()


async def test_only_an_edit_of_the_services_own_migration_is_rejected(code, database_of):
    code.add(code.engine, "0002_more", "0001")
    code.add(code.own, "0003", "0002_more")
    database = await database_of("depot")
    try:
        code.add(code.engine, "0002_more", "0001", "op.execute('CREATE TABLE renamed ()')")
        await check_migrated(database, "depot")
        code.add(code.own, "0003", "0002_more", "op.execute('CREATE TABLE edited ()')")
        with pytest.raises(NotMigratedError, match="has changed since it was applied"):
            await check_migrated(database, "depot")
    finally:
        await database.close()
