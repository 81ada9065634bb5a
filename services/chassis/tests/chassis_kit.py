"""What the chassis' tests work on: things with notes, the events that tell of them, and waiting for a condition."""

import asyncio
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import asynccontextmanager, contextmanager
from datetime import UTC, date, datetime, timedelta
from typing import Any
from unittest.mock import patch
from uuid import UUID

import asyncpg
from asyncpg.prepared_stmt import PreparedStatement
from sqlalchemy.orm import Mapped, mapped_column

from chassis.cache import RedisSettings
from chassis.data import Cause, Changes, DatabaseSettings
from chassis.data.database import Aggregate, Base, Database
from chassis.data.driver.internals import Connection
from chassis.data.group import Member
from chassis.data.ids import uuid7
from chassis.data.reading import Reads
from chassis.effects.performer import EffectSettings
from chassis.messaging.events import Contract, Envelope, Event
from chassis.messaging.partitions.partitioning import Partitions
from chassis.messaging.publishing.outbox import emit
from chassis.overload.part import RateSettings, SheddingSettings
from chassis.reads import ReplicaReads
from chassis.runtime.health import Health
from chassis.runtime.part import Part, Shared
from chassis.runtime.settings import BaseProcessSettings
from chassis.schema.maintenance import Maintenance
from chassis.schema.tables import PARTITIONS
from chassis.service.settings import ServiceSettings

type Sql = asyncpg.Connection[Any]  # what the fixture `sql` is
Node = tuple[str, int]  # a host and its port
SettingsOf = Callable[..., "AllSettings"]  # what the fixture `settings` is
PATIENCE_SECONDS = 45.0  # generous: the machine may be busy with other things
REFUSED = "refused"  # a note that the table's check constraint refuses

TABLES = """
CREATE TABLE things (id uuid PRIMARY KEY, partition smallint NOT NULL, version integer NOT NULL, label text NOT NULL);
CREATE TABLE notes (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    subject uuid NOT NULL,
    word text NOT NULL CONSTRAINT not_refused CHECK (word <> 'refused'),
    once text,
    CONSTRAINT only_once UNIQUE (once) DEFERRABLE INITIALLY DEFERRED
);
-- A note 'held' makes its COMMIT wait for the advisory lock 7.
CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS
    'BEGIN PERFORM pg_advisory_xact_lock(7); RETURN NULL; END';
CREATE CONSTRAINT TRIGGER held AFTER INSERT ON notes DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW WHEN (new.word = 'held') EXECUTE FUNCTION hold();
"""
EMPTIED = """
    things notes outbox outbox_blocked inbox parked quarantine suspects effects idempotency invalidations members
    chassis_recovery chassis_subscriptions chassis_contracts chassis_new_fields
"""
EMPTY = "".join(f"DELETE FROM {table};" for table in EMPTIED.split())  # noqa: S608  names of this module
EMPTY += "UPDATE partitions SET holder = NULL, generation = 0;"


class AllSettings(ServiceSettings):
    """The settings of a service that has every part."""

    redis: RedisSettings
    rate: RateSettings = RateSettings()
    shedding: SheddingSettings = SheddingSettings()
    effect: EffectSettings = EffectSettings()

    @classmethod
    def flat(cls, values: dict[str, Any]) -> AllSettings:
        """From names as the environment has them: `redis_host` is `redis.host`."""
        nested: dict[str, Any] = {}
        for name, value in values.items():
            group, _, field = name.partition("_")
            if group in {"database", "broker", "redis", "token", "rate", "shedding", "effect"}:
                nested.setdefault(group, {})[field] = value
            else:
                nested[name] = value
        return cls.model_validate(nested)


def reads_of(database: Database) -> Reads:
    """Queries that use the replica."""
    reads = Reads(database)
    replica_of(reads)
    return reads


def replica_of(reads: Reads) -> ReplicaReads:
    """The part that lets these queries use the replica; its loop does not run."""
    shared, part = Shared(), ReplicaReads()
    shared.put(reads)
    shared.put(reads.database)
    part.join(shared)
    return part


def joined(settings: AllSettings, database: Database, *parts: Part, contract: Contract | None = None) -> Shared:
    """What a service gives its parts, and these parts, joined; nothing is opened or run."""
    shared, maintenance = Shared(), Maintenance()
    shared.put(settings, BaseProcessSettings)
    for each in (settings.database, settings.broker, settings.token, Partitions(PARTITIONS)):
        shared.put(each)
    shared.put(contract or contract_of("alone"))
    for one in (database, reads_of(database), Health("127.0.0.1", 0), maintenance):
        shared.put(one)
    for part in (maintenance, *parts):
        part.join(shared)
    return shared


