"""Injected bugs hit the same subjects in every process and at every attempt, and end by themselves."""

import asyncio
import time

import pytest
from chassis_kit import Noted, Thing, contract_of, envelope
from prometheus_client import REGISTRY
from sqlalchemy.exc import DBAPIError

from chassis.data.ids import uuid7
from chassis.data.isolation import Progress, run_batch
from chassis.messaging import Consumer
from chassis.messaging.publishing import outbox
from chassis.service import bugs
from chassis.service.bugs import Bug, Bugs, InjectedError


class Process:
    def __init__(self, **bug):
        self.handled = []
        self.consumer = Consumer(contract_of("bugs"), Thing)

        @self.consumer.on(Noted)
        async def note(event, _):
            self.handled.append(event.subject)

        self.bugs = Bugs(self.consumer)
        self.bugs.inject(Bug(**bug))

    async def failing(self, events):
        failed = set()
        for event in events:
            try:
                await self.consumer.call(event, None)
            except InjectedError:
                failed.add(event.subject)
        return failed

    def shown(self, kind):
        labels = {"fault": f"bug: {kind}", "target": self.consumer.contract.service}
        return REGISTRY.get_sample_value("faults_active", labels)


@pytest.fixture(autouse=True)
def no_fault_is_left():
    yield
    bugs.metrics.FAULTS_ACTIVE.clear()


async def test_a_share_of_subjects_is_the_same_in_every_process_and_at_every_attempt():
    events = [envelope(uuid7()) for _ in range(800)]
    one, other = Process(kind="error", one_in=8), Process(kind="error", one_in=8)
    failed = await one.failing(events)
    assert 40 < len(failed) < 170
    assert failed == await one.failing(events) == await other.failing(events[::-1]) == one.bugs.victims
    assert failed.isdisjoint(one.handled)


async def test_the_first_subject_stays_the_only_victim_when_the_bug_is_renewed():
    events = [envelope(uuid7()) for _ in range(3)]
    process = Process(kind="error", first=True)
    assert await process.failing(events) == {events[0].subject}
    for renewed in (Bug(kind="error", first=True), Bug(kind="error", subject=events[0].subject)):
        process.bugs.inject(renewed)
        assert await process.failing(events[::-1]) == {events[0].subject}
    process.bugs.remove()
    assert await process.failing(events) == set()


async def test_a_handler_hangs_until_its_bug_expires():
    process, event = Process(kind="hang"), envelope(uuid7())
    call = asyncio.create_task(process.consumer.call(event, None))
    await asyncio.wait([call], timeout=3 * bugs.POLL_SECONDS)
    assert (process.handled, process.shown("hang")) == ([], 1)
    process.bugs.inject(Bug(kind="hang", seconds=0.01))
    await call
    assert (process.handled, process.shown("hang")) == ([event.subject], None)


async def test_an_expired_bug_is_not_shown_although_its_timer_has_not_run():
    process, event = Process(kind="hang", seconds=0.001), envelope(uuid7())
    time.sleep(0.002)  # noqa: ASYNC251  the event loop must not run
    await process.consumer.call(event, None)
    assert (process.handled, process.shown("hang")) == ([event.subject], None)


async def test_a_busy_handler_holds_the_event_loop_and_then_succeeds(monkeypatch):
    monkeypatch.setattr(bugs, "BURN_SECONDS", 0.05)
    process, began = Process(kind="cpu"), time.monotonic()
    other_work = asyncio.create_task(asyncio.sleep(0))
    await process.consumer.call(envelope(uuid7()), None)
    assert (len(process.handled), other_work.done(), time.monotonic() - began >= 0.05) == (1, False, True)
    await other_work


async def test_wrong_sql_fails_with_42883_without_leaving_its_batch(lone):
    process = Process(kind="sql")
    with pytest.raises(DBAPIError) as raised:
        async with lone.transaction("consumer") as batch:
            await run_batch(batch, range(2), lambda _: process.consumer.call(envelope(uuid7()), batch), Progress())
    assert raised.value.orig.sqlstate == "42883"


async def test_an_oversized_event_is_rejected_by_emit(monkeypatch):
    monkeypatch.setattr(outbox, "MAX_EVENT_BYTES", 100)
    with pytest.raises(ValueError, match="may have at most 100"):
        await Process(kind="oversize").consumer.call(envelope(uuid7()), None)
