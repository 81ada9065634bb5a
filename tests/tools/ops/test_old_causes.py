"""The tools find a new event whose id is old, because an id has the time of the chain's first cause."""

from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from uuid import UUID, uuid4

import asyncpg
import pytest

from quicksand.clients.database import Joined, first_id, kept_since
from quicksand.control_room.lanes import LanePoller
from quicksand.control_room.subjects import Subjects
from quicksand.ops.doctor import progress, unfinished
from quicksand.ops.upgrade import broker_losses
from quicksand.verify import messages, sagas
from quicksand.verify.deliveries import Deliveries
from quicksand.verify.snapshot import Snapshot
from shop import doctor
from shop.invariants import sold

SERVICES = ("order", "payment", "notification")
SUBJECT, CAPTURED = uuid4(), "payment.captured.v1"
SUBSCRIBERS = {"payment": {CAPTURED: {"order"}}, "order": {}, "notification": {}}
EVENT = """
    INSERT INTO outbox (id, shard, type, subject, sequence, data, correlation_id, created_at, published_at)
    VALUES ($1, 0, $2, $3, 1, '{}', $3, $4, $4)
"""
# Events of five hours ago, ten a second.
HISTORY = """
    INSERT INTO outbox (id, shard, type, subject, sequence, data, correlation_id, created_at, published_at)
    SELECT id, 0, 'x', id, 2, '{}', id, at, at
    FROM (SELECT rpad(lpad(to_hex(ms), 12, '0'), 32, '7')::uuid AS id, to_timestamp(ms / 1000.0) AS at
          FROM generate_series(1, $1) AS n,
               CAST(extract(epoch FROM now()) * 1000 - 18e6 + 100 * n AS bigint) AS ms) AS row
"""


def ago(**time: float) -> datetime:
    return datetime.now(UTC) - timedelta(**time)


@pytest.fixture
async def node(database_of, database_address) -> AsyncIterator[dict]:
    node = {}
    for service in SERVICES:
        await (await database_of(service)).close()
        node[service] = await asyncpg.connect(database_address, database=f"test_{service}")
    yield node
    for connection in node.values():
        await connection.close()


async def publish(outbox, type_: str = CAPTURED, *, cause_days: float, days: float = 0) -> UUID:
    id_ = UUID(int=first_id(ago(days=cause_days)).int | 7 << 76 | uuid4().int >> 66)
    await outbox.execute(EVENT, id_, type_, SUBJECT, ago(days=days))
    return id_


async def receive(inbox, id_: UUID) -> None:
    await inbox.execute("INSERT INTO inbox VALUES ($1, DEFAULT, 'payment', $2, $3, 1)", id_, CAPTURED, SUBJECT)


async def test_a_live_run_finds_the_saga_and_reads_no_history(node):
    await node["payment"].execute(HISTORY, 5000)
    await publish(node["payment"], cause_days=2)
    assert await sagas.in_window(node, ago(minutes=10), ago()) == {SUBJECT}
    assert not await sagas.in_window(node, ago(minutes=60), ago(minutes=30))
    await node["payment"].execute("SET enable_seqscan = off")
    plan = await node["payment"].fetch(f"EXPLAIN ANALYZE {sagas.CREATED}", *sagas.created_in(ago(minutes=5), ago()))
    assert not [line for [line] in plan if "Seq Scan" in line or "Rows Removed" in line]


async def test_the_delivery_is_checked_if_the_cause_precedes_retention_and_subscriber(node):
    id_ = await publish(node["payment"], cause_days=8)
    since, joined = await kept_since(node), Joined(dict.fromkeys(node, first_id(ago(days=1))))

    async def check() -> tuple[list[str], list[str]]:
        [saga] = (await sagas.Reader(node, since, joined, (), SUBSCRIBERS).read([SUBJECT])).values()
        deliveries = Deliveries(SUBSCRIBERS, {name: set() for name in node}, joined)
        snapshot = Snapshot(node, None, None, None, frozenset(), None, ago(), since, {}, {}, deliveries)
        assert [events async for events in snapshot.slices()]
        return [wait.what for wait in saga.waits], [*deliveries.result.findings]

    assert await check() == ([f"has not handled {CAPTURED}"], [f"order never received {CAPTURED}"])
    await receive(node["order"], id_)
    assert await check() == ([], [])


