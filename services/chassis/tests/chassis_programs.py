"""Random handlers in everyday SQLAlchemy, and what they do on a plain session. It imports nothing of the chassis.

A handler works on the rows of one *lane*, through an object with `session`, `locked`, `find`, `create` and `emit`.
"""

import enum
from contextlib import asynccontextmanager, suppress
from contextvars import ContextVar
from copy import deepcopy
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta, timezone
from decimal import Decimal
from functools import cached_property
from random import Random
from types import SimpleNamespace
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import JSONB, insert
from sqlalchemy.exc import IntegrityError
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column, relationship, selectinload, validates
from sqlalchemy.orm.attributes import flag_modified

LANES = 6
TENANT = ContextVar("tenant", default="")
Size = enum.Enum("Size", "small large")
NOON = datetime(2030, 1, 2, 12, 0, 0, 5)  # noqa: DTZ001  naive on purpose
VALUES = {
    "word": ["", "a\"'\\", "größe"],
    "flag": [True, False],
    "big": [2**40, -1],
    "price": [Decimal("1.005"), Decimal("2E+1"), 3, 0.1],
    "weight": [0.1, 1e300, 2, float("inf")],
    "day": [NOON.date(), date.max],
    "hour": [time(1, 2, 3, 4)],
    "at": [NOON, NOON.replace(tzinfo=UTC), NOON.replace(tzinfo=timezone(timedelta(hours=2)))],
    "local": [NOON],
    "size": [Size.small, "large"],
    "other": [UUID(int=5), str(UUID(int=6))],
    "data": [{"b": [1], "a": (2.0, None)}, {1: "x"}, {}],
    "document": [{"b": 1, "a": 2}, "text", [1]],
}
MORE_VALUES = {"blob": [b"\0\xff"], "span": [timedelta(days=1, seconds=2)], "tags": [["a"], []], "renamed": [1, 2]}


class Columns:
    n: Mapped[int] = mapped_column(sa.CheckConstraint("n >= 0"), default=10)
    word: Mapped[str | None] = mapped_column(default="none")
    flag: Mapped[bool | None]
    big: Mapped[int | None] = mapped_column(sa.BigInteger)
    price: Mapped[Decimal | None] = mapped_column(sa.Numeric(10, 2))
    weight: Mapped[float | None]
    day: Mapped[date | None]
    hour: Mapped[time | None]
    at: Mapped[datetime | None] = mapped_column(sa.DateTime(timezone=True))
    local: Mapped[datetime | None] = mapped_column(sa.DateTime)
    size: Mapped[Size | None]
    other: Mapped[UUID | None]
    data: Mapped[dict | None] = mapped_column(JSONB)
    document: Mapped[dict | None] = mapped_column(sa.JSON(none_as_null=True))

    @validates("word")
    def _mark(self, _, value):
        return value and f"{value}!"

    @cached_property
    def first_n(self):
        return self.n


def declare(base, aggregate):
    """`Flat` has only columns. `Rich` has what needs a session. `Plan` has constraints between rows."""

    class Flat(Columns, aggregate):
        __tablename__ = "flats"

    class Child(base):
        __tablename__ = "children"
        parent_id: Mapped[UUID] = mapped_column(sa.ForeignKey("riches.id", ondelete="CASCADE"), primary_key=True)
        number: Mapped[int] = mapped_column(primary_key=True)

    class Rich(Columns, aggregate):
        __tablename__ = "riches"
        blob: Mapped[bytes | None]
        span: Mapped[timedelta | None]
        tags: Mapped[list[str] | None] = mapped_column(sa.ARRAY(sa.Text), default=list)
        renamed: Mapped[int | None] = mapped_column("in_table")
        updated: Mapped[int] = mapped_column(server_default="0", onupdate=sa.text("1"))
        children = relationship(Child, cascade="all, delete-orphan", order_by=Child.number)

    class Plan(aggregate):
        __tablename__ = "plans"
        __table_args__ = (sa.Index("one_active", "partition", unique=True, postgresql_where=sa.text("active")),)
        active: Mapped[bool]
        flat_id: Mapped[UUID | None] = mapped_column(sa.ForeignKey("flats.id", ondelete="SET NULL"))
        updated_at: Mapped[datetime | None] = mapped_column(sa.DateTime, onupdate=lambda: NOON)

    return SimpleNamespace(Plan=Plan, Flat=Flat, Rich=Rich, Child=Child)


class PlainBase(DeclarativeBase):
    pass


