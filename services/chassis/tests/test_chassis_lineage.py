"""Work that a restore repeats gives the same ids: they follow from their cause, and from nothing else."""

import random
import time
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from uuid import UUID, uuid4, uuid5

import pytest
from chassis_kit import EMPTY, Noted, Thing, contract_of, envelope, in_memory

from chassis.data import ParkError
from chassis.data.ids import Lineage, age_of, first_id, uuid7
from chassis.effects import Effect, EffectSettings, Performer, effect_guard, request
from chassis.effects.calls import Invocation, result_of
from chassis.effects.leases import lease
from chassis.effects.results import Results
from chassis.messaging import Consumer, Contract, emit
from chassis.messaging.consuming.processing import Processor
from chassis.messaging.parked.replaying import replay
from chassis.personal.activity import unfinished
from chassis.personal.events import Report
from chassis.timers import Timer, Timers, schedule
from chassis.timers.table import StoredTimer
from chassis.webhooks import Delivery, inbox

DAY = timedelta(days=1)
IDS = "SELECT id FROM outbox UNION ALL SELECT id FROM effects"


class Ship(Effect, kind="lineage-ship"):
    at: float


class Wake(Timer, kind="lineage-wake"):
    model_config = Timer.model_config | {"extra": "forbid"}


class Carrier(Performer):
    effect = Ship
    error = None

    async def perform(self, *_):
        if self.error:
            raise self.error

    async def apply_outcome(self, attempt, _, changes):
        thing = await changes.locked(Thing, attempt.aggregate_id)
        emit(changes, thing, Noted(subject=thing.id, word=str(time.time())))
        schedule(changes, thing, Wake(), after=self.after())

    def after(self):
        return timedelta(0)


class Service:
    """An event causes two calls, each outcome an event and a timer, and the timer an event. All contain the time."""

    def __init__(self, database, sql):
        self.database, self.sql = database, sql
        self.consumer, self.timers = Consumer(contract_of("alone"), Thing), Timers(Thing, timeout_seconds=300)
        self.consumer.on(Noted)(self.handle)
        self.timers.on(Wake)(self.wake)
        self.carrier = Carrier(effect_guard("carrier", EffectSettings()))
        self.row_id, self.hook = lambda event: event.subject, None

    async def handle(self, event, changes):
        thing = changes.create(Thing(id=self.row_id(event), partition=0, label=""))
        if self.hook:
            await self.hook(changes, thing)
        for _ in range(2):
            request(changes, thing, Ship(at=time.time()))

    async def wake(self, _, thing, changes):
        emit(changes, thing, Noted(subject=thing.id, word=str(time.time())))

    async def restore(self):
        await self.sql.execute(EMPTY + "DELETE FROM timers")  # noqa: S608  constants

    async def call(self):
        async with self.database.query("primary") as query:
            attempts = await lease(query, [Ship.kind], 100, 10)
        calls = [(each, Invocation(self.carrier, each, blocking=False)) for each in attempts]
        results = [await result_of(each, call.run(self.carrier.read(each))) for each, call in calls]
        await Results(self.database, {Ship.kind: self.carrier}, Thing).write_all(results)
        return bool(results)

    async def run(self, *batches):
        """Handle the events and all that follows, and return the ids."""
        for batch in batches:
            await Processor(self.consumer, self.database).process(batch)
        while await self.call():
            await self.sql.execute("UPDATE timers SET next_attempt_at = now()")
            await self.timers.firing.step(self.database)
        return {id_ for [id_] in await self.sql.fetch(IDS)}


@pytest.fixture
async def service(lone, lone_sql):
    async with lone.engines["primary"].begin() as connection:
        await connection.run_sync(StoredTimer.__table__.create)
    yield Service(lone, lone_sql)
    await lone_sql.execute("DROP TABLE timers")


@pytest.mark.parametrize("cause_id", [uuid7, uuid4])
@pytest.mark.parametrize(
    "row_id",
    [lambda event: event.subject, lambda event: uuid5(event.subject, "a"), lambda _: uuid7(), lambda _: uuid4()],
    ids=["subject", "uuid5", "uuid7", "uuid4"],
)
async def test_a_chain_gives_the_same_ids_in_a_batch_and_one_by_one(service, row_id, cause_id):
    service.row_id, events = row_id, [envelope(id=cause_id()) for _ in range(3)]
    first = await service.run(events)
    assert len(first) == 3 * 6
    assert all(id_.version == 7 and age_of(id_) < 3600 for id_ in first)
    await service.restore()
    assert await service.run(*([event] for event in reversed(events))) == first


async def test_two_services_get_different_ids_from_one_event(service):
    first = await service.run([event := envelope()])
    await service.restore()
    service.consumer.contract = Contract("other", "alone", (), {"alone": (Noted,)})
    assert first.isdisjoint(await service.run([event]))


async def test_a_delay_that_is_computed_from_the_clock_changes_no_id(service):
    service.carrier.after = lambda: timedelta(minutes=5, microseconds=1)
    first = await service.run([event := envelope()])
    await service.restore()
    service.carrier.after = lambda: timedelta(0)  # the deadline has passed meanwhile
    assert await service.run([event]) == first


