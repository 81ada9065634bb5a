"""The features of SQLAlchemy's ORM guide, in a transaction of the chassis."""

from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from uuid import UUID

import pytest
import sqlalchemy as sa
from sqlalchemy import orm, select
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.ext.associationproxy import association_proxy
from sqlalchemy.ext.asyncio import AsyncAttrs
from sqlalchemy.ext.hybrid import hybrid_property
from sqlalchemy.ext.mutable import MutableDict
from sqlalchemy.orm import Mapped, mapped_column, relationship

from chassis.data import Base, Database
from chassis.data.aggregate import Aggregate
from chassis.data.ids import uuid7

ID = UUID(int=1)


@dataclass
class Point:
    x: int
    y: int


class Upper(sa.TypeDecorator):
    impl, cache_ok = sa.Text, True

    def process_bind_param(self, value, _):
        return value and value.upper()


class Wheel(Base):
    __tablename__ = "orm_wheels"
    vehicle_id: Mapped[UUID] = mapped_column(sa.ForeignKey("orm_vehicles.id"), primary_key=True)
    key: Mapped[str] = mapped_column(primary_key=True)


class Driver(orm.MappedAsDataclass, Base):
    __tablename__ = "orm_drivers"
    id: Mapped[int] = mapped_column(sa.Identity(), primary_key=True, init=False)
    key: Mapped[str] = mapped_column(default="ann")


DRIVES = sa.Table(
    "orm_drives",
    Base.metadata,
    sa.Column("vehicle_id", sa.ForeignKey("orm_vehicles.id")),
    sa.Column("driver_id", sa.ForeignKey("orm_drivers.id")),
)


class Vehicle(AsyncAttrs, Aggregate):
    __tablename__ = "orm_vehicles"
    __mapper_args__ = {"polymorphic_on": "kind", "polymorphic_identity": "vehicle"}  # noqa: RUF012

    kind: Mapped[str]
    seats: Mapped[int] = mapped_column(default=2)
    places = orm.synonym("seats")
    belts: Mapped[int] = mapped_column(sa.Computed("seats + 1", persisted=True))
    luck = orm.column_property(sa.func.random())
    plate: Mapped[str | None] = mapped_column(Upper)
    manual: Mapped[str] = mapped_column(default="text", deferred=True)
    extras: Mapped[dict] = mapped_column(MutableDict.as_mutable(JSONB), default=dict)
    updated_at: Mapped[datetime] = mapped_column(server_default=sa.func.now(), onupdate=sa.func.clock_timestamp())
    position: Mapped[Point] = orm.composite(mapped_column("x", default=0), mapped_column("y", default=0))
    wheels: Mapped[list[Wheel]] = relationship(cascade="all, delete-orphan", order_by=Wheel.key)
    wheel_keys = association_proxy("wheels", "key", creator=lambda key: Wheel(key=key))
    drivers: Mapped[list[Driver]] = relationship(secondary=DRIVES, lazy="joined")
    tower_id: Mapped[UUID | None] = mapped_column(sa.ForeignKey("orm_vehicles.id"))
    towed: orm.WriteOnlyMapped[Vehicle] = relationship(passive_deletes=True)

    @hybrid_property
    def is_large(self):
        return self.seats > 4


class Bus(Vehicle):
    __mapper_args__ = {"polymorphic_identity": "bus"}  # noqa: RUF012


class Truck(Vehicle):
    __tablename__ = "orm_trucks"
    __mapper_args__ = {"polymorphic_identity": "truck"}  # noqa: RUF012
    id: Mapped[UUID] = mapped_column(sa.ForeignKey("orm_vehicles.id"), primary_key=True)
    tons: Mapped[Decimal]


class Yard(Aggregate):
    __tablename__ = "orm_yards"
    name: Mapped[str | None]
    plan: Mapped[dict | None] = mapped_column(JSONB)


class Gate(Aggregate):
    __tablename__ = "orm_gates"
    yard_id: Mapped[UUID] = mapped_column(sa.ForeignKey("orm_yards.id"))


TABLES = [table for name, table in Base.metadata.tables.items() if name.startswith("orm_")]


@pytest.fixture(scope="module")
async def garage(lone_settings):
    database = Database(lone_settings)
    async with database.engines["primary"].begin() as connection:
        await connection.run_sync(Base.metadata.create_all, TABLES)
    async with database.transaction("test") as transaction:
        transaction.create(Truck(id=ID, partition=0, tons=3, wheel_keys=["a", "b"], drivers=[Driver()]))
        transaction.create(Yard(id=ID, partition=0, plan={"lots": []}))
    yield database
    async with database.engines["primary"].begin() as connection:
        await connection.run_sync(Base.metadata.drop_all, TABLES)
    await database.close()


