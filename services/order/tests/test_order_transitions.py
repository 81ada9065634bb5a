"""Every (state, event) pair of the order's table, on a real database, with what it does to the stock."""

from datetime import UTC, datetime, timedelta
from itertools import product
from typing import get_args

import pytest
from prometheus_client import REGISTRY
from sqlalchemy import text

import order.events
from chassis.data import ParkError, Transaction
from chassis.messaging import Event, emit
from chassis.testing import deliver, emitted, events_of, uuid7
from order import metrics
from order.events import (
    CancelRequested,
    DeadlinePassed,
    NotificationFailed,
    NotificationSent,
    OrderCancelled,
    PaymentActionRequired,
    PaymentCaptured,
    PaymentChargedBack,
    PaymentDeclined,
    PaymentRefunded,
    PaymentVoided,
)
from order.handlers import consumer
from order.models import TRANSITIONS, Order, Status
from order.stock import Stock

QUANTITY = 3
CONFIRMED, CANCELLED = "order.confirmed.v1", "order.cancelled.v1"
PARK = "park"
ACTION = {"url": "https://bank.example/1", "client_secret": None}
PAIRS = [*product((None, *get_args(Status)), events_of(order.events))]

# state, event -> next state (or PARK), reason, emitted. What DESIGN's table says, written again by hand.
EXPECTED: dict[tuple[str | None, type], tuple[str | None, str | None, list[str]]] = {
    ("pending", PaymentCaptured): ("confirmed", None, [CONFIRMED]),
    ("pending", PaymentDeclined): ("cancelled", "payment_declined", [CANCELLED]),
    ("pending", PaymentVoided): (PARK, None, []),
    ("pending", PaymentRefunded): (PARK, None, []),
    ("pending", NotificationSent): ("pending", None, []),
    ("pending", NotificationFailed): ("pending", None, []),
    ("pending", DeadlinePassed): ("cancelled", "expired", [CANCELLED]),
    ("pending", CancelRequested): ("cancelled", "customer_request", [CANCELLED]),
    ("confirmed", PaymentCaptured): ("confirmed", None, []),
    ("confirmed", PaymentDeclined): (PARK, None, []),
    ("confirmed", PaymentVoided): (PARK, None, []),
    ("confirmed", PaymentRefunded): ("cancelled", "refunded", [CANCELLED]),
    ("confirmed", NotificationSent): ("confirmed", None, []),
    ("confirmed", NotificationFailed): ("confirmed", None, []),
    ("confirmed", DeadlinePassed): ("confirmed", None, []),
    ("confirmed", CancelRequested): ("cancelled", "customer_request", [CANCELLED]),
    ("cancelled", PaymentCaptured): ("cancelled", "before", []),
    ("cancelled", PaymentDeclined): ("cancelled", "before", []),
    ("cancelled", PaymentVoided): ("cancelled", "before", []),
    ("cancelled", PaymentRefunded): ("cancelled", "before", []),
    ("cancelled", NotificationSent): ("cancelled", "before", []),
    ("cancelled", NotificationFailed): ("cancelled", "before", []),
    ("cancelled", DeadlinePassed): ("cancelled", "before", []),
    ("cancelled", CancelRequested): ("cancelled", "before", []),
    (None, PaymentChargedBack): (PARK, None, []),
    ("pending", PaymentChargedBack): (PARK, None, []),
    ("confirmed", PaymentChargedBack): ("cancelled", "charged_back", [CANCELLED]),
    ("cancelled", PaymentChargedBack): ("cancelled", "before", []),
    ("pending", PaymentActionRequired): ("pending", None, []),
    ("confirmed", PaymentActionRequired): ("confirmed", None, []),
    ("cancelled", PaymentActionRequired): ("cancelled", "before", []),
    (None, PaymentActionRequired): (PARK, None, []),
    (None, PaymentCaptured): (PARK, None, []),
    (None, PaymentDeclined): (PARK, None, []),
    (None, PaymentVoided): (PARK, None, []),
    (None, PaymentRefunded): (PARK, None, []),
    (None, NotificationSent): (None, None, []),
    (None, NotificationFailed): (None, None, []),
    (None, DeadlinePassed): (PARK, None, []),
    (None, CancelRequested): (PARK, None, []),
}
STOCK = {"pending": (7, 3, 0), "confirmed": (7, 0, 3), "cancelled": (10, 0, 0), None: (10, 0, 0)}


