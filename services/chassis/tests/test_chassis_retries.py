"""An event or an outcome that fails holds up only its subject, and needs no person after the repair."""

import asyncio
from contextlib import asynccontextmanager
from types import SimpleNamespace

import pytest
from chassis_calls import Call, ask, leased
from chassis_kit import REFUSED, Thing, connected, envelope, eventually, maintenance_of, make
from chassis_listening import Listening, noted, parked, said
from hypothesis import given, settings
from hypothesis import strategies as st
from prometheus_client import REGISTRY

from chassis.data import ParkError, SystemicError
from chassis.data.ids import uuid7
from chassis.data.isolation import isolating
from chassis.effects.results import Result, Results
from chassis.messaging.consuming.handling import Consumer, put_aside
from chassis.messaging.consuming.processing import Processor
from chassis.messaging.consuming.suspects import GROUP_SIZES, POISON_REASON
from chassis.messaging.parked import replaying
from chassis.messaging.parked.parking import BEHIND, outcome_of
from chassis.messaging.parked.retries import Retries
from chassis.messaging.parked.schedule import MIN_SUBJECTS

LEFT = "SELECT (SELECT count(*) FROM parked) + (SELECT count(*) FROM quarantine)"
AGED = """
    UPDATE parked SET parked_at = parked_at - make_interval(secs => $1),
        retry_at = retry_at - make_interval(secs => $1), failing_since = failing_since - make_interval(secs => $1)
"""


@pytest.fixture
def listening():
    return Listening("alone")


@pytest.fixture
def retries(listening, lone):
    """Without a backoff."""
    retries = Retries(listening.consumer, lone)
    retries.max_backoff_seconds = 0
    return retries


async def drained(retries):
    steps = 1
    while await retries.step():
        steps += 1
    return steps


async def called(listening, word, times):
    await eventually(lambda: asyncio.sleep(0, listening.calls[word] >= times))


@asynccontextmanager
async def locked(database_settings, id_):
    async with connected(database_settings) as holder, holder.transaction():
        assert await holder.fetchval("SELECT true FROM things WHERE id = $1 FOR UPDATE", id_)
        yield


@settings(max_examples=200, derandomize=True, deadline=None)
@given(st.lists(st.sampled_from(["good", "good", "known", "unknown"]), max_size=40))
def test_each_item_is_committed_or_set_aside_once_and_in_order(kinds):
    outcomes = []

    async def commit(items, progress):
        progress.at_items = True
        for progress.position, (_, kind) in enumerate(items):
            if kind == "known":
                raise LookupError
        progress.position = None
        if any(kind == "unknown" for _, kind in items):
            raise LookupError
        outcomes.extend((number, True) for number, _ in items)

    async def set_aside(item, _):
        outcomes.append((item[0], False))

    with asyncio.Runner(loop_factory=asyncio.new_event_loop) as runner:
        runner.run(isolating([*enumerate(kinds)], commit, set_aside, outage_seconds=0))
    assert outcomes == [(number, kind == "good") for number, kind in enumerate(kinds)]


@pytest.mark.parametrize("word", ["raise", "sql", "sleep"])
async def test_one_bad_event_holds_up_only_its_subject_until_the_repair(lone, lone_sql, listening, retries, word):
    listening.consumer.timeout_seconds = 0.05 if word == "sleep" else 300
    bad, behind = said(word, "behind", subject=uuid7())
    await listening.process(lone, [*said("a"), bad, *said("b"), behind, *said("c")])
    assert not await retries.step()
    assert await noted(lone_sql) == ["a", "b", "c"]
    assert [(id_, reason[:10]) for id_, reason in await parked(lone_sql)] == [
        (bad.id, "retrying: "),
        (behind.id, BEHIND[:10]),
    ]

    listening.repaired, listening.consumer.timeout_seconds = True, 300
    await drained(retries)
    await listening.process(lone, said("later", subject=bad.subject))
    assert await noted(lone_sql) == ["a", "b", "c", word, "behind", "later"]
    assert await lone_sql.fetchval(LEFT) == 0


@pytest.mark.parametrize("error", [SystemicError("no price list"), ConnectionError("of the handler's own")])
async def test_no_error_of_a_handler_pauses_the_consumer(lone, lone_sql, listening, error):
    listening.error = error
    await listening.process(lone, said(*["raise", "good"] * 8))
    assert await noted(lone_sql) == ["good"] * 8
    assert {reason for _, reason in await parked(lone_sql)} == {f"retrying: {type(error).__name__}: {error}"}


async def test_a_handler_that_awaits_a_cancelled_task_fails_like_any_other(lone, lone_sql, listening):
    await asyncio.create_task(listening.process(lone, said("a", "cancelled", "b")))
    assert await noted(lone_sql) == ["a", "b"]
    assert [reason for _, reason in await parked(lone_sql)] == [
        "retrying: RuntimeError: the handler has awaited a cancelled task"
    ]