def test_the_order_of_ids_proves_nothing_about_events_that_have_left_the_outbox():
    handled = {"before_id": UUID(int=2), "id": UUID(int=1)}
    assert messages._was_emitted_so(handled, {}, kept_since=UUID(int=3))
    assert not messages._was_emitted_so(handled, {}, kept_since=UUID(int=0))


async def test_doctor_finds_the_missing_delivery(node):
    id_ = await publish(node["payment"], cause_days=2)
    assert await unfinished.subjects(node) == {SUBJECT}
    await receive(node["order"], id_)
    assert not await unfinished.subjects(node)


async def test_an_event_from_before_its_subscription_is_not_missing(node):
    await publish(node["payment"], cause_days=2)
    await node["order"].execute("INSERT INTO chassis_subscriptions VALUES ($1, now() + INTERVAL '1 s')", CAPTURED)
    assert not await unfinished.subjects(node)


async def test_doctor_finds_failures_behind_many_newer_ids(node):
    sql = node["notification"]
    await sql.execute(HISTORY, 50_001)
    await publish(sql, "mail.repeat_rejected.v1", cause_days=2)
    for _ in range(6):
        id_ = await publish(sql, "notification.failed.v1", cause_days=2)
    await sql.execute(f"""
        INSERT INTO effects (id, kind, subject, aggregate_id, payload, partition, correlation_id, done_at, outcome)
        SELECT id, 'x', subject, id, '{{}}', 0, id, created_at, CASE id WHEN '{id_}' THEN 'given up' ELSE 'done' END
        FROM outbox
    """)  # noqa: S608  our own id
    assert (await sql.fetchrow(progress.REJECTED_REPEAT))["subject"] == SUBJECT
    assert [(row["effects"], row["latest"]) for row in await sql.fetch(progress.GIVEN_UP)] == [(1, SUBJECT)]
    assert not await sql.fetch(progress.EFFECTS, 20)
    assert (await sql.fetchval(doctor.FAILED_EMAILS)).startswith("6 of the last 10")


async def test_the_control_room_shows_and_counts_the_event(node):
    await node["payment"].execute(HISTORY, 2000)
    await publish(node["payment"], cause_days=2, days=5 / 86400)
    databases = SimpleNamespace(ask=lambda service, *query: node[service].fetch(*query))
    lanes, _ = await LanePoller(databases).look()
    assert lanes["payment>order"].rate > 0
    assert (await Subjects(databases).count())["events"] == 1


async def test_the_units_of_an_old_order_count_when_it_is_confirmed(node):
    await node["order"].execute(
        """INSERT INTO orders (id, partition, version, customer, email, items, total_cents, currency, created_at,
                               expires_at, status)
           VALUES ($1, 0, 1, '', '', '[{"sku": "a", "quantity": 2}]', 1, 'EUR', now(), now(), 'confirmed')""",
        SUBJECT,
    )
    await publish(node["order"], "order.confirmed.v1", cause_days=1)
    assert await sold._changes(node["order"], int(ago(minutes=10).timestamp()), ago(), 0) == {"a": 2}


async def test_a_broker_upgrade_asks_for_the_last_old_event_of_a_queue(node):
    await publish(node["payment"], cause_days=30, days=30)
    last = await publish(node["payment"], cause_days=31, days=29)
    assert [row[0] for row in await node["payment"].fetch(broker_losses.FAR_ENDS.format(CAPTURED))] == [str(last)]