async def given(transaction: Transaction, status: str | None) -> Order | None:
    """An order in this state, and the stock as it is then."""
    available, reserved, sold = STOCK[status]
    await transaction.execute(text("INSERT INTO products VALUES ('T', 'Ticket', 500, 'EUR', 1)"))
    transaction.session.add(Stock(sku="T", stocked=10, available=available, reserved=reserved, sold=sold))
    if status is None:
        await transaction.session.flush()
        return None
    now = datetime.now(UTC)
    row = Order(
        id=uuid7(),
        partition=2,
        customer="c",
        email="c@shop.example",
        status=status,
        reason="before" if status == "cancelled" else None,
        items=[{"sku": "T", "quantity": QUANTITY, "unit_price_cents": 500}],
        total_cents=1500,
        currency="EUR",
        created_at=now,
        expires_at=now + timedelta(seconds=1),
    )
    transaction.create(row)
    await transaction.session.flush()
    return row


async def when(transaction: Transaction, order: Order | None, event: type, **data: object) -> None:
    """Let it happen: messages are delivered, the rest is applied as the sweeper and the route do."""
    order_id = order.id if order else uuid7()
    if issubclass(event, Event):
        data = {"reason": "card_declined", **ACTION, "ttl_seconds": 600, **data}
        assert await deliver(transaction, consumer, event.model_validate({"subject": order_id, **data})) == ["ok"]
        return
    row = await transaction.locked_or_draft(Order, order_id)
    if row.apply(event(), transaction):
        emit(transaction, row, OrderCancelled.of(row))
    await transaction.prepare()


@pytest.mark.parametrize(("state", "event"), PAIRS, ids=str)
async def test_each_pair_does_what_the_table_says(transaction: Transaction, state: str | None, event: type) -> None:
    status, reason, types = EXPECTED[state, event]
    row = await given(transaction, state)
    if status == PARK:
        with pytest.raises(ParkError):
            await when(transaction, row, event)
        return
    await when(transaction, row, event)
    assert (row.status if row else None) == status
    assert (row.reason if row else None) == reason
    assert [emission.type for emission in emitted(transaction)] == types
    stock = (await transaction.execute(text("SELECT available, reserved, sold FROM stock"))).one()
    assert tuple(stock) == STOCK[status]


@pytest.mark.parametrize("reason", ["provider_unavailable", "expired"])
async def test_declined_payment_sets_the_cancellation_reason(transaction: Transaction, reason: str) -> None:
    row = await given(transaction, "pending")
    assert row is not None
    await when(transaction, row, PaymentDeclined, reason=reason)
    assert (row.status, row.reason) == ("cancelled", reason)


async def test_a_payment_that_was_never_confirmed_is_no_declined_card(transaction: Transaction) -> None:
    row = await given(transaction, "pending")
    await when(transaction, row, PaymentDeclined, reason="not_confirmed")
    assert row.reason == "expired"


@pytest.mark.parametrize(("state", "was_paid"), [("pending", False), ("confirmed", True)])
async def test_a_cancellation_says_whether_the_order_was_paid(transaction, state, was_paid):
    await when(transaction, await given(transaction, state), CancelRequested)
    assert [emission.event.was_paid for emission in emitted(transaction)] == [was_paid]


@pytest.mark.parametrize(("ttl_seconds", "extended"), [(600, True), (-600, False)])
async def test_3d_secure_extends_the_expiry_and_never_shortens_it(transaction, ttl_seconds, extended):
    row = await given(transaction, "pending")
    before = row.expires_at
    await when(transaction, row, PaymentActionRequired, ttl_seconds=ttl_seconds)
    assert row.action == ACTION
    assert row.expires_at == (row.action_required_at + timedelta(seconds=600) if extended else before)


@pytest.mark.parametrize("with_action", [True, False])
async def test_outcome_after_3d_secure_clears_the_action_and_records_no_latency(transaction, with_action):
    def counts():
        names = ("sagas_completed_total", "saga_duration_seconds_count")
        return [REGISTRY.get_sample_value(name, {"outcome": "confirmed"}) for name in names]

    row, (completed, timed) = await given(transaction, "pending"), counts()
    if with_action:
        await when(transaction, row, PaymentActionRequired)
    await when(transaction, row, PaymentCaptured)
    metrics.count(transaction)

    assert await transaction.scalar(text("SELECT action IS NULL FROM orders"))
    assert counts() == [completed + 1, timed + (not with_action)]


def test_the_table_is_total() -> None:
    assert set(TRANSITIONS) == set(PAIRS)