async def test_a_locked_row_holds_up_only_its_subject(lone, lone_settings, lone_sql, listening, retries):
    async with lone.transaction("test") as transaction:
        thing = make(transaction)
    async with locked(lone_settings, thing.id):
        await listening.process(lone, [*said("a", "b"), *said("locked", subject=thing.id), *said("c")])
        await listening.process(lone, [*said("behind", subject=thing.id), *said("d")])
        assert not await retries.step()
        assert await noted(lone_sql) == ["a", "b", "c", "d"]
    await drained(retries)
    assert (await noted(lone_sql))[4:] == ["locked", "behind"]


async def test_failing_retries_have_a_budget_and_a_backlog_drains_in_growing_batches(
    lone, lone_sql, listening, retries
):
    await listening.process(lone, said(*["raise"] * 60))
    listening.calls.clear()
    for _ in range(3):
        assert not await retries.step()
    assert listening.calls["raise"] == 3 * MIN_SUBJECTS
    assert await lone_sql.fetchval("SELECT count(*) FROM suspects") == 3 * MIN_SUBJECTS, "each had its turn"

    listening.repaired = True
    assert await drained(retries) <= 6
    assert await noted(lone_sql) == ["raise"] * 60


async def test_the_backoff_grows_with_the_age_of_a_failure_up_to_a_limit(lone, lone_sql, listening, retries):
    async def is_retried(failed_for, tried_ago):
        await lone_sql.execute("UPDATE parked SET failing_since = now(), retry_at = now()")
        await lone_sql.execute(AGED, failed_for)
        await retries.step()
        await lone_sql.execute(AGED, tried_ago)
        listening.calls.clear()
        await retries.step()
        return listening.calls["raise"] == 1

    await listening.process(lone, said("raise"))
    await retries.step()
    retries.max_backoff_seconds = 5000
    cases = [(1000, 400), (1000, 600), (50_000, 4000), (50_000, 6000)]
    assert [await is_retried(*case) for case in cases] == [False, True, False, True]


async def test_old_failures_do_not_delay_the_retry_of_a_new_one(lone, lone_sql, listening, retries):
    await listening.process(lone, said(*["raise"] * 5 * MIN_SUBJECTS))
    await lone_sql.execute(AGED, 3600)
    for _ in range(5):
        await retries.step()
    listening.transient_failures = 3
    await listening.process(lone, said("transient"))
    assert await retries.step()
    assert await noted(lone_sql) == ["transient"]


async def test_a_frequent_bug_does_not_delay_the_retry_of_another_failure(lone, lone_sql, listening, retries):
    listening.transient_failures = 3
    await listening.process(lone, said(*["raise"] * 5 * MIN_SUBJECTS, "transient", *["raise"] * 5 * MIN_SUBJECTS))
    assert await retries.step()
    assert await noted(lone_sql) == ["transient"]


async def failed(database, events, error):
    """Set them aside without calling their handlers."""
    async with database.transaction("test") as transaction:
        for event in events:
            await put_aside(transaction, event, outcome_of(error))


async def until_noted(retries, sql, count):
    for _ in range(30):
        await retries.step()
        if len(await noted(sql)) == count:
            return
    pytest.fail("the healthy events are starved")


async def test_a_subject_with_a_long_queue_does_not_take_the_turns_of_others(lone, lone_sql, listening, retries):
    await listening.process(lone, said("raise", *["behind"] * 150, subject=uuid7()))
    await failed(lone, said("healthy"), listening.error)
    assert await retries.step()
    assert await noted(lone_sql) == ["healthy"]


async def test_a_thousand_hanging_subjects_do_not_starve_healthy_retries(
    lone, lone_sql, listening, retries, monkeypatch
):
    """For the schedule, each failure takes 30 s."""
    clock = SimpleNamespace(monotonic=lambda: 30 * listening.calls["raise"])
    monkeypatch.setattr("chassis.messaging.parked.retries.time", clock)
    await failed(lone, said(*["raise"] * 500), listening.error)
    await failed(lone, said(*["of another kind"] * 200), KeyError())
    await failed(lone, said(*["raise"] * 500, "of the same kind", "raise"), listening.error)
    await until_noted(retries, lone_sql, 201)
    assert listening.calls["raise"] <= 2 * MIN_SUBJECTS


async def test_new_failures_do_not_starve_an_old_one(lone, lone_sql, listening, retries):
    await failed(lone, said("raise", "raise", "old"), listening.error)
    await lone_sql.execute("UPDATE parked SET retries = 99")
    for _ in range(3):
        await listening.process(lone, said(*["raise"] * 2 * MIN_SUBJECTS))
        await retries.step()
    assert await noted(lone_sql) == ["old"]


