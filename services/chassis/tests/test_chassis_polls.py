"""`Database.poll` returns what `fetch` would, and runs no statement of its own while nobody writes."""

import asyncio

import pytest
from chassis_kit import connected, eventually, make, round_trips
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError

from chassis.data import polls
from chassis.data.driver.compiled import compiled

COUNT = text("SELECT count(*) FROM things")
ABOVE = text("SELECT count(*) > CAST(:least AS int) FROM things")
CLOCK = text("SELECT clock_timestamp() FROM things")
CHECK = compiled(polls.SNAPSHOT).sql
COPY = """
    INSERT INTO things SELECT copy.* FROM things,
        jsonb_populate_record(things, jsonb_build_object('id', gen_random_uuid())) AS copy
"""


@pytest.fixture(autouse=True)
async def one_thing(lone):
    async with lone.transaction("test") as transaction:
        make(transaction)


async def settle(*polling):
    """Repeat these polls together until they cost one round trip. Autovacuum may commit at any time."""

    async def are_skipped():
        with round_trips() as statements:
            await asyncio.gather(*(poll() for poll in polling))
        return statements == [CHECK]

    await eventually(are_skipped)


async def test_polls_that_are_due_together_share_one_check(lone):
    await settle(
        lambda: lone.poll(COUNT), lambda: lone.poll(ABOVE, {"least": 0}), lambda: lone.poll(ABOVE, {"least": 1})
    )
    assert [await lone.poll(ABOVE, {"least": least}) for least in (0, 1)] == [[(True,)], [(False,)]]


async def test_the_next_poll_sees_the_commit_of_another_process(lone, lone_sql):
    for expected in (2, 4, 8):
        await settle(lambda: lone.poll(COUNT))
        await lone_sql.execute(COPY)
        assert await lone.poll(COUNT) == [(expected,)]


async def test_it_sees_a_transaction_that_commits_after_a_later_one(lone, lone_sql, lone_settings):
    async with connected(lone_settings) as slow, slow.transaction():
        await slow.execute(COPY)
        await lone_sql.execute("SELECT pg_current_xact_id()")
        assert [await lone.poll(COUNT) for _ in range(3)] == [[(1,)]] * 3
    assert await lone.poll(COUNT) == [(2,)]


async def test_a_poll_waits_for_a_locked_table_as_any_read_does(lone, lone_sql, lone_settings):
    await settle(lambda: lone.poll(COUNT))
    async with connected(lone_settings) as locking, locking.transaction():
        await locking.execute("LOCK TABLE things")
        polling = asyncio.create_task(lone.poll(COUNT))
        await eventually(lambda: lone_sql.fetchval("SELECT EXISTS (SELECT FROM pg_locks WHERE NOT granted)"))
    assert await polling == [(1,)]


async def test_after_a_commit_of_its_own_it_needs_no_check(lone):
    await settle(lambda: lone.poll(COUNT))
    async with lone.transaction("test") as transaction:
        make(transaction)
    with round_trips() as statements:
        assert await lone.poll(COUNT) == [(2,)]
    assert statements == [compiled(COUNT).sql]


async def test_a_result_that_ages_is_read_each_time(lone, lone_sql):
    times = [(await lone.poll(CLOCK, ages=bool))[0][0] for _ in range(5)]
    assert len(set(times)) == 5
    await lone_sql.execute("DELETE FROM things")
    await settle(lambda: lone.poll(CLOCK, ages=bool))


async def test_a_changed_schema_raises_at_the_next_poll(lone, lone_sql):
    await settle(lambda: lone.poll(COUNT))
    await lone_sql.execute("ALTER TABLE things RENAME TO gone")
    try:
        with pytest.raises(DBAPIError, match="things"):
            await lone.poll(COUNT)
    finally:
        await lone_sql.execute("ALTER TABLE gone RENAME TO things")


class Held:
    """Polls whose next response to one statement is held back, after the server has sent it."""

    def __init__(self, database):
        self._database, self.statement = database, None
        self.polls = polls.Polls(self._fetch)
        self.answered, self.released = asyncio.Event(), asyncio.Event()

    async def _fetch(self, statement, parameters):
        rows = await self._database.fetch(statement, parameters)
        if statement is self.statement:
            self.statement = None
            self.answered.set()
            await self.released.wait()
        return rows

    def count(self):
        return self.polls.rows(COUNT, {}, None)

    def other(self):
        return self.polls.rows(ABOVE, {"least": 0}, None)

    async def hold(self, statement):
        self.statement = statement
        polling = asyncio.create_task(self.count())
        await self.answered.wait()
        return polling


async def test_a_poll_does_not_trust_a_check_that_was_sent_before_it(lone, lone_sql):
    held = Held(lone)
    await settle(held.count)
    first = await held.hold(polls.SNAPSHOT)
    await lone_sql.execute(COPY)
    second = asyncio.create_task(held.count())
    await asyncio.sleep(0)
    held.released.set()
    assert await second == [(2,)]
    await first


async def test_rows_that_were_read_before_a_commit_are_not_kept_after_it(lone, lone_sql):
    held = Held(lone)
    await settle(held.other)
    first = await held.hold(COUNT)
    await lone_sql.execute(COPY)
    await held.other()
    held.released.set()
    assert [await first, await held.count()] == [[(1,)], [(2,)]]


async def test_a_check_that_hangs_holds_up_no_other_poll(lone, lone_sql):
    held = Held(lone)
    await settle(held.count)
    await lone_sql.execute(COPY)
    held.statement = polls.SNAPSHOT
    first, second = (asyncio.create_task(held.count()) for _ in range(2))
    assert (await asyncio.wait_for(second, 30), first.done()) == ([(2,)], False)
    held.released.set()
    assert await first == [(2,)]


async def test_if_the_poll_that_checks_is_cancelled_the_others_read_for_themselves(lone, lone_sql):
    await settle(lambda: lone.poll(COUNT))
    await lone_sql.execute(COPY)
    first, second = (asyncio.create_task(lone.poll(COUNT)) for _ in range(2))
    await asyncio.sleep(0)
    first.cancel()
    assert await second == [(2,)]
