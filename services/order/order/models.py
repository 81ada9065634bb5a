"""The models of products and orders, and the order's transition table."""

from collections.abc import Iterable, Mapping, Set
from datetime import datetime, timedelta
from typing import Any, Literal, get_args
from uuid import UUID

from sqlalchemy import BigInteger, Row, text
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.orm import Mapped, mapped_column

from chassis.data import Base, Changes, StateMachine, Verdict, table
from chassis.personal import personal
from chassis.values import amount
from order import quota, stock
from order.errors import OrderRejectedError, PriceChangedError, WithdrawnError
from order.events import (
    CancelRequested,
    DeadlinePassed,
    NotificationFailed,
    NotificationSent,
    PaymentActionRequired,
    PaymentCaptured,
    PaymentChargedBack,
    PaymentDeclined,
    PaymentRefunded,
    PaymentVoided,
)
from order.stock import Item

Status = Literal["pending", "confirmed", "cancelled"]

MAX_TOTAL_CENTS = 10**11  # a card payment of more is not expected to succeed

IGNORE = Verdict.IGNORE
IGNORED = dict.fromkeys((None, *get_args(Status)), IGNORE)

# For each event: the order's status before and after it. `IGNORE` is for an event that needs no action, usually because
# it is late. In any other status the event is impossible, and is dead-lettered. `None` means that there is no order.
TRANSITIONS = table(
    Status,
    {
        PaymentActionRequired: {"pending": "pending", "confirmed": IGNORE, "cancelled": IGNORE},
        PaymentCaptured: {"pending": "confirmed", "confirmed": IGNORE, "cancelled": IGNORE},
        PaymentDeclined: {"pending": "cancelled", "cancelled": IGNORE},
        PaymentVoided: {"cancelled": IGNORE},
        PaymentRefunded: {"confirmed": "cancelled", "cancelled": IGNORE},
        PaymentChargedBack: {"confirmed": "cancelled", "cancelled": IGNORE},
        DeadlinePassed: {"pending": "cancelled", "confirmed": IGNORE, "cancelled": IGNORE},
        CancelRequested: {"pending": "cancelled", "confirmed": "cancelled", "cancelled": IGNORE},
        NotificationSent: IGNORED,
        NotificationFailed: IGNORED,
    },
)
# Maps an order's status to the column of `Stock` in which the order's units are counted.
BUCKETS: dict[str, stock.Bucket] = {"pending": "reserved", "confirmed": "sold", "cancelled": "available"}
# Maps the payment's reasons that are no decline of the card to the order's.
DECLINES = {"provider_unavailable": "provider_unavailable", "rejected": "payment_rejected"}
DECLINES |= dict.fromkeys(("expired", "not_confirmed"), "expired")


class Product(Base):
    """A product on sale. A new order copies the product's price. A product can be withdrawn, but is never deleted."""

    __tablename__ = "products"

    sku: Mapped[str] = mapped_column(primary_key=True)
    name: Mapped[str]
    price_cents: Mapped[int]
    currency: Mapped[str]
    version: Mapped[int] = mapped_column(default=1)
    withdrawn: Mapped[bool] = mapped_column(default=False)