async def test_a_grown_batch_ends_at_its_first_failures(lone, lone_sql, listening, retries):
    await failed(lone, said(*["healthy"] * 14), listening.error)
    await until_noted(retries, lone_sql, 14)
    await failed(lone, said(*["raise"] * 16), listening.error)
    await retries.step()
    assert listening.calls["raise"] == MIN_SUBJECTS
    tries = await lone_sql.fetchval("SELECT array_agg(tries) FROM suspects JOIN parked USING (id)")
    assert tries == [0] * 16, "none is suspected of killing the process"


async def test_the_age_of_an_event_counts_from_its_own_first_failure(lone, lone_sql, listening, retries):
    await listening.process(lone, events := said("park", "raise", subject=uuid7()))
    await lone_sql.execute(AGED, 7 * retries.give_up_seconds)
    await replaying.drop(lone, events[0].id)
    states = []
    for _ in range(3):
        await retries.step()
        states.append(await lone_sql.fetchval("SELECT state FROM parked"))
        await lone_sql.execute(AGED, 0.6 * retries.give_up_seconds)
    assert states == ["retrying", "retrying", "dead"]


async def test_an_unblocked_event_is_found_among_many_dead_letters(lone, lone_sql, listening, retries):
    await listening.process(lone, events := [*said(*["park"] * 7), *said("park", "behind", subject=uuid7())])
    await replaying.drop(lone, events[-2].id)
    retries.schedule.window = 2
    await until_noted(retries, lone_sql, 1)


async def test_a_later_event_is_not_judged_while_an_earlier_one_fails(lone, lone_sql, listening, retries):
    await listening.process(lone, said(REFUSED, "park", subject=uuid7()))
    await retries.step()
    assert [reason[:10] for _, reason in await parked(lone_sql)] == ["retrying: ", BEHIND[:10]]


async def test_what_waits_behind_a_dropped_event_is_handled(lone, lone_sql, listening, retries):
    await listening.process(lone, events := said("park", "behind", subject=uuid7()))
    assert not await retries.step()
    await replaying.drop(lone, events[0].id)
    await drained(retries)
    assert (await noted(lone_sql), await lone_sql.fetchval(LEFT)) == (["behind"], 0)


async def test_the_gauges_tell_what_is_retried_from_what_needs_a_person(lone, listening):
    await listening.process(lone, [*said("raise", "a", subject=uuid7()), *said("park", "b", "c", subject=uuid7())])
    await maintenance_of(lone)._sample()
    assert [REGISTRY.get_sample_value(name) for name in ("retrying_subjects", "parked_messages")] == [1, 3]


async def test_every_subject_has_its_turn(lone, lone_sql, listening, retries):
    listening.broken = KeyError()
    await listening.process(lone, said(*["raise"] * 6, "amid", *["raise"] * 6))
    listening.broken = None
    await until_noted(retries, lone_sql, 1)
    assert await noted(lone_sql) == ["amid"]
    assert await lone_sql.fetchval("SELECT count(*) FROM suspects") == 13


async def test_a_later_event_that_fails_keeps_the_earlier_ones_handled(lone, lone_sql, listening, retries):
    events = said("raise", "a", REFUSED, "b", subject=uuid7())
    await listening.process(lone, events)
    listening.repaired = True
    await drained(retries)
    assert await noted(lone_sql) == ["raise", "a"]
    (first, reason), second = await parked(lone_sql)
    assert (first, second) == (events[2].id, (events[3].id, BEHIND))
    assert reason.startswith("retrying: CheckViolationError: new row")


@pytest.mark.parametrize("why", ["too old", "impossible", "unreadable"])
async def test_an_event_is_left_to_a_person_with_those_behind_it(lone, lone_sql, listening, retries, why):
    events = said("raise", "behind", "later", subject=uuid7())
    await listening.process(lone, events[:2])
    if why == "too old":
        await lone_sql.execute(AGED, retries.give_up_seconds + 1)
    elif why == "impossible":
        listening.error = ParkError("impossible")
    else:
        await lone_sql.execute("UPDATE parked SET body = 'x' WHERE id = $1", events[0].id)
    await retries.step()
    await listening.process(lone, events[2:])
    listening.repaired = True
    assert not await retries.step()
    reasons = [reason.partition(":")[0] for _, reason in await parked(lone_sql)]
    first = {"too old": "LookupError", "impossible": "ParkError", "unreadable": "MalformedEventError"}[why]
    assert reasons == [first, BEHIND, BEHIND]


