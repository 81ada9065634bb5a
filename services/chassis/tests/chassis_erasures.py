"""Small services for the tests of erasures. Each is written as source code, and has its own models and database."""

import sys
from contextlib import asynccontextmanager
from dataclasses import dataclass
from itertools import count
from types import ModuleType

import asyncpg
from chassis_kit import connected
from pydantic import SecretStr
from sqlalchemy import text
from sqlalchemy.schema import CreateTable

from chassis.data import Database, DatabaseSettings
from chassis.data.driver.compiled import DIALECT
from chassis.messaging.consuming.processing import Processor
from chassis.messaging.events import Envelope
from chassis.messaging.publishing.message import Message
from chassis.personal.api import Erasure
from chassis.personal.table import StoredErasure

IMPORTS = """
from uuid import UUID
from pydantic import AliasChoices, AliasPath, BaseModel, Field
from sqlalchemy.orm import Mapped, mapped_column
from chassis.data import Aggregate, Base
from chassis.messaging import Consumer, Contract, Event, emit
from chassis.personal import *
"""
PUBLISH = text("""
    WITH sent AS (UPDATE outbox SET published_at = now() WHERE published_at IS NULL RETURNING *)
    SELECT id, shard AS partition, type, subject, sequence, CAST(data AS text) AS data, correlation_id, causation_id,
           traceparent, created_at FROM sent ORDER BY seq
""")
ROUNDS = 15
numbers = count()


def module_of(source):
    """The path of a module's file chooses its registry of models."""
    module = ModuleType(f"erasing_{next(numbers)}")
    module.__file__ = f"/services/{module.__name__}/tests/code.py"
    sys.modules[module.__name__] = module
    exec(IMPORTS + source, vars(module))  # noqa: S102  the test's own
    return module


@dataclass
class Site:
    """A service's database: `sql` is its owner's connection. The role of `database` may only read and write rows."""

    sql: asyncpg.Connection
    settings: DatabaseSettings
    database: Database
    code: ModuleType | None = None

    async def install(self, code):
        """Start again, with the tables of this code."""
        self.code = code
        await self.sql.execute("""
            DROP SCHEMA IF EXISTS other CASCADE; DROP TABLE IF EXISTS rides, fares, contacts;
            DELETE FROM outbox; DELETE FROM inbox; DELETE FROM idempotency; DELETE FROM chassis_erasures;
            DELETE FROM chassis_deleted""")
        for model in vars(code).values():
            if hasattr(model, "__table__"):
                await self.sql.execute(str(CreateTable(model.__table__).compile(dialect=DIALECT)))

    async def places(self, value):
        """The tables that have this text in any column."""
        tables = "SELECT relname FROM pg_class WHERE relname IN ('rides', 'fares', 'contacts', 'outbox', 'parked')"
        has = "SELECT true FROM {} AS t WHERE strpos(t::text, $1) > 0"
        return {name for [name] in await self.sql.fetch(tables) if await self.sql.fetchval(has.format(name), value)}


@asynccontextmanager
async def site_at(settings):
    role = settings.name
    async with connected(settings) as sql:
        await sql.execute(f"""
            CREATE TABLE applied_migrations AS SELECT now() AS applied_at;
            DROP ROLE IF EXISTS {role}; CREATE ROLE {role} LOGIN PASSWORD 'test';
            GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO {role};
            GRANT USAGE ON ALL SEQUENCES IN SCHEMA public TO {role};
            GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA public TO {role};
            ALTER DEFAULT PRIVILEGES GRANT SELECT, INSERT, UPDATE, DELETE ON TABLES TO {role}""")
        limited = settings.model_copy(update={"user": role, "password": SecretStr("test")})
        database = Database(limited)
        try:
            yield Site(sql, limited, database)
        finally:
            await database.close()


async def deliver(*sites):
    for source in (*sites, *sites):
        rows = await source.database.fetch(PUBLISH)
        events = [Envelope.parse(Message(source.code.consumer.contract.service, [row]).body) for row in rows]
        for site in sites:
            if due := [each for each in events if each.type in site.code.consumer.contract.homes]:
                await Processor(site.code.consumer, site.database).process(due)


async def erase(user, coordinator, *participants):
    async with coordinator.database.transaction("test") as transaction:
        id_ = await coordinator.code.erasures.start(transaction, user, requested_by="staff")
    return await resume(id_, coordinator, *participants)


async def resume(id_, coordinator, *participants):
    """Returns the erasure's state when it is complete, or after more rounds than it needs."""
    for _ in range(ROUNDS):
        if await coordinator.sql.fetch("UPDATE chassis_erasures SET due_at = now() WHERE due_at NOTNULL RETURNING id"):
            await coordinator.code.erasures._run_due(coordinator.database)
            await deliver(coordinator, *participants)
    async with coordinator.database.transaction("test") as transaction:
        return Erasure.of(await transaction.session.get_one(StoredErasure, id_))
