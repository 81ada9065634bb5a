"""What the differential test does not generate: concurrent writers, triggers, hooks, early commits."""

import asyncio
from contextlib import suppress
from datetime import timedelta
from uuid import UUID

import pytest
from chassis_calls import Ask
from chassis_kit import REFUSED, Note, Noted, Thing, contract_of, envelope, make, round_trips
from chassis_requests import post
from sqlalchemy import delete, func, insert, select, text
from sqlalchemy.event import listen
from sqlalchemy.exc import DBAPIError, IntegrityError
from sqlalchemy.orm.exc import StaleDataError

from chassis.data import Write
from chassis.data.cluster import Cluster, State
from chassis.data.ids import uuid7
from chassis.data.isolation import Batcher
from chassis.effects import Effect, request
from chassis.http import CurrentChanges, CurrentTransaction, idempotent
from chassis.messaging import Consumer, emit
from chassis.messaging.consuming.processing import Processor

WORDS = "SELECT array_agg(word ORDER BY id) FROM notes"
LABEL = "SELECT label FROM things WHERE id = $1"


@pytest.fixture
async def id_(lone):
    async with lone.transaction("test") as transaction:
        return make(transaction).id


@pytest.fixture
def batch(lone, lone_sql):
    """Runs handlers as one batch. Returns the reasons of those that were set aside, by position."""
    lock = asyncio.Lock()  # batches may run concurrently, and a connection runs one query at a time

    async def run(*handlers, key=UUID(int=0)):  # noqa: B008
        consumer = Consumer(contract_of("alone"), Thing, key=lambda _: key)
        consumer.on(Noted)(lambda event, changes: handlers[int(event.word)](changes))
        envelopes = [envelope(word=str(n)) for n in range(len(handlers))]
        await Processor(consumer, lone).process(envelopes)
        async with lock:
            parked = dict(await lone_sql.fetch("SELECT id, reason FROM parked"))
        return {n: parked[each.id] for n, each in enumerate(envelopes) if each.id in parked}

    return run


def noting(word):
    async def handler(transaction):
        transaction.session.add(Note(subject=uuid7(), word=word))

    return handler


async def test_handlers_of_different_rows_share_three_statements(lone):
    async with lone.transaction("test") as transaction:
        ids = [make(transaction).id for _ in range(20)]
    consumer = Consumer(contract_of("alone"), Thing)

    @consumer.on(Noted)
    async def label(event, changes):
        emit(changes, await changes.locked(Thing, event.subject), event)
        make(changes)

    with round_trips() as statements:
        await Processor(consumer, lone).process([*map(envelope, ids)])
    assert len(statements) == 3


async def test_a_handler_with_the_session_runs_again_alone_and_stays_out_of_batches(lone, lone_sql):
    consumer, calls = Consumer(contract_of("alone"), Thing), []

    @consumer.on(Noted)
    async def note(event, transaction):
        calls.append(event.word)
        with suppress(Exception):
            await noting(event.word)(transaction)

    processor = Processor(consumer, lone)
    processor._batcher.alone_seconds = 0
    for words in ("ab", "cd"):
        await processor.process([envelope(word=word) for word in words])
    assert (calls, await lone_sql.fetchval(WORDS)) == ([*"aabcd"], [*"abcd"])
    assert await lone_sql.fetchval("SELECT count(DISTINCT CAST(xmin AS text)) FROM notes") == 4


def test_only_the_separated_kind_leaves_its_batch_and_a_passing_reason_expires():
    batcher = Batcher(str.lower)
    batcher.separate("S", lasting=False)
    assert ([*batcher.first("absc")], [*batcher.first("ssc")]) == (["a", "b"], ["s"])
    batcher.alone_seconds = -1
    batcher.separate("S", lasting=False)
    assert batcher.first("absc") == [*"absc"]