def maintenance_of(database: Database) -> Maintenance:
    """The maintenance of this database, to be asked step by step."""
    shared, maintenance = Shared(), Maintenance()
    shared.put(database)
    shared.put(Health("127.0.0.1", 0))
    maintenance.join(shared)
    return maintenance


class Thing(Aggregate):
    """An aggregate."""

    __tablename__ = "things"

    label: Mapped[str] = mapped_column(default="")


class Note(Base):
    """What a handler leaves behind; its id tells the order."""

    __tablename__ = "notes"

    id: Mapped[int] = mapped_column(primary_key=True)
    subject: Mapped[UUID]
    word: Mapped[str]
    once: Mapped[str | None]


class Noted(Event, type="thing.noted.v1"):
    """Somebody listens to this one."""

    word: str = ""


class Lost(Event, type="thing.lost.v1"):
    """Somebody should listen to this one, but no queue is bound to it."""


class Whispered(Event, type="thing.whispered.v1"):
    """Nobody listens to this one, on purpose."""


def contract_of(vhost: str) -> Contract:
    """A service that listens to itself."""
    return Contract("maker", vhost, (Noted, Lost, Whispered), {vhost: (Noted,)}, without_subscribers=(Whispered,))


def in_memory() -> Changes:
    """Changes that are never written, for a test without a database."""
    return Member(None, Cause.new(), {})


def make(changes: Changes, *words: str, partition: int = 0, id_: UUID | None = None) -> Thing:
    """A new thing that has emitted one event for each word."""
    thing = changes.create(Thing(id=id_ or uuid7(), partition=partition))
    for word in words:
        emit(changes, thing, Noted(subject=thing.id, word=word))
    return thing


async def cancelled() -> None:
    """Await what somebody else has cancelled."""
    future = asyncio.get_running_loop().create_future()
    future.cancel()
    await future


def envelope(subject: UUID | None = None, word: str = "", **changes: Any) -> Envelope:
    """A `Noted` as it arrives."""
    subject = subject or uuid7()
    fields = {
        "id": uuid7(),
        "source": "maker",
        "type": Noted.type,
        "subject": subject,
        "time": datetime.now(UTC),
        "data": {"word": word},
        "correlationid": uuid7(),
        "partition": 0,
        "sequence": 1,
    }
    return Envelope.model_validate({**fields, **changes})


@contextmanager
def round_trips() -> Iterator[list[str]]:
    """The statements that the chassis' connections run meanwhile, by SQLAlchemy or not; without BEGIN and COMMIT."""
    statements: list[str] = []

    def noting(execute: Any, sql_of: Callable[..., str]) -> Any:
        def noted(self: Any, *arguments: Any, **options: Any) -> Any:
            statements.append(sql_of(self, *arguments))
            return execute(self, *arguments, **options)

        return noted

    with (
        patch.object(Connection, "fetch", noting(Connection.fetch, lambda _, sql, *__: sql)),
        patch.object(PreparedStatement, "fetch", noting(PreparedStatement.fetch, lambda each, *_: each.get_query())),
    ):
        yield statements


@asynccontextmanager
async def connected(settings: DatabaseSettings) -> AsyncIterator[Sql]:
    """A connection outside of all pools."""
    ((host, port),) = settings.nodes
    password = settings.password.get_secret_value()
    sql: Sql = await asyncpg.connect(
        host=host, port=port, user=settings.user, password=password, database=settings.name
    )
    try:
        yield sql
    finally:
        await sql.close()


async def make_days(sql: Sql, first: date, count: int) -> None:
    """So many days of `outbox` and `inbox`."""
    for parent in ("outbox", "inbox"):
        for n in range(count):
            await sql.execute("SELECT make_day($1, $2)", parent, first + timedelta(n))


async def eventually[T](condition: Callable[[], Awaitable[T | None]], seconds: float = PATIENCE_SECONDS) -> T:
    """What the condition gives once it gives something true; fails where it does not in time."""
    deadline = time.monotonic() + seconds
    while not (found := await condition()):
        assert time.monotonic() < deadline, f"did not come true within {seconds} s"
        await asyncio.sleep(0.01)
    return found