class Order(StateMachine):
    """A customer's order, which is pending until it is paid, cancelled or expired.

    `action` is set while the customer must confirm the payment at the bank (3-D Secure).
    """

    __tablename__ = "orders"
    transitions = TRANSITIONS

    customer: Mapped[str]
    email: Mapped[str] = mapped_column(info=personal())
    reason: Mapped[str | None]
    items: Mapped[list[Item]] = mapped_column(JSONB)
    total_cents: Mapped[int] = mapped_column(BigInteger)
    currency: Mapped[str]
    created_at: Mapped[datetime]
    expires_at: Mapped[datetime]
    action: Mapped[dict[str, str | None] | None] = mapped_column(JSONB(none_as_null=True))
    action_required_at: Mapped[datetime | None]
    cancelled_by: Mapped[str | None]  # the member of staff who cancelled the order, if any
    was_paid = None  # not stored: `apply` sets it for `OrderCancelled`

    @property
    def partition_key(self) -> str:
        return self.customer

    @classmethod
    async def place(
        cls,
        changes: Changes,
        id_: UUID,
        quantities: dict[str, int],
        *,
        customer: str,
        email: str,
        ttl_seconds: float,
        expected: tuple[int, str] | None = None,
        max_unpaid_units: int = 0,
    ) -> Order:
        """Create an order at the current prices, and reserve its stock.

        `expected` is the total and currency that the customer has agreed to. `max_unpaid_units` is the customer's
        quota, or 0 for none. Raises `OrderRejectedError`. Stock and quota are checked later, so the commit may raise it
        too.
        """
        products = await changes.find(Product, quantities)
        _require_on_sale(quantities.keys(), products)
        currency = _common_currency(products.values())
        items = [
            Item(sku=sku, quantity=quantities[sku], unit_price_cents=product.price_cents)
            for sku, product in products.items()
        ]
        total_cents = sum(item["quantity"] * item["unit_price_cents"] for item in items)
        if total_cents > MAX_TOTAL_CENTS:
            limit = amount(MAX_TOTAL_CENTS, currency)
            detail = f"items: together they cost more than {limit}; order less at once"
            raise OrderRejectedError("too_expensive", detail)
        if expected is not None and expected != (total_cents, currency):
            raise PriceChangedError(total_cents, currency)
        order = cls(
            id=id_,
            customer=customer,
            email=email,
            status="pending",
            items=items,
            total_cents=total_cents,
            currency=currency,
            created_at=changes.now,
            expires_at=changes.now + timedelta(seconds=ttl_seconds),
        )
        if max_unpaid_units:
            claim = quota.Claim(id_, customer, units=sum(quantities.values()), limit=max_unpaid_units)
            changes.state(quota.Claims).append(claim)
        stock.reserve(changes, items)
        return changes.create(order)

    def apply(self, event: object, changes: Changes) -> bool:
        """Make the transition, and move the order's stock accordingly."""
        before = self.status
        if not super().apply(event, changes):
            return False
        if isinstance(event, PaymentActionRequired):
            self._wait_for_customer(event, changes.now)
            return True
        stock.move(changes, self.items, BUCKETS[before], BUCKETS[self.status])
        self.reason, self.was_paid = _cancellation_reason(event), before == "confirmed"
        if isinstance(event, CancelRequested):
            self.cancelled_by = event.staff
        if self.action is not None:
            self.action = None
            changes.state(EndedAfterAction).add(self.id)
        return True

    def _wait_for_customer(self, event: PaymentActionRequired, now: datetime) -> None:
        self.action = {"url": event.url, "client_secret": event.client_secret}
        self.action_required_at = now
        self.expires_at = max(self.expires_at, now + timedelta(seconds=event.ttl_seconds))


def _require_on_sale(skus: Set[str], products: Mapping[str, Row[Any]]) -> None:
    if unknown := sorted(skus - products.keys()):
        raise OrderRejectedError("unknown_product", f"items: no such product: {', '.join(unknown)}", products=unknown)
    if withdrawn := sorted(sku for sku, product in products.items() if product.withdrawn):
        raise WithdrawnError(withdrawn)


def _common_currency(products: Iterable[Row[Any]]) -> str:
    currencies: list[str] = sorted({product.currency for product in products})
    if len(currencies) > 1:
        detail = f"items: one order cannot mix currencies ({', '.join(currencies)})"
        raise OrderRejectedError("mixed_currencies", detail)
    return currencies[0]


def _cancellation_reason(event: object) -> str | None:
    """Return the cancellation reason for this event, or `None` if it does not cancel."""
    match event:
        case PaymentDeclined(reason=reason):
            return DECLINES.get(reason, "payment_declined")
        case PaymentRefunded():
            return "refunded"
        case PaymentChargedBack():
            return "charged_back"
        case DeadlinePassed():
            return "expired"
        case CancelRequested(staff):
            return "customer_request" if staff is None else "staff_request"
    return None


class EndedAfterAction(set[UUID]):
    """The orders that a transaction has ended after a wait for 3-D Secure. The saga latency metric omits them."""


# Counts the pending orders of each queue partition. Both queries omit orders that wait for their customer (`action`).
PENDING = text("SELECT partition, count(*) FROM orders WHERE status = 'pending' AND action IS NULL GROUP BY partition")
# For load shedding: takes the `last` newest orders that are at least `seconds` old, and counts the pending ones among
# them. The limit keeps the query from reading the whole history.
UNFINISHED = text("""
    SELECT count(*) FILTER (WHERE status = 'pending' AND action IS NULL), array_agg(customer) FROM (
        SELECT status, action, customer FROM orders
        WHERE created_at <= now() - make_interval(secs => :seconds)
            AND reason IS DISTINCT FROM 'customer_request' AND reason IS DISTINCT FROM 'staff_request'
        ORDER BY id DESC LIMIT :last
    ) AS last
""")
