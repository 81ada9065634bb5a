"""Random handlers in random batches give what each gives alone, in its own transaction, on a default session.

`DIFFERENTIAL_SEEDS=2000` searches longer.
"""

import asyncio
import os
import time
from datetime import timedelta
from random import Random
from unittest.mock import patch

import pytest
from chassis_calls import Ask, Call
from chassis_kit import EMPTY, Noted, connected, contract_of, envelope
from chassis_programs import LANES, PlainBase, Program, Reference, RejectedError, declare, id_of
from chassis_requests import post
from fastapi import Request
from sqlalchemy import text
from sqlalchemy.exc import IntegrityError
from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine

from chassis.data import Base
from chassis.data.aggregate import Aggregate
from chassis.data.ids import uuid7
from chassis.effects import Attempt
from chassis.effects.results import Result, Results
from chassis.http import CurrentChanges, idempotent
from chassis.messaging import Consumer, emit
from chassis.messaging.consuming.processing import Processor
from chassis.timers import Timer, Timers
from chassis.timers.table import StoredTimer

SEEDS = int(os.environ.get("DIFFERENTIAL_SEEDS", "15"))
QUICK_SEEDS = 6
MODELS = declare(Base, Aggregate)
KINDS = [type(Timer)(f"Step{n}", (Timer,), {"__module__": __name__}, kind=str(n)) for n in range(LANES)]


class Chassis:
    models = MODELS

    def __init__(self, changes):
        self.changes, self.locked, self.find, self.create = changes, changes.locked, changes.find, changes.create

    @property
    def session(self):
        return self.changes.session

    def savepoint(self):
        return self.session.begin_nested()

    def emit(self, row, word):
        emit(self.changes, row, Noted(subject=row.id, word=word))

    def changed_in_place(self, row, name):
        """The chassis notices that by itself."""


# Each boundary runs `handle(position, changes)` for one batch, and returns the positions that have failed.


async def events(database, sql, batch, handle):
    consumer = Consumer(contract_of("alone"), MODELS.Flat, key=lambda each: batch[int(each.data["word"])].subject)
    consumer.on(Noted)(lambda event, changes: handle(int(event.word), changes))
    envelopes = [envelope(word=str(n)) for n in range(len(batch))]
    await Processor(consumer, database).process(envelopes)
    parked = {row["id"] for row in await sql.fetch("SELECT id FROM parked")}
    return {n for n, each in enumerate(envelopes) if each.id in parked}


async def commands(database, sql, batch, handle):
    keys = [str(uuid7()) for _ in batch]

    @idempotent
    async def endpoint(request: Request, changes: CurrentChanges) -> None:
        await handle(keys.index(request.headers["idempotency-key"]), changes)

    return {n for n, status in enumerate(await post(database, endpoint, *keys)) if status != 200}


async def timers(database, sql, batch, handle):
    part = Timers(MODELS.Flat, timeout_seconds=30)
    for kind in KINDS:
        part.on(kind)(lambda timer, _, changes: handle(int(timer.kind), changes))
    await sql.executemany(
        "INSERT INTO timers (aggregate_id, kind, payload, correlation_id, due_at, next_attempt_at)"
        " VALUES ($1, $2, '{}', $1, now(), now() + $3)",
        [(each.subject, str(n), timedelta(minutes=n - LANES)) for n, each in enumerate(batch)],
    )
    with patch("chassis.timers.firing.MAX_FAILURES", LANES + 1):  # else the rest would fire in another sequence
        await part.firing.step(database)
    return {int(row["kind"]) for row in await sql.fetch("DELETE FROM timers RETURNING kind")}


async def outcomes(database, sql, batch, handle):
    performer = Call()
    performer.apply_outcome = lambda _, position, changes: handle(position, changes)
    attempts = [Attempt(uuid7(), Ask.kind, uuid7(), each.subject, "{}", 0, uuid7(), None) for each in batch]
    await sql.executemany(
        "INSERT INTO effects (id, kind, subject, aggregate_id, payload, partition, correlation_id, attempt)"
        " VALUES ($1, $2, $3, $4, '{}', 0, $1, 1)",
        [(each.id, each.kind, each.subject, each.aggregate_id) for each in attempts],
    )
    results = [Result(each, n) for n, each in enumerate(attempts)]
    await Results(database, {Ask.kind: performer}, MODELS.Flat).write_all(results)
    done = {row["id"] for row in await sql.fetch("SELECT id FROM effects WHERE outcome = 'done'")}
    return {n for n, each in enumerate(attempts) if each.id not in done}