async def test_an_event_whose_retry_kills_the_process_is_left_to_a_person(lone, lone_sql, listening, retries):
    listening.broken = KeyError()
    await listening.process(lone, events := said("wait"))
    listening.broken = None
    for deaths in range(1, len(GROUP_SIZES) + 1):
        retrying = asyncio.create_task(retries.step())
        await called(listening, "wait", 1 + deaths)
        retrying.cancel()
        await asyncio.gather(retrying, return_exceptions=True)
    await retries.step()
    assert await parked(lone_sql) == [(events[0].id, POISON_REASON)]


async def test_retries_that_the_process_survives_are_not_limited(lone, lone_sql, listening, retries):
    await listening.process(lone, said("raise", "behind", subject=uuid7()))
    for _ in range(2 * len(GROUP_SIZES)):
        await retries.step()
    listening.repaired = True
    await drained(retries)
    assert await noted(lone_sql) == ["raise", "behind"]


async def test_a_slow_retry_blocks_neither_the_consumer_nor_other_instances(lone, lone_sql, listening, retries):
    first, second = said("wait", "arrived", subject=uuid7())
    listening.broken = KeyError()
    await listening.process(lone, [first])
    listening.broken = None
    slow = asyncio.create_task(retries.step())
    await called(listening, "wait", 2)
    await listening.process(lone, [first, second, *said("other")])
    assert not await Retries(listening.consumer, lone).step()
    listening.go_on.set()
    await slow
    await drained(retries)
    assert await noted(lone_sql) == ["other", "wait", "arrived"]
    assert await lone_sql.fetchval(LEFT) == 0


async def test_instances_a_person_and_new_events_at_once_handle_each_event_once_in_order(lone, lone_sql, listening):
    subjects = [uuid7() for _ in range(12)]
    await listening.process(lone, [event for each in subjects for event in said("raise", "0", subject=each)])
    listening.repaired = True
    instances = [Retries(listening.consumer, lone) for _ in range(2)]

    async def arriving():
        for word in "123":
            await listening.process(lone, [event for each in subjects for event in said(word, subject=each)])

    async def nothing_is_left():
        await asyncio.gather(*map(drained, instances))
        return await lone_sql.fetchval(LEFT) == 0

    await asyncio.gather(arriving(), replaying.replay(lone, listening.consumer), *map(drained, instances))
    await eventually(nothing_is_left)
    rows = await lone_sql.fetch("SELECT array_agg(word ORDER BY id) AS words FROM notes GROUP BY subject")
    assert [row["words"] for row in rows] == [["raise", "0", "1", "2", "3"]] * len(subjects)


@pytest.mark.parametrize("word", ["sql", "locked"])
async def test_one_bad_outcome_is_held_while_the_others_are_written(lone, lone_settings, lone_sql, word):
    call = Call()
    results = Results(lone, {"call": call}, Thing)
    results.held_retry_seconds = 0
    await ask(lone, count=4)
    attempts = await leased(lone, 4)
    async with lone.transaction("test") as transaction:
        unrelated = make(transaction)
    async with locked(lone_settings, attempts[1].aggregate_id if word == "locked" else unrelated.id):
        for attempt, outcome in zip(attempts, ["a", word, "b"], strict=False):
            results.add(Result(attempt, outcome))
        await results.step()
        results.add(Result(attempts[3], "c"))
        await results.step()
        assert await noted(lone_sql) == ["a", "b", "c"]
        assert not results.blocks("call")
    call.repaired = True
    await results.step()
    assert await noted(lone_sql) == ["a", "b", "c", word]
    assert await parked(lone_sql) == []


@pytest.mark.parametrize(
    ("words", "blocked", "parked_count"), [(["sql"] * 4, True, 0), (["sql", "ok"] * 4, False, 2)], ids=["all", "some"]
)
async def test_at_the_limit_of_held_outcomes_calls_stop_only_if_none_succeeds(
    lone, lone_sql, words, blocked, parked_count
):
    results = Results(lone, {"call": Call()}, Thing)
    results.max_held = 2
    await ask(lone, count=len(words))
    for attempt, word in zip(await leased(lone, len(words)), words, strict=True):
        results.add(Result(attempt, word))
    await results.step()
    assert (results.blocks("call"), results.blocks("another")) == (blocked, False)
    assert len(await parked(lone_sql)) == parked_count
    results.fault.end()


async def test_an_event_of_a_new_subscription_waits_for_the_new_version(lone, lone_sql, listening, retries):
    old = Consumer(listening.consumer.contract, Thing)
    first = envelope(word="a")
    await Processor(old, lone).process([first, envelope(first.subject, "b", sequence=2)])
    await Retries(old, lone).step()
    await lone_sql.execute(AGED, 60)
    await drained(retries)
    assert await noted(lone_sql) == ["a", "b"]