async def test_batches_that_deadlock_set_no_event_aside(batch, lone, lone_sql, monkeypatch):
    """Each instance holds one row and asks for the other, which its events alone would never do."""
    timeouts = iter(["100", "100"])  # later transactions wait, however busy the machine is
    monkeypatch.setattr("chassis.data.orm.rows.timeout_of", lambda _: next(timeouts, "0"))
    async with lone.transaction("test") as transaction:
        locked = {make(transaction).id: asyncio.Event() for _ in range(2)}

    def appending(id_):
        async def handler(transaction):
            (await transaction.locked(Thing, id_)).label += "x"
            locked[id_].set()
            for each in locked.values():
                await each.wait()

        return handler

    first, second = map(appending, locked)
    assert await asyncio.gather(batch(first, second), batch(second, first)) == [{}, {}]
    assert await lone_sql.fetchval("SELECT array_agg(label) FROM things") == ["xx", "xx"]


@pytest.mark.parametrize("action", ["change", "emit", "delete"])
async def test_a_row_that_was_read_without_a_lock_does_not_overwrite_a_silent_change(lone, lone_sql, id_, action):
    with pytest.raises(StaleDataError, match="changed by another transaction"):
        async with lone.transaction("test") as transaction:
            thing = await transaction.session.get(Thing, id_)
            await lone_sql.execute("UPDATE things SET label = 'theirs'")
            if action == "change":
                thing.label = "ours"
            elif action == "emit":
                emit(transaction, thing, Noted(subject=id_))
            else:
                await transaction.session.delete(thing)
    assert await lone_sql.fetchval(LABEL, id_) == "theirs"


async def test_the_second_deletion_of_a_row_names_the_statement_that_ignores_the_first(lone, lone_sql, id_):
    async def purge(how):
        async with lone.transaction("test") as transaction:
            thing = await transaction.session.get(Thing, id_)
            await lone_sql.execute("CREATE TEMPORARY TABLE IF NOT EXISTS kept AS TABLE things; DELETE FROM things")
            await how(transaction.session, thing)

    with pytest.raises(StaleDataError, match=r"delete\(Thing\)\.where\("):
        await asyncio.create_task(purge(lambda session, thing: session.delete(thing)))  # its retry would lock the row
    await lone_sql.execute("INSERT INTO things TABLE kept; DROP TABLE kept")
    await purge(lambda session, _: session.execute(delete(Thing).where(Thing.id == id_)))


async def test_an_expression_is_no_conflict(lone, lone_sql, id_):
    async with lone.transaction("test") as transaction:
        thing = await transaction.session.get(Thing, id_)
        await lone_sql.execute("UPDATE things SET label = 'theirs'")
        thing.label = Thing.label + " and ours"
    assert await lone_sql.fetchval(LABEL, id_) == "theirs and ours"


async def test_a_transaction_does_not_conflict_with_its_own_sql(lone, lone_sql, id_):
    async with lone.transaction("test") as transaction:
        thing = await transaction.session.get(Thing, id_)
        async with transaction.session.begin_nested():
            await transaction.execute(text("UPDATE things SET partition = 3"))
        thing.label = "ours"
    assert await lone_sql.fetchrow("SELECT partition, label FROM things") == (3, "ours")


async def test_a_lock_ends_with_its_savepoint(lone, lone_sql, id_):
    with pytest.raises(StaleDataError):
        async with lone.transaction("test") as transaction:
            savepoint = await transaction.session.begin_nested()
            thing = await transaction.locked(Thing, id_)
            await savepoint.rollback()
            await lone_sql.execute("UPDATE things SET label = 'theirs'")
            thing.label = "ours"


async def test_a_refresh_does_not_take_back_the_sequence_of_an_event(batch, lone_sql, id_):
    async def handler(transaction):
        thing = await transaction.locked(Thing, id_)
        for _ in range(2):
            emit(transaction, thing, Noted(subject=id_))
            await transaction.session.refresh(thing)

    assert await batch(handler, handler) == {}
    assert await lone_sql.fetchval("SELECT array_agg(sequence ORDER BY seq) FROM outbox") == [1, 2, 3, 4]


async def test_a_handler_sees_what_the_trigger_of_an_earlier_one_has_done(batch, lone, lone_sql, id_):
    await lone_sql.execute("""
        CREATE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS
            'BEGIN UPDATE things SET label = ''marked''; RETURN NULL; END';
        CREATE TRIGGER mark AFTER INSERT ON things EXECUTE FUNCTION mark()
    """)
    await lone.engines["primary"].dispose()
    seen = []

    async def handler(changes):
        seen.append((await changes.locked(Thing, id_)).label)
        make(changes)

    try:
        assert (await batch(handler, handler, key=id_), seen) == ({}, ["", "marked"])
    finally:
        await lone_sql.execute("DROP FUNCTION mark CASCADE")