class PlainAggregate(PlainBase):
    __abstract__ = True
    id: Mapped[UUID] = mapped_column(primary_key=True)
    partition: Mapped[int]
    version: Mapped[int] = mapped_column(default=0)


class Reference:
    """The meaning of the chassis' operations, on a default session."""

    models = declare(PlainBase, PlainAggregate)
    changed_in_place = staticmethod(flag_modified)

    def __init__(self, session):
        self.session, self.create, self.events = session, session.add, []

    async def locked(self, model, id_):
        query = sa.select(model).where(model.id == id_).with_for_update()
        return await self.session.scalar(query.execution_options(populate_existing=True))

    async def find(self, model, ids):
        return {row.id: row for row in await self.session.execute(sa.select(model.__table__).where(model.id.in_(ids)))}

    def emit(self, row, word):
        row.version = (row.version or 0) + 1
        self.events.append((row.id, row.version, word))

    @asynccontextmanager
    async def savepoint(self):
        before = len(self.events)
        try:
            async with self.session.begin_nested():
                yield
        except Exception:
            del self.events[before:]
            raise


class RejectedError(Exception):
    pass


def id_of(lane, number):
    return UUID(int=100 * lane + number + 1)


@dataclass(frozen=True)
class Program:
    seed: int
    lane: int

    @property
    def subject(self):
        return id_of(self.lane, self.seed % 3)

    async def run(self, api):
        """Returns its steps, with all that it has read."""
        handler = Handler(self, api)
        await handler.leave_state()
        await handler.steps(handler.random.randint(1, 4))
        await handler.end()
        return handler.log


