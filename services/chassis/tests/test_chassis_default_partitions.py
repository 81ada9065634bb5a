"""A new aggregate gets the partition of its subject, of its cause or of the strategy, however it is written."""

from datetime import timedelta
from uuid import UUID

import pytest
from chassis_kit import Noted, Thing, contract_of, envelope
from sqlalchemy import ForeignKey
from sqlalchemy.orm import Mapped, mapped_column, relationship

from chassis.data import Aggregate, Base, Cause, uuid7
from chassis.data.group import Group
from chassis.data.orm import plain
from chassis.data.partitions import Partitioner
from chassis.fixtures import _rolled_back
from chassis.messaging import Consumer, Partitions, emit, emitted
from chassis.messaging.consuming.processing import Processor
from chassis.messaging.partitions.partitioning import by_content
from chassis.timers import Timer, Timers, schedule
from chassis.timers.table import StoredTimer


class Trip(Aggregate):
    __tablename__ = "placed_trips"
    traveller: Mapped[str | None]

    @property
    def partition_key(self):
        return self.traveller


class Leg(Aggregate):
    __tablename__ = "placed_legs"
    trip_id: Mapped[UUID] = mapped_column(ForeignKey("placed_trips.id"))

    @property
    def subject(self):
        return self.trip_id


class Postcard(Aggregate):
    """A child of another service's subject."""

    __tablename__ = "placed_postcards"
    about: Mapped[UUID]

    @property
    def subject(self):
        return self.about


class Tour(Aggregate):
    __tablename__ = "placed_tours"
    stops: Mapped[list[Stop]] = relationship()


class Stop(Aggregate):
    __tablename__ = "placed_stops"
    tour_id: Mapped[UUID] = mapped_column(ForeignKey("placed_tours.id"))

    @property
    def subject(self):
        return self.tour_id


class Due(Timer, kind="placed-due"): ...


TABLES = [StoredTimer.__table__, *(table for name, table in Base.metadata.tables.items() if name.startswith("placed_"))]


@pytest.fixture
async def database(lone, monkeypatch):
    monkeypatch.setitem(lone.shared, Partitioner, Partitions(4))
    async with lone.engines["primary"].begin() as connection:
        await connection.run_sync(Base.metadata.create_all, TABLES)
    yield lone
    async with lone.engines["primary"].begin() as connection:
        await connection.run_sync(Base.metadata.drop_all, TABLES)


def hashed_to(partition):
    return UUID(int=uuid7().int >> 2 << 2 | partition)


async def stored_trip(database, partition):
    """A trip from a time with another number of partitions: its id would hash to 0."""
    async with database.transaction("test") as transaction:
        return transaction.create(Trip(id=hashed_to(0), partition=partition)).id


async def handle(database, handler, *batches):
    consumer = Consumer(contract_of("alone"), Trip, timeout_seconds=300)
    consumer.on(Noted)(handler)
    for batch in batches:
        await Processor(consumer, database).process(batch)


def create(changes, row):
    return changes.create(row)


def add(changes, row):
    changes.session.add(row)
    return row


@pytest.mark.parametrize("write", [create, add])
async def test_a_new_subject_gets_the_strategys_partition_and_its_child_and_events_the_same(database, lone_sql, write):
    async with database.transaction("test") as transaction:
        trip = write(transaction, Trip(id=hashed_to(3)))
        await transaction.prepare()
        leg = write(transaction, Leg(id=hashed_to(1), trip_id=trip.id))
        emit(transaction, leg, Noted(subject=trip.id, word="a"))
        write(transaction, Trip(id=hashed_to(3), partition=0))

    assert [each.partition for each in emitted(transaction)] == [3]
    assert await lone_sql.fetchval("SELECT array_agg(partition ORDER BY partition) FROM placed_trips") == [0, 3]
    assert await lone_sql.fetchval("SELECT partition FROM placed_legs") == 3


async def test_commands_that_share_a_commit_place_their_rows_as_if_alone(database):
    async with database.transaction("test") as transaction, Group(transaction) as group:
        first, second = group.join(Cause.new()), group.join(Cause.new())
        trip = first.create(Trip(id=hashed_to(2)))
        assert (trip.partition, first.create(Leg(id=hashed_to(1), trip_id=trip.id)).partition) == (2, 2)
        with pytest.raises(LookupError):
            second.create(Leg(id=uuid7(), trip_id=trip.id))


async def test_a_child_that_a_relationship_adds_has_its_parents_partition(database, lone_sql):
    async with database.transaction("test") as transaction:
        transaction.session.add(Tour(id=hashed_to(2), stops=[Stop(id=hashed_to(1)), Stop(id=hashed_to(3))]))

    assert await lone_sql.fetchval("SELECT array_agg(partition) FROM placed_stops") == [2, 2]