async def test_a_replayed_dead_letter_gives_the_ids_of_a_first_delivery(service):
    async def park(*_):
        raise ParkError("not yet")

    first = await service.run([event := envelope(id=UUID(int=uuid7().int - (3 * 86_400_000 << 80)))])
    await service.restore()
    service.hook = park
    assert await service.run([event]) == set()
    service.hook = None
    await replay(service.database, service.consumer)
    assert await service.run() == first


async def test_a_request_that_a_savepoint_has_rolled_back_changes_no_id(service):
    async def try_once(changes, thing):
        with suppress(LookupError):
            async with changes.session.begin_nested():
                request(changes, thing, Ship(at=0))
                raise LookupError

    first = await service.run([event := envelope()])
    await service.restore()
    service.hook = try_once
    assert await service.run([event]) == first


async def test_a_timer_of_version_1_has_ids_that_follow_from_its_row(service):
    async def fired():
        await service.restore()
        await service.sql.execute("INSERT INTO things VALUES ($1, 0, 0, '')", id_)
        await service.sql.execute("INSERT INTO timers VALUES ($1, $2, '{}', $1, NULL, $3, $3)", id_, Wake.kind, due)
        await service.timers.firing.step(service.database)
        return await service.sql.fetchval(IDS)

    id_, due = uuid7(), datetime.now(UTC) - DAY
    assert first_id(due) < await fired() == await fired()


async def test_a_webhook_that_is_delivered_again_gives_the_same_ids(service):
    async def received():
        await service.restore()
        async with service.database.transaction("webhook") as transaction:
            await inbox.record(transaction, inbox.id_of("courier", delivery), "courier", delivery)
            await service.handle(delivery, transaction)
        return await service.run()

    delivery = Delivery("msg_1", datetime.now(UTC), "parcel.moved", uuid7(), {})
    assert await received() == await received()


async def test_an_event_that_the_inbox_has_forgotten_is_parked_instead_of_calling_again(service):
    service.row_id = lambda _: uuid7()
    first = await service.run([event := envelope()])
    await service.sql.execute("DELETE FROM inbox")
    assert await service.run([event]) == first
    [[state, reason]] = await service.sql.fetch("SELECT state, reason FROM parked")
    assert (state, "has caused events or effects before" in reason) == ("dead", True)


async def test_a_performer_can_park_a_call_whose_key_was_used_with_other_content(service):
    service.carrier.error = ParkError("the key is in use")
    await service.run([envelope()])
    assert await service.sql.fetchval("SELECT reason FROM parked") == "ParkError: the key is in use"


def begun(cause, **options):
    lineage = in_memory().state(Lineage)
    lineage.begin(cause, **options)
    return lineage


def test_the_rows_of_one_handler_keep_their_ids_in_any_order():
    cause, things = uuid7(), [Thing(id=uuid7()) for _ in range(9)]
    first, second = begun(cause), begun(cause)
    ids = {thing.id: first.next("ship", thing) for thing in things}
    assert {thing.id: second.next("ship", thing) for thing in random.sample(things, 9)} == ids
    assert len({*ids.values()}) == 9


@pytest.mark.parametrize(("after", "lag"), [(timedelta(hours=9), DAY), (timedelta(hours=9, microseconds=1), 8 * DAY)])
def test_the_ids_of_an_endless_chain_keep_up_with_the_time_so_that_old_days_can_be_dropped(after, lag):
    due, thing = datetime.now(UTC) - 400 * after, Thing(id=uuid7())
    id_ = UUID(int=first_id(due).int | 7 << 76 | 2 << 62)
    for _ in range(400):
        id_, due = begun(id_, waited_until=due.timestamp()).next("timer", thing, after), due + after
        assert first_id(due - lag) < id_ < first_id(due + timedelta(seconds=1))


def test_a_cause_from_the_far_future_puts_no_row_into_a_day_without_a_partition():
    now = datetime.now(UTC)
    assert begun(uuid4(), at=(now + 99 * DAY).timestamp()).next("ship", Thing(id=uuid7())) < first_id(now + DAY)


def test_the_formula_never_changes():
    cause, row = UUID("01a2db1e-f946-73dd-8f76-28f5de701348"), UUID(int=5)
    assert (
        str(begun(cause, service="shipping").next("effect ship", Thing(id=row)))
        == "01a2db1e-f947-7f00-bad8-f732e7fef31c"
    )


def test_an_erasure_waits_for_an_event_that_is_younger_than_its_subscriber_although_its_id_is_older():
    now = datetime.now(UTC)
    old_id, subscriber = first_id(now - 2 * DAY), Report(consumes=[Noted.type], joined=first_id(now - DAY))
    for sent_at, reasons in ((now, 1), (now - 2 * DAY, 0)):
        publisher = Report(sent={old_id: Noted.type}, sent_at={old_id: sent_at})
        assert len([*unfinished({"a": publisher, "b": subscriber}, first_id(now))]) == reasons
