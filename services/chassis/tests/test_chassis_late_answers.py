"""A request that has arrived, and is answered late or never: it is not made again soon, and holds up no other."""

import asyncio

from chassis_calls import Call, ask, start
from chassis_kit import SettingsOf, Sql, eventually

from chassis.data.database import Database
from chassis.effects import RetryableError, Unanswered

HOUR = 3600
DONE = "SELECT count(*) = $1 FROM effects WHERE done_at IS NOT NULL"
LEASED = "SELECT leased_until > now() + interval '50 min' FROM effects WHERE done_at IS NULL"
PAUSED = "SELECT leased_until IS NULL AND due_at > now() + interval '50 min' FROM effects WHERE done_at IS NULL"


async def answer(given: asyncio.Event) -> str:
    """A late one. If nobody can wait for it any more, the call must not be repeated soon."""
    try:
        await given.wait()
    except asyncio.CancelledError:
        raise RetryableError("no answer", pause_seconds=HOUR) from None
    return "late"


async def test_a_late_answer_is_waited_for_while_other_calls_are_made(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    call, given = Call(concurrency=1), asyncio.Event()
    call.answers = [Unanswered(answer(given), HOUR)]
    async with start(database, call, settings()):
        await ask(database)
        await eventually(lambda: sql.fetchval(LEASED))
        await ask(database, count=3)
        await eventually(lambda: sql.fetchval(DONE, 3))
        given.set()
        await eventually(lambda: sql.fetchval(DONE, 4))
    assert len(call.performed) == 4
    assert await sql.fetchval("SELECT count(*) FROM notes WHERE word = 'late'") == 1


async def test_a_pause_of_a_calls_own_is_kept_when_the_breaker_closes(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    call = Call()
    call.answers = [RetryableError("no answer", pause_seconds=HOUR)]
    async with start(database, call, settings()) as runner:
        await ask(database)
        await eventually(lambda: sql.fetchval(PAUSED))
        runner.polling._recovered.add(runner._dependencies["call"])
        await runner.polling.step()
        assert await sql.fetchval(PAUSED)


async def test_a_stop_while_the_lease_is_extended_ends_the_call_too(database, settings, sql) -> None:
    call, extending = Call(), asyncio.Event()
    call.answers = [Unanswered(answer(asyncio.Event()), HOUR)]

    async def stalled(*_):
        extending.set()
        await asyncio.Event().wait()

    async with start(database, call, settings()) as runner:
        runner.results.extend = stalled
        await ask(database)
        await extending.wait()
        await runner.stop(0)
        assert await sql.fetchval(PAUSED)


async def test_what_is_unanswered_when_the_service_stops_is_not_asked_for_again_soon(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    call = Call()
    call.answers = [Unanswered(answer(asyncio.Event()), HOUR)]
    async with start(database, call, settings()) as runner:
        await ask(database)
        await eventually(lambda: sql.fetchval(LEASED))
        await runner.stop(0)
        assert await sql.fetchval(PAUSED)