class Handler:
    OURS = ("read", "read", "find", "assign", "assign", "debit", "express", "emit", "create", "create", "mutate")
    SQL = ("delete", "merge", "refresh", "bulk", "raw", "upsert", "total", "limit", "children", "savepoint", "select")
    OURS += ("replace", "replace")

    def __init__(self, program, api):
        self.api, self.lane, self.random = api, program.lane, Random(program.seed)  # noqa: S311
        self.ordinary = self.random.random() < 0.5  # else it takes only `Changes`
        self.log, self.kept = [], []  # the identity map must not depend on the garbage collector

    async def steps(self, count):
        for _ in range(count):
            name = self.random.choice(self.OURS + self.SQL if self.ordinary else self.OURS)
            self.model = self.api.models.Flat if self.random.random() < 0.8 else self.api.models.Rich
            self.id = id_of(self.lane, self.random.randrange(3))
            self.log.append((name, self.model.__name__, self.id.int))
            await getattr(self, name)()

    async def leave_state(self):
        """Note what earlier handlers have left, and leave more."""
        self.log.append(TENANT.get())
        TENANT.set(tenant := str(self.random.randrange(1000)))
        if self.ordinary and self.random.random() < 0.6:
            session = self.api.session
            connection = await session.connection()
            setting = await session.scalar(sa.text("SELECT current_setting('app.tenant', true)"))
            self.log.append(
                (setting or "", connection.sync_connection.get_execution_options().get("tenant"), {**session.info})
            )
            await session.execute(
                sa.text(f"/* a comment */ SET {self.random.choice(['LOCAL', ''])} app.tenant = '{tenant}'")
            )
            await connection.execution_options(tenant=tenant)
            session.info["tenant"] = tenant

            def reject_others(*_):
                if TENANT.get() != tenant:
                    raise RejectedError

            sa.event.listen(session.sync_session, "before_flush", reject_others)
            sa.event.listen(session.sync_session, "before_commit", reject_others)
            sa.event.listen(connection.sync_connection, "before_cursor_execute", reject_others)

    async def end(self):
        chance = self.random.random()
        if chance < 0.05:
            raise RejectedError
        if chance < 0.1 and (row := await self.row()):
            row.n = -1  # the constraint rejects it, even if the next handler would repair it
        elif chance < 0.14 and not any(sa.inspect(row).identity == (self.id,) for row in self.kept if row):
            self.api.create(self.new())  # a duplicate, if it exists

    async def row(self):
        how = self.random.randrange(3) if self.ordinary else 0
        if how == 0:
            row = await self.api.locked(self.model, self.id)
        else:
            await self.api.session.flush()
            row = await self.api.session.get(self.model, self.id, with_for_update=how == 2 or None)
            if row and "n" not in vars(row):  # it was assigned an expression
                await self.api.session.refresh(row, ["n"])
        self.kept.append(row)
        return row

    def choices(self):
        return VALUES | MORE_VALUES if self.model is self.api.models.Rich else VALUES

    def values(self):
        names = self.random.sample(sorted(self.choices()), 3)
        return {name: deepcopy(self.random.choice([None, *self.choices()[name]])) for name in names}

    def new(self):
        self.kept.append(self.model(id=self.id, partition=self.lane, **self.values()))
        return self.kept[-1]

    def note(self, row):
        self.log.append(row and {name: repr(getattr(row, name)) for name in ("n", "version", *VALUES)})

    async def read(self):
        self.note(row := await self.row())
        self.log.append(row and row.first_n)

    async def find(self):
        self.note((await self.api.find(self.model, [self.id])).get(self.id))

    async def assign(self):
        if row := await self.row():
            for name, value in self.values().items():
                setattr(row, name, value)

    async def debit(self):
        if row := await self.row():
            row.n += -4 if row.n >= 4 else 7

    async def express(self):
        if row := await self.row():
            row.n = self.model.n + 3

    async def emit(self):
        if row := await self.row():
            self.api.emit(row, str(row.n))

    async def create(self):
        if not await self.row():
            add = self.api.session.add if self.ordinary and self.random.random() < 0.5 else self.api.create
            add(row := self.new())
            self.api.emit(row, "created")

    async def mutate(self):
        self.kept.append(row := await self.api.locked(self.model, self.id))
        if row and row.data is not None:
            row.data.setdefault("b", []).append(self.random.randrange(9))
            self.api.changed_in_place(row, "data")

    async def replace(self):
        """End the lane's active plan, and create or revive its successor."""
        models = self.api.models
        flat = await self.api.locked(models.Flat, self.id)
        plans = {id_: await self.api.locked(models.Plan, id_) for id_ in (id_of(self.lane, n) for n in range(3))}
        self.kept += [flat, *plans.values()]
        self.log.append([plan and (plan.active, plan.flat_id, plan.updated_at) for plan in plans.values()])
        for plan in plans.values():
            if plan and plan.active and self.random.random() < 0.9:
                plan.active = False
        if successor := plans[self.id]:
            successor.active = True
        else:
            flat_id = UUID(int=0) if self.random.random() < 0.1 else flat and flat.id
            self.api.create(models.Plan(id=self.id, partition=self.lane, active=True, flat_id=flat_id))

    async def delete(self):
        if row := await self.row():
            self.api.emit(row, "deleted")
            await self.api.session.delete(row)
            await self.api.session.flush()

    async def merge(self):
        self.kept.append(await self.api.session.merge(self.new()))

    async def refresh(self):
        if row := await self.row():
            await self.api.session.flush()
            await self.api.session.refresh(row)
            self.note(row)

    async def bulk(self):
        update = sa.update(self.model).where(self.model.partition == self.lane).values(n=self.model.n + 1)
        self.log.append((await self.api.session.execute(update)).rowcount)

    async def raw(self):
        update = sa.text(f"UPDATE {self.model.__tablename__} SET n = n + 2 WHERE id = :id RETURNING n")  # noqa: S608
        self.log.append(await self.api.session.scalar(update, {"id": self.id}))

    async def upsert(self):
        first = insert(self.model).values(id=self.id, partition=self.lane)
        await self.api.session.execute(first.on_conflict_do_update(index_elements=["id"], set_={"flag": True}))

    async def total(self):
        query = sa.select(sa.func.count(), sa.func.sum(self.model.n), sa.func.sum(self.model.price))
        self.log.append(totals := tuple((await self.api.session.execute(query.filter_by(partition=self.lane))).one()))
        return totals

    async def limit(self):
        if (await self.total())[0] < 3:
            await self.create()

    async def select(self):
        query = sa.select(self.model).filter_by(partition=self.lane).order_by(self.model.id)
        for row in await self.api.session.scalars(query):
            self.kept.append(row)
            self.note(row)

    async def children(self):
        rich = self.api.models.Rich
        query = sa.select(rich).filter_by(id=self.id).options(selectinload(rich.children))
        if row := await self.api.session.scalar(query):
            self.kept.append(row)
            self.log.append(numbers := [child.number for child in row.children])
            row.children.append(self.api.models.Child(number=max(numbers, default=0) + 1))
            del row.children[:-2]

    async def savepoint(self):
        with suppress(RejectedError, IntegrityError):
            async with self.api.savepoint():
                await self.steps(2)
                if self.random.random() < 0.4:
                    raise RejectedError
                if self.random.random() < 0.4 and (row := await self.row()):
                    row.n = -1
        if not self.api.session.is_active:  # the flush before the savepoint has failed
            raise RejectedError