@pytest.fixture
async def tx(garage):
    async with garage.transaction("test") as transaction:
        yield transaction
        await transaction.rollback()


@pytest.mark.parametrize("loader", [orm.selectinload, orm.joinedload, orm.subqueryload, orm.immediateload])
async def test_loaders_work_on_a_row_that_its_batch_has_locked(tx, loader):
    await tx.lock(Vehicle, [ID], 1)
    vehicle = await tx.session.get(Vehicle, ID, options=[loader(Vehicle.wheels)])
    assert await tx.locked(Vehicle, ID) is vehicle
    assert (vehicle.wheel_keys, [driver.key for driver in vehicle.drivers]) == (["a", "b"], ["ann"])


async def test_lazy_and_deferred_attributes_are_awaited(tx):
    attributes = (await tx.locked(Vehicle, ID)).awaitable_attrs
    assert (len(await attributes.wheels), await attributes.manual, await attributes.tons) == (2, "text", 3)


async def test_inheritance(tx):
    bus = tx.create(Bus(id=uuid7(), partition=0))
    await tx.lock(Truck, [ID, bus.id])
    assert (await tx.locked(Vehicle, bus.id), await tx.locked(Bus, ID)) == (bus, None)
    assert [*await tx.find(Bus, [ID, bus.id])] == [bus.id]
    assert [(row.seats, row.tons) for row in (await tx.find(Truck, [ID, bus.id])).values()] == [(2, 3)]


async def test_find_takes_composite_keys_and_a_column_named_key(tx):
    assert {key: row.key for key, row in (await tx.find(Wheel, [(ID, "a"), (ID, "z")])).items()} == {(ID, "a"): "a"}
    assert (await tx.find(Driver, [1]))[1].key == "ann"


@pytest.mark.parametrize("locked", [False, True])
async def test_special_attributes_are_written(tx, locked):
    truck = await (tx.locked(Truck, ID) if locked else tx.session.get(Truck, ID))
    before = truck.updated_at
    truck.places, truck.plate, truck.position, truck.extras["radio"], truck.tons = 5, "ab", Point(1, 2), True, 4
    query = select(Truck.belts, Truck.plate, Truck.position, Truck.extras, Truck.tons).where(Truck.is_large)
    assert (await tx.execute(query)).one() == (6, "AB", Point(1, 2), {"radio": True}, 4)
    assert truck.updated_at > before


async def test_a_write_only_collection_and_a_streamed_result(tx):
    truck = await tx.locked(Truck, ID)
    truck.towed.add(Bus(id=uuid7(), partition=0))
    kinds = await tx.session.stream_scalars(truck.towed.select().with_only_columns(Vehicle.kind))
    assert await kinds.all() == ["bus"]


async def test_a_delete_cascades(tx):
    await tx.session.delete(await tx.locked(Truck, ID))
    assert (await tx.locked(Truck, ID), await tx.find(Wheel, [(ID, "a")])) == (None, {})


async def test_bulk_statements(tx):
    [yard] = await tx.scalars(sa.insert(Yard).returning(Yard), [{"id": uuid7(), "partition": 0}])
    await tx.execute(sa.update(Yard), [{"id": yard.id, "version": 0, "name": "north"}])
    yard.plan = {}
    assert await tx.scalar(sa.delete(Yard).filter_by(name="north").returning(Yard.plan)) == {}


async def test_created_rows_are_inserted_in_the_sequence_of_their_foreign_keys(tx):
    yard = tx.create(Yard(id=uuid7(), partition=0))
    gate = tx.create(Gate(id=uuid7(), partition=0, yard_id=yard.id))
    assert await tx.scalar(select(Gate.yard_id)) == yard.id
    gate.yard_id = other = tx.create(Yard(id=uuid7(), partition=0)).id
    assert await tx.scalar(select(Gate.yard_id)) == other


async def test_a_savepoint_undoes_changes_in_place_however_many_rows_there_are(tx):
    yards = [tx.create(Yard(id=uuid7(), partition=1, plan={})) for _ in range(100)]
    for name in ("before", "inside"):
        savepoint = await tx.session.begin_nested()
        for yard in yards:
            yard.plan[name] = True
    await savepoint.rollback()
    await tx.prepare()
    assert (await tx.scalars(select(Yard.plan).filter_by(partition=1))).all() == [{"before": True}] * 100


@pytest.mark.parametrize("lock", [True, None])
async def test_json_that_is_changed_in_place_is_written(tx, lock):
    (await tx.session.get(Yard, ID, with_for_update=lock)).plan["lots"].append(1)
    assert await tx.scalar(select(Yard.plan)) == {"lots": [1]}