@pytest.mark.parametrize("by", ["find", "session"])
async def test_a_handler_sees_the_deferred_write_of_an_earlier_one(batch, lone_sql, id_, by):
    async def write(_):
        return Write("label", "UPDATE things SET label = label || 'x'", {})

    async def first(changes):
        changes.defer(write)

    async def second(transaction):
        thing = (
            (await transaction.find(Thing, [id_]))[id_] if by == "find" else await transaction.session.get(Thing, id_)
        )
        assert thing.label == "x"

    assert (await batch(first, second), await lone_sql.fetchval(LABEL, id_)) == ({}, "x")


async def test_writes_that_cannot_be_combined_are_all_made(lone, lone_sql, id_):
    async def write(_):
        return Write("label", "UPDATE things SET label = label || :label_more", {"more": "x"})

    @idempotent
    async def endpoint(changes: CurrentChanges) -> None:
        changes.defer(write)

    assert (await post(lone, endpoint, *"abc"), await lone_sql.fetchval(LABEL, id_)) == ([200] * 3, "xxx")


async def test_a_local_setting_ends_with_its_handler(batch):
    async def handler(transaction):
        assert not await transaction.scalar(text("SELECT current_setting('app.tenant', true)"))
        await transaction.execute(text("SET LOCAL app.tenant = 'ann'"))

    assert await batch(handler, handler, handler) == {}


async def test_a_handler_does_not_catch_the_error_of_an_earlier_one(batch, lone_sql, id_):
    async def invalid(changes):
        (await changes.locked(Thing, id_)).label = None

    async def careful(transaction):
        with suppress(IntegrityError):
            async with transaction.session.begin_nested():
                await noting("kept")(transaction)

    assert ([*await batch(invalid, careful)], await lone_sql.fetchval(WORDS)) == ([0], ["kept"])
    assert [*await batch(invalid, noting("flushed"))] == [0]


@pytest.mark.parametrize("how", ["commit", "rollback"])
async def test_a_handler_that_ends_its_connection_fails_alone(batch, lone_sql, how):
    async def ending(transaction):
        await getattr(await transaction.session.connection(), how)()

    assert [*await batch(noting("a"), ending, noting(REFUSED), noting("c"))] == [1, 2]
    assert await lone_sql.fetchval(WORDS) == ["a", "c"]


@pytest.mark.parametrize("how", ["defer", "check"])
async def test_a_hook_or_a_rule_keeps_the_change_of_an_earlier_handler(batch, lone_sql, id_, how):
    append = "UPDATE things SET label = label || 'b'"

    async def first(changes):
        (await changes.locked(Thing, id_)).label = "a"

    async def hook(_):
        return Write("label", append, {})

    async def rule(transaction, _):
        await transaction.execute(text(append))
        return {}

    async def second(changes):
        changes.defer(hook) if how == "defer" else changes.check(rule)

    assert (await batch(first, second), await lone_sql.fetchval(LABEL, id_)) == ({}, "ab")


async def test_what_a_rule_adds_to_a_shared_command_is_written(lone, lone_sql):
    async def rule(_, commands):
        for changes in commands:
            make(changes, "late")
        return {}

    @idempotent
    async def endpoint(changes: CurrentChanges) -> None:
        changes.check(rule)

    assert (await post(lone, endpoint, *"ab"), await lone_sql.fetchval("SELECT count(*) FROM outbox")) == ([200] * 2, 2)


async def test_a_listener_of_the_session_ends_with_its_handler(batch, lone_sql):
    async def handler(transaction):
        audit = lambda session, *_: session.add(Note(subject=uuid7(), word="audit"))  # noqa: E731
        listen(transaction.session.sync_session, "before_flush", audit)
        await noting("a")(transaction)

    assert (await batch(handler, handler), await lone_sql.fetchval(WORDS)) == ({}, ["a", "audit"] * 2)


async def test_concurrent_reads_of_a_row_lose_no_change(batch, lone_sql, id_):
    async def append(changes):
        (await changes.locked(Thing, id_)).label += "x"

    await batch(lambda changes: asyncio.gather(append(changes), append(changes)))
    assert await lone_sql.fetchval(LABEL, id_) == "xx"


