"""Which rows are written set-wise, in production and in unit tests."""

from datetime import UTC, datetime
from uuid import UUID

import pytest
from chassis_kit import Noted, contract_of, envelope, round_trips
from chassis_requests import post
from fastapi import APIRouter
from sqlalchemy import JSON, Index, func, select, text
from sqlalchemy.orm import Mapped, mapped_column
from structlog.testing import capture_logs

from chassis.data import Aggregate
from chassis.data.ids import uuid7
from chassis.data.orm.plain import is_plain
from chassis.http import CurrentChanges, ServiceRoute, idempotent
from chassis.messaging import Consumer
from chassis.messaging.consuming.processing import Processor
from chassis.testing import call, deliver
from chassis.testing.transactions import without_commits

ID = UUID(int=1)


class Lease(Aggregate):
    __tablename__ = "set_wise_leases"
    __table_args__ = (Index("one_lease", "partition", unique=True, postgresql_where=text("active")),)
    active: Mapped[bool] = mapped_column(default=False)
    word: Mapped[str] = mapped_column(default="")
    terms: Mapped[dict | None] = mapped_column(JSON)
    created_at: Mapped[datetime] = mapped_column(server_default=func.now())
    updated_at: Mapped[datetime] = mapped_column(default=func.now(), onupdate=func.now())
    touched_at: Mapped[datetime] = mapped_column(default=datetime.now, onupdate=lambda: datetime.now(UTC))


consumer = Consumer(contract_of("alone"), Lease)


@consumer.on(Noted)
async def rename(event, changes):
    (await changes.locked(Lease, event.subject)).word = event.word


def lease(**values):
    return Lease(**{"id": uuid7(), "partition": 0} | values)


@pytest.fixture(autouse=True)
async def set_wise_leases(lone, lone_sql):
    async with lone.engines["primary"].begin() as connection:
        await connection.run_sync(Lease.__table__.create)
    yield
    await lone_sql.execute("DROP TABLE set_wise_leases")


async def test_timestamps_are_written_set_wise_and_only_for_changed_rows(lone, lone_sql):
    async with lone.transaction("test") as transaction:
        rows = [transaction.create(lease()) for _ in range(3)]
    with round_trips() as statements:
        await Processor(consumer, lone).process(
            [*map(envelope, (row.id for row in rows), ("a", "", "c"), strict=False)]
        )
    assert len(statements) == 3
    compare = "SELECT created_at = $2, updated_at > $3, touched_at > $4 FROM set_wise_leases WHERE id = $1"
    found = [await lone_sql.fetchrow(compare, row.id, row.created_at, row.updated_at, row.touched_at) for row in rows]
    assert found == [(True, True, True), (True, False, False), (True, True, True)]


async def test_any_read_fills_in_timestamps_as_an_autoflush_does_and_given_ones_stay(lone):
    given = datetime(2001, 2, 3, tzinfo=UTC)
    async with lone.transaction("test") as transaction:
        row = transaction.create(lease(created_at=given))
        await transaction.find(Lease, [ID])
        assert row.created_at == given < row.updated_at
        row.updated_at = row.touched_at = given
    assert await lone.fetch(select(Lease.updated_at, Lease.touched_at)) == [(given, given)]


async def test_a_change_in_place_is_an_update(lone):
    async with lone.transaction("test") as transaction:
        before = transaction.create(lease(id=ID, terms={}))
    async with lone.transaction("test") as transaction:
        (after := await transaction.locked(Lease, ID)).terms["months"] = 1
    assert after.touched_at > before.touched_at


async def test_a_row_is_replaced_under_a_partial_unique_index(lone, lone_sql):
    async with lone.transaction("test") as transaction:
        transaction.create(lease(id=ID, active=True))

    @idempotent
    async def replace(changes: CurrentChanges) -> None:
        (await changes.locked(Lease, ID)).active = False
        changes.create(lease(active=True))

    assert await post(lone, replace, "key") == [200]
    assert await lone_sql.fetchval("SELECT array_agg(active ORDER BY id) FROM set_wise_leases") == [False, True]


def test_a_model_that_needs_the_session_is_logged_once_with_the_reason():
    class Scan(Aggregate):
        __tablename__ = "set_wise_scans"
        content: Mapped[bytes]

    with capture_logs() as lines:
        assert [is_plain(Scan), is_plain(Scan)] == [False, False]
    assert [(line["model"], line["reason"]) for line in lines] == [("Scan", "content has the type LargeBinary()")]


async def test_unit_tests_write_set_wise_after_a_factory_has_committed_and_leave_nothing(lone, lone_sql):
    router = APIRouter(route_class=ServiceRoute)

    @router.post("/")
    @idempotent
    async def create(changes: CurrentChanges) -> None:
        changes.create(lease())

    async with without_commits(lone) as database, database.transaction("test") as transaction:
        transaction.session.add(row := lease())
        await transaction.session.commit()
        with round_trips() as statements:
            assert (await call(transaction, router, "POST", "/", caller="ann")).status == 200
            await deliver(transaction, consumer, Noted(subject=row.id, word="new"))
        assert sum("json_populate_record" in each for each in statements) == 2
        row.word += "er"
        assert sorted(await transaction.scalars(select(Lease.word))) == ["", "newer"]
    assert await lone_sql.fetchval("SELECT count(*) FROM set_wise_leases") == 0