async def locked(changes, id_):
    await changes.locked(Trip, id_)
    return changes.create(Leg(id=uuid7(), trip_id=id_))


async def loaded(changes, id_):
    trip = await changes.session.get_one(Trip, id_)
    return add(changes, Leg(id=uuid7(), trip_id=trip.id))


async def completed_later(changes, id_):
    await changes.locked(Trip, id_)
    leg = changes.create(Leg(id=uuid7()))
    leg.trip_id = id_
    return leg


async def drafted(changes, id_):
    return changes.create(await changes.locked_or_draft(Leg, uuid7(), trip_id=id_))


async def of_the_same_id(changes, id_):
    await changes.locked(Trip, id_)
    return changes.create(Thing(id=id_))


@pytest.mark.parametrize("batched", [False, True])
@pytest.mark.parametrize("child", [locked, loaded, completed_later, drafted, of_the_same_id])
async def test_a_child_has_its_parents_stored_partition_and_not_that_of_the_event(database, lone_sql, child, batched):
    trips = {await stored_trip(database, partition): partition for partition in (1, 2, 3)}

    async def handler(event, changes):
        emit(changes, await child(changes, event.subject), event)

    events = [envelope(id_) for id_ in trips]
    await handle(database, handler, *([events] if batched else [[each] for each in events]))

    assert dict(await lone_sql.fetch("SELECT subject, shard FROM outbox")) == trips


@pytest.mark.parametrize("batched", [False, True])
async def test_a_child_is_rejected_without_its_parent_even_if_another_handler_has_locked_that(
    database, lone_sql, batched
):
    trip = await stored_trip(database, 2)

    async def handler(event, changes):
        if event.word == "lock":
            await changes.locked(Trip, trip)
        else:
            changes.create(Leg(id=uuid7(), trip_id=trip))

    events = [envelope(trip, "lock"), envelope(trip, "create")]
    await handle(database, handler, *([events] if batched else [[each] for each in events]))

    assert await lone_sql.fetchval("SELECT count(*) FROM placed_legs") == 0
    assert "first get that row with `locked`" in await lone_sql.fetchval("SELECT reason FROM parked")


@pytest.mark.parametrize("deferred", [False, True])
async def test_the_rows_of_a_batch_have_the_partitions_of_their_own_events(database, lone_sql, deferred):
    async def handler(event, changes):
        async def write(changes):
            changes.create(Postcard(id=uuid7(), about=event.subject))
            changes.create(Trip(id=hashed_to(0), traveller=event.word))

        if deferred:
            changes.defer(write)
        else:
            await write(changes)

    events = [envelope(word=str(partition), partition=partition) for partition in (1, 2, 3)]
    await handle(database, handler, events)

    postcards = dict(await lone_sql.fetch("SELECT about, partition FROM placed_postcards"))
    assert postcards == {each.subject: each.partition for each in events}
    assert dict(await lone_sql.fetch("SELECT traveller, partition FROM placed_trips")) == {"1": 1, "2": 2, "3": 3}


async def test_the_rows_of_a_timer_have_the_partition_of_its_row(database, lone_sql):
    timers = Timers(Trip, timeout_seconds=300)

    @timers.on(Due)
    async def follow(_, __, changes):
        changes.create(Trip(id=hashed_to(0)))

    async with database.transaction("test") as transaction:
        schedule(transaction, transaction.create(Trip(id=hashed_to(2))), Due(), after=timedelta(0))
    await timers.firing.step(database)

    assert await lone_sql.fetchval("SELECT array_agg(partition) FROM placed_trips") == [2, 2]


async def test_a_strategy_that_groups_by_a_key_rejects_a_row_without_one(database):
    database.shared[Partitioner] = partitions = Partitions(4, by_content)
    async with database.transaction("test") as transaction:
        trips = [transaction.create(Trip(id=hashed_to(number), traveller="ann")) for number in range(4)]
        assert {trip.partition for trip in trips} == {partitions.choose(uuid7(), "ann")}
        with pytest.raises(ValueError, match="a property `partition_key`"):
            transaction.create(Thing(id=uuid7()))


def test_the_default_keeps_a_model_in_bulk_writes():
    assert plain.is_plain(Leg)


async def test_a_test_may_call_a_handler_that_creates_a_child_of_another_services_subject(database):
    async with _rolled_back(database) as transaction:
        assert transaction.create(Postcard(id=hashed_to(1), about=hashed_to(3))).partition == 3
        with pytest.raises(LookupError):
            transaction.create(Leg(id=uuid7(), trip_id=uuid7()))
        transaction.cause = Cause(uuid7(), uuid7(), subject=uuid7())  # as `deliver` does
        with pytest.raises(LookupError):
            transaction.create(Postcard(id=uuid7(), about=uuid7()))