@pytest.fixture(scope="module")
async def engine(lone_settings):
    """A default engine, with the tables. The process is in another time zone than the server."""
    ((host, port),) = lone_settings.nodes
    login = {"user": lone_settings.user, "password": lone_settings.password.get_secret_value()}
    engine = create_async_engine(
        "postgresql+asyncpg://", connect_args={"host": host, "port": port, "database": lone_settings.name, **login}
    )
    async with engine.begin() as connection:
        await connection.run_sync(PlainBase.metadata.create_all)
        await connection.run_sync(StoredTimer.__table__.create)
    with pytest.MonkeyPatch.context() as patches:
        patches.setenv("TZ", "XYZ-9")
        time.tzset()
        yield engine
    time.tzset()
    await engine.dispose()
    async with connected(lone_settings) as sql:
        await sql.execute("DROP TABLE timers, plans, children, riches, flats; DROP TYPE size")


async def reset(sql):
    await sql.execute(f"{EMPTY} DELETE FROM plans; DELETE FROM riches; DELETE FROM flats")  # noqa: S608
    for table in ("flats", "riches"):
        insert = f"INSERT INTO {table} (id, partition, version, n, data) VALUES ($1, $2, 0, 10, '{{}}')"  # noqa: S608
        await sql.executemany(insert, [(id_of(lane, number), lane) for lane in range(LANES) for number in range(2)])
    insert = "INSERT INTO plans (id, partition, version, active) VALUES ($1, $2, 0, true)"
    await sql.executemany(insert, [(id_of(lane, 1), lane) for lane in range(LANES)])


async def tables(sql):
    queries = (f"SELECT CAST({table} AS text) FROM {table} ORDER BY 1" for table in PlainBase.metadata.tables)  # noqa: S608
    return [row[0] for query in queries for row in await sql.fetch(query)]


async def alone(engine, program, emitted, *, needs_row):
    try:
        async with AsyncSession(engine) as session, session.begin():
            await session.execute(text("RESET app.tenant"))  # as on a new connection
            api = Reference(session)
            if needs_row and not (_kept := await api.locked(api.models.Flat, program.subject)):
                return None
            log = await program.run(api)
    except RejectedError, IntegrityError:
        return "failed"
    emitted += api.events
    return log


async def together(boundary, database, sql, batch):
    logs = {}

    async def handle(position, changes):
        logs[position] = await batch[position].run(Chassis(changes))

    failed = await boundary(database, sql, batch, handle)
    return ["failed" if n in failed else logs.get(n) for n in range(len(batch))]


@pytest.mark.filterwarnings("ignore:New instance .* conflicts with persistent", "ignore:Identity map already had")
@pytest.mark.parametrize(
    "seed", [seed if seed < QUICK_SEEDS else pytest.param(seed, marks=pytest.mark.long) for seed in range(SEEDS)]
)
@pytest.mark.parametrize("boundary", [events, commands, timers, outcomes])
async def test_a_batch_is_invisible(boundary, seed, engine, lone, lone_sql):
    random = Random(f"{boundary.__name__} {seed}")  # noqa: S311
    # Concurrent commands have no sequence, so those of one batch work on different rows.
    lanes = range(LANES) if boundary is commands else [0] * LANES
    batches = [[Program(random.getrandbits(32), lane) for lane in lanes[: random.randint(2, LANES)]] for _ in range(4)]

    await reset(lone_sql)
    emitted = []
    read = [
        await asyncio.create_task(alone(engine, each, emitted, needs_row=boundary is timers))
        for batch in batches
        for each in batch
    ]
    stored = await tables(lone_sql)

    await reset(lone_sql)
    assert [log for batch in batches for log in await together(boundary, lone, lone_sql, batch)] == read
    assert await tables(lone_sql) == stored
    outbox = await lone_sql.fetch("SELECT subject, sequence, data ->> 'word' FROM outbox ORDER BY subject, seq")
    assert [*map(tuple, outbox)] == sorted(emitted, key=lambda event: event[0])
