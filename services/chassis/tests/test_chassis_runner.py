"""Performing effects: at once, bounded, again until the outcome is known, and given back at the end."""

import asyncio
import time
from contextlib import AsyncExitStack

import pytest
from chassis_calls import Ask, Call, ask, leased, start
from chassis_kit import Note, SettingsOf, Sql, Thing, eventually, make
from chassis_wire import Wire

from chassis.data.database import Database
from chassis.effects import RetryableError, request
from chassis.effects.runner import Runner

NEVER_SECONDS = 3600.0


async def words(sql: Sql) -> list[str]:
    return [row["word"] for row in await sql.fetch("SELECT word FROM notes ORDER BY id")]


async def settled(sql: Sql, count: int = 1) -> list[str]:
    """What the settled calls wrote, once all of them are."""

    async def all_done() -> bool:
        return bool(await sql.fetchval("SELECT count(*) = $1 FROM effects WHERE done_at IS NOT NULL", count))

    await eventually(all_done)
    return await words(sql)


async def test_a_call_is_made_right_after_the_commit_without_a_poll(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    async with start(database, call := Call(), settings(), poll_seconds=NEVER_SECONDS):
        await ask(database)
        assert await settled(sql) == ["ok"]
    assert [attempt.number for attempt in call.performed] == [1]
    assert await sql.fetchval("SELECT outcome FROM effects") == "done"


async def test_a_subjects_next_call_waits_neither_for_a_poll_nor_for_the_outcome_window(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    call = Call()
    call.outcome_window_seconds = NEVER_SECONDS
    async with start(database, call, settings(), poll_seconds=NEVER_SECONDS):
        thing = await ask(database)
        await eventually(lambda: asyncio.sleep(0, bool(call.performed)))
        await ask(database, thing, count=3)
        await eventually(lambda: asyncio.sleep(0, len(call.performed) == 4))


async def test_the_next_call_that_another_instance_has_requested_needs_no_poll(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    call, other = Call(timeout_seconds=300), Database(settings().database)
    call.answers = [go_on := asyncio.Event(), "ok"]
    async with start(database, call, settings(), poll_seconds=NEVER_SECONDS):
        await ask(database)
        [running] = await sql.fetch("SELECT subject, partition FROM effects")
        await ask(other, Thing(id=running["subject"], partition=running["partition"]))
        await other.close()
        go_on.set()
        await settled(sql, 2)


async def test_a_retry_needs_no_poll(database: Database, settings: SettingsOf, sql: Sql) -> None:
    call = Call()
    call.answers = [RetryableError("busy"), RetryableError("busy"), "ok"]
    async with start(database, call, settings(), poll_seconds=NEVER_SECONDS) as runner:
        runner.results.retry_base_seconds = 0.05
        await ask(database)
        assert await settled(sql) == ["ok"]


async def test_what_another_process_left_behind_is_found(database: Database, settings: SettingsOf, sql: Sql) -> None:
    await ask(database)
    async with start(database, Call(), settings()):
        assert await settled(sql) == ["ok"]


@pytest.mark.parametrize(
    "error", [RetryableError("busy"), RuntimeError("what?"), OSError(), RuntimeError("a\x00b")], ids=repr
)
async def test_an_unknown_outcome_is_asked_for_again_until_it_is_known(
    database: Database, settings: SettingsOf, sql: Sql, error: Exception
) -> None:
    call = Call()
    call.answers = [error, error, "ok"]
    async with start(database, call, settings()):
        await ask(database)
        assert await settled(sql) == ["ok"]
    assert [attempt.number for attempt in call.performed] == [1, 2, 3]


async def test_a_call_is_ended_at_its_time_limit_and_made_again(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    call = Call(timeout_seconds=0.05)
    call.answers = [asyncio.Event(), "ok"]
    async with start(database, call, settings()):
        await ask(database)
        assert await settled(sql) == ["ok"]
    assert len(call.performed) == 2


async def test_a_call_past_its_deadline_is_given_up_and_not_made(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    call = Call(give_up_seconds=0.1)
    call.answers = [RetryableError("down")] * 100
    async with start(database, call, settings()):
        await ask(database)
        assert await settled(sql) == ["given up"]
    calls = len(call.performed)
    assert calls >= 1
    assert await sql.fetchrow("SELECT outcome, attempt FROM effects") == ("given up", calls + 1)


async def test_there_are_never_more_calls_at_once_than_allowed(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    call = Call(concurrency=3)
    async with start(database, call, settings()):
        await ask(database, count=10)
        await asyncio.gather(*(ask(database) for _ in range(10)))
        await settled(sql, 20)
    assert call.most_running == 3
    assert len(call.performed) == 20


async def test_a_lease_that_ran_out_while_waiting_for_a_free_slot_is_not_used(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    call = Call(timeout_seconds=0.1, concurrency=1)
    short = settings(effect_lease_seconds=0.3, effect_timeout_seconds=0.1)
    async with start(database, call, short):
        async with call.guard.bulkhead.slot():
            await ask(database)
            asked = time.monotonic()
            await eventually(lambda: _passed(asked + short.effect.lease_seconds))
        await settled(sql)
    assert call.performed[0].number > 1


async def test_a_lease_that_ran_out_while_the_commit_waited_is_not_used(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    """A commit waits for a lost standby for longer than a lease lasts. Then others make the call, too."""
    short = settings(effect_lease_seconds=0.3, effect_timeout_seconds=0.1)
    async with start(database, call := Call(timeout_seconds=0.1), short):
        await sql.execute("SELECT pg_advisory_lock(7)")
        asking = asyncio.create_task(_ask_slowly(database))
        await eventually(lambda: _commit_waits(sql))
        asked = time.monotonic()
        await eventually(lambda: _passed(asked + short.effect.lease_seconds))
        await sql.execute("SELECT pg_advisory_unlock(7)")
        await asking
        await settled(sql)
    assert [attempt.number for attempt in call.performed] == [2]


async def _ask_slowly(database: Database) -> None:
    async with database.transaction("consumer") as transaction:
        thing = make(transaction)
        request(transaction, thing, Ask())
        transaction.session.add(Note(subject=thing.id, word="held"))


async def _commit_waits(sql: Sql) -> bool:
    return bool(await sql.fetchval("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted"))


async def _passed(when: float) -> bool:
    return time.monotonic() > when


async def test_a_frozen_runners_effect_goes_to_another_when_its_lease_ends(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    await ask(database)
    (frozen,) = await leased(database, lease_seconds=0.1)
    async with start(database, call := Call(), settings()):
        await settled(sql)
    assert (frozen.number, [attempt.number for attempt in call.performed]) == (1, [2])


async def test_a_superseded_calls_answer_changes_nothing(database: Database, settings: SettingsOf, sql: Sql) -> None:
    call, answer = Call(), asyncio.Event()
    call.answers = [answer, "second"]
    async with start(database, call, settings()) as runner:
        thing = await ask(database)
        await eventually(lambda: _running(call, 1))
        await ask(database, thing, supersedes=Ask)
        assert await settled(sql, 2) == ["second"]
        answer.set()
        await eventually(lambda: _idle(runner))
    assert await words(sql) == ["second"]


async def _running(call: Call, count: int) -> bool:
    return call.running == count


async def _idle(runner: Runner) -> bool:
    return not runner.handed_over.running and not runner.results._waiting


async def test_an_answer_outlives_a_lost_database(wired: Database, settings: SettingsOf, sql: Sql, wire: Wire) -> None:
    call, answer = Call(), asyncio.Event()
    call.answers = [answer, "second"]
    async with start(wired, call, settings()):
        await ask(wired)
        await eventually(lambda: _running(call, 1))
        wire.cut()
        answer.set()
        assert await settled(sql) == ["ok"]
    assert len(call.performed) == 1


async def test_stopping_waits_for_running_calls_and_writes_their_outcomes(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    call, answer = Call(), asyncio.Event()
    call.answers = [answer]
    async with start(database, call, settings()) as runner:
        await ask(database)
        await eventually(lambda: _running(call, 1))
        stopping = asyncio.create_task(runner.stop(5))
        await asyncio.wait([stopping], timeout=0.05)
        answer.set()
        await stopping
        assert await words(sql) == ["ok"]


async def test_stopping_gives_back_what_does_not_end_in_time(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    call = Call(timeout_seconds=5)
    call.answers = [asyncio.Event()]
    async with start(database, call, settings()) as runner:
        await ask(database)
        await eventually(lambda: _running(call, 1))
        await runner.stop(0.05)
        assert await sql.fetchval("SELECT done_at IS NULL AND leased_until IS NULL AND due_at <= now() FROM effects")


async def test_stopping_does_not_wait_for_a_database_that_stays_away(
    wired: Database, wire: Wire, settings: SettingsOf, sql: Sql
) -> None:
    call, answer = Call(), asyncio.Event()
    call.answers = [answer]
    async with start(wired, call, settings()) as runner:
        runner.write_seconds = 0.1
        await ask(wired)
        await eventually(lambda: _running(call, 1))
        wire.down()
        answer.set()
        await runner.stop(5)
        assert runner.results._waiting, "they wait for the database"
        await wire.__aenter__()
    assert await words(sql) == ["ok"]


async def test_what_is_asked_for_while_stopping_is_left_to_others(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    call, answer = Call(), asyncio.Event()
    call.answers = [answer]
    call.word = "again"
    async with start(database, call, settings()) as runner:
        await ask(database)
        await eventually(lambda: _running(call, 1))
        stopping = asyncio.create_task(runner.stop(5))
        await runner.polling.loop.ended.wait()  # a poll that is under way would take the new effect
        answer.set()
        await stopping
    assert await words(sql) == ["again"]
    assert await sql.fetchrow("SELECT attempt, leased_until FROM effects WHERE done_at IS NULL") == (0, None)


async def test_stopping_gives_back_what_a_poll_was_leasing(database: Database, settings: SettingsOf, sql: Sql) -> None:
    call = Call(timeout_seconds=5)
    call.answers = [asyncio.Event()]
    await ask(database)
    async with AsyncExitStack() as running:
        async with sql.transaction():
            await sql.execute("LOCK TABLE effects IN EXCLUSIVE MODE")
            runner = await running.enter_async_context(start(database, call, settings()))
            await eventually(lambda: _lease_waits(sql))
            stopping = asyncio.create_task(runner.stop(0.1))
            await asyncio.wait([stopping], timeout=0.2)
        await stopping
    assert tuple(await sql.fetchrow("SELECT attempt, leased_until FROM effects")) == (1, None)


async def _lease_waits(sql: Sql) -> bool:
    waiting = "SELECT count(*) FROM pg_locks WHERE relation = 'effects'::regclass AND NOT granted"
    return bool(await sql.fetchval(waiting))


async def test_outcomes_that_were_being_written_when_it_stops_are_written_once_each(
    database: Database, settings: SettingsOf, sql: Sql
) -> None:
    call, go_on = Call(timeout_seconds=5), asyncio.Event()
    call.answers = [go_on, go_on]
    async with start(database, call, settings(), poll_seconds=NEVER_SECONDS) as runner:
        runner.results.results_per_transaction = 1
        await ask(database, count=2)
        await eventually(lambda: _running(call, 2))
        async with sql.transaction():
            await sql.execute("SELECT FROM things FOR UPDATE")
            go_on.set()
            await eventually(lambda: _results(runner, 2))
            stopping = asyncio.create_task(runner.stop(5))
            await asyncio.wait([stopping], timeout=0.1)
        await stopping
    assert await words(sql) == ["ok", "ok"]


async def _results(runner: Runner, count: int) -> bool:
    return len(runner.results._waiting) == count
