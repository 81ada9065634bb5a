"""`quicksand story` and the control room tell the same history."""

from types import SimpleNamespace
from uuid import uuid4

import asyncpg
import pytest

from quicksand.clients import sagas
from quicksand.control_room.story import load_story
from quicksand.ops.story import steps

EVENT = """
    INSERT INTO outbox (id, type, subject, sequence, shard, data, correlation_id)
    VALUES ($1, 'notification.sent.v1', $1, 0, 0, '{}', $1)
"""
EFFECT = """
    INSERT INTO effects
        (id, kind, subject, aggregate_id, payload, partition, correlation_id, attempt, untried, outcome, done_at)
    VALUES ($1, 'mail', $1, $1, '{}', 0, $1, $2, 3, $3, CASE WHEN $3 <> 'timeout' THEN now() END)
"""


@pytest.fixture
async def sql(database_of, database_address):
    database = await database_of("notification")
    async with database.engines["primary"].connect() as connection:
        name = (await connection.exec_driver_sql("SELECT current_database()")).scalar()
    await database.close()
    connection = await asyncpg.connect(database_address, database=name)
    yield connection
    await connection.close()


@pytest.mark.parametrize(
    ("leases", "outcome", "calls", "line"),
    [
        (4, "done", 1, "mail ended in attempt 1: done"),
        (6, "given up", 2, "mail ended in attempt 2: given up"),
        (4, "given up", 0, "mail ended without a call: given up"),
        (5, "timeout", 2, "notification's mail is open after 2 attempts: timeout"),
    ],
)
async def test_a_lease_without_a_call_is_no_attempt(sql, leases, outcome, calls, line):
    async def ask(service, query, *arguments):
        return await sql.fetch(query, *arguments) if service == "notification" else []

    await sql.execute(EVENT, subject := uuid4())
    await sql.execute(EFFECT, subject, leases, outcome)

    saga = (await sagas.read(ask, [subject]))[subject]
    assert line in [*(step.words for step in steps.steps(saga)), *steps.outstanding(saga)]
    assert (await load_story(SimpleNamespace(ask=ask), None, subject, ())).calls == [{"kind": "mail", "tries": calls}]