async def test_a_swallowed_error_of_the_server_loses_no_event(batch, lone_sql):
    async def careless(transaction):
        with suppress(DBAPIError):
            await transaction.execute(insert(Note).values(subject=uuid7(), word=REFUSED))

    assert ([*await batch(noting("kept"), careless)], await lone_sql.fetchval(WORDS)) == ([1], ["kept"])


@pytest.mark.parametrize("how", ["commit", "begin", "close"])
async def test_a_handler_that_ends_its_session_loses_no_event(batch, lone_sql, how):
    async def ending(transaction):
        await noting("a")(transaction)
        if how == "begin":
            async with transaction.session.begin():
                pass
        else:
            await getattr(transaction.session, how)()

    assert [*await batch(ending, noting(REFUSED), noting("c"))] == [1]
    assert await lone_sql.fetchval(WORDS) == ["a", "c"]


async def test_the_commit_of_a_session_includes_its_events(lone, lone_sql):
    with suppress(LookupError):
        async with lone.transaction("test") as transaction:
            make(transaction, "kept")
            await transaction.session.commit()
            raise LookupError
    assert await lone_sql.fetchrow("SELECT version, (SELECT count(*) FROM outbox) FROM things") == (1, 1)


@pytest.mark.parametrize("how", ["commit", "rollback"])
async def test_a_command_that_ends_its_session_stays_idempotent(lone, lone_sql, how):
    @idempotent
    async def endpoint(transaction: CurrentTransaction) -> None:
        await getattr(transaction.session, how)()
        await asyncio.sleep(0.05)
        await noting("once")(transaction)

    assert (await post(lone, endpoint, *"aaa"), await lone_sql.fetchval(WORDS)) == ([200] * 3, ["once"])


async def test_a_command_that_catches_everything_still_gets_its_own_transaction(lone, lone_sql, id_):
    @idempotent
    async def endpoint(changes: CurrentChanges) -> None:
        with suppress(Exception):
            (await changes.locked(Thing, id_)).label += "x"

    assert (await post(lone, endpoint, *"ab"), await lone_sql.fetchval(LABEL, id_)) == ([200] * 2, "xx")


async def test_a_superseded_effect_has_still_superseded_its_predecessor(batch, lone_sql, id_):
    class Undo(Effect, kind="undo"):
        pass

    def requesting(effect, supersedes):
        async def handler(changes):
            request(changes, await changes.locked(Thing, id_), effect(), supersedes=supersedes)

        return handler

    await batch(requesting(Ask, Undo))
    await batch(requesting(Undo, Ask), requesting(Ask, Undo))
    assert await lone_sql.fetchval("SELECT count(*) FROM effects WHERE done_at IS NULL") == 1


@pytest.mark.parametrize("use", ["execute", "add", "locked", "create", "emit", "commit"])
async def test_a_transaction_that_has_ended_cannot_be_used(lone, id_, use):
    async with lone.transaction("test") as transaction:
        session, thing = transaction.session, await transaction.locked(Thing, id_)
    uses = {
        "execute": lambda: session.execute(select(1)),
        "add": lambda: session.add(Note()),
        "locked": lambda: transaction.locked(Thing, id_),
        "create": lambda: make(transaction),
        "emit": lambda: emit(transaction, thing, Noted(subject=id_)),
        "commit": session.commit,
    }
    with pytest.raises(RuntimeError, match="this transaction has ended"):
        await uses[use]()
    assert lone.engines["primary"].pool.checkedout() == 0


async def test_a_route_without_a_key_has_the_time_of_the_database(lone):
    async def endpoint(transaction: CurrentTransaction) -> None:
        before, now = await transaction.scalar(select(func.now())), transaction.now
        assert before <= now <= await transaction.scalar(select(func.clock_timestamp())) + timedelta(milliseconds=1)
        assert transaction.now == now

    assert await post(lone, endpoint, "") == [200]


def test_the_clock_follows_the_primary_but_not_a_slow_response():
    cluster = Cluster()
    for state in (State(1, 1, (60, 60.1)), State(1, 1, (55, 65)), State(1, 0, (0, 0.1))):
        cluster.learn(state)
    assert cluster.clock.offset_seconds == 60
