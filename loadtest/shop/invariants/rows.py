"""The rows that the invariants are about, as read from the three databases, the provider and the mail server."""

from collections import Counter
from collections.abc import Iterable, Set
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import cached_property
from typing import NamedTuple
from uuid import UUID

import asyncpg

from quicksand.verify.deliveries import Event
from shop.history.client_record import Record
from shop.history.lines import Placed
from shop.history.spellings import address
from shop.invariants.amounts import written

ERASED = "[erased]"
CLOCKS = timedelta(seconds=1)  # what hosts' clocks may differ


class Order(NamedTuple):
    """An order; `version` counts the events it emitted, `items` and `action` are JSON text."""

    id: UUID
    version: int
    customer: str
    status: str
    reason: str | None
    total_cents: int
    currency: str
    email: str
    items: str
    created_at: datetime
    expires_at: datetime
    action: str | None = None
    action_required_at: datetime | None = None
    cancelled_by: str | None = None

    @property
    def total(self) -> str:
        """The total as people read it."""
        return written(self.total_cents, self.currency)


class Payment(NamedTuple):
    """A payment; its id is its order's.

    Only if it waits for the provider: whether a poll is scheduled or in flight, and when its last finished check began.
    """

    id: UUID
    version: int
    status: str
    amount_cents: int
    currency: str
    reason: str | None
    provider_id: str | None = None
    polled: bool | None = None
    checked_at: datetime | None = None

    @property
    def amount(self) -> str:
        """The amount as people read it."""
        return written(self.amount_cents, self.currency)


class Notification(NamedTuple):
    """A mail that was asked for; `attempts` at sending it, `None` where that was too long ago to be known.

    `exact`: by a release that knows how many decimals its currency has. Others wrote two for every one.
    """

    id: UUID
    version: int
    order_id: UUID
    kind: str
    status: str
    reason: str | None
    email: str
    attempts: int | None
    exact: bool


class Key(NamedTuple):
    """An idempotency key of placing an order: the order it was used for, and the stored answer as text."""

    customer: str
    key: str
    order_id: UUID
    answer: str


class Stock(NamedTuple):
    """A product's stock, and what the orders say about it: quantities in confirmed and in pending orders."""

    sku: str
    stocked: int
    available: int
    reserved: int
    sold: int
    confirmed: int
    pending: int


class Ends(NamedTuple):
    """When an order was confirmed and cancelled, by the times of its events in the outbox."""

    confirmed_at: datetime | None = None
    cancelled_at: datetime | None = None


class Challenge(NamedTuple):
    """A published `payment.action_required.v1`. `secret`: whether it has a client secret."""

    url: str | None
    secret: bool
    ttl_seconds: float


class Charge(NamedTuple):
    """A charge as the provider lists it: when its status last changed, and when it was captured or declined."""

    id: str | None
    status: str
    failed_refunds: int
    changed_at: datetime | None
    decided_at: datetime | None

    def changed_before(self, moment: datetime | None) -> bool:
        """Whether it had its status at this time of another clock."""
        return moment is not None and self.changed_at is not None and self.changed_at + CLOCKS < moment


class Entry(NamedTuple):
    """A line of the provider's ledger."""

    kind: str
    amount_cents: int
    currency: str | None

    @property
    def amount(self) -> str:
        """The amount as people read it."""
        return written(self.amount_cents, self.currency)

    @property
    def moves(self) -> bool:
        """Whether money moved."""
        return self.kind in ("capture", "refund")


class Asked(NamedTuple):
    """A request as the provider logged it: what was sent, the HTTP status, the charge after it, the fault if any."""

    command: str
    amount_cents: int
    currency: str | None
    payment_token: str | None
    status: int
    outcome: str
    fault: str | None
    seconds: float
    at: datetime

    @property
    def amount(self) -> str:
        """The amount as people read it."""
        return written(self.amount_cents, self.currency)

    @property
    def failed(self) -> bool:
        """Whether the merchant could not learn of the outcome, or only late."""
        return self.status >= 500 or self.fault == "lost_answer_rate" or self.seconds >= SLOW_SECONDS

    @property
    def declined(self) -> bool:
        """Whether it says that the card does not pay, or that the request is no charge."""
        return self.command == "charge" and (self.outcome == "declined" or 400 <= self.status < 500)


SLOW_SECONDS = 0.5  # the least that any stack's services wait for the provider


class Mail(NamedTuple):
    """A mail at the mail server. `text` is `None` where the server does not say; `html` is that part's visible text."""

    recipients: frozenset[str]
    subject: str
    text: str | None
    arrived: datetime
    html: str | None = None


class Failures:
    """When requests failed at the provider: the first and the last failure of each minute."""

    def __init__(self) -> None:
        self._minutes: dict[int, tuple[datetime, datetime]] = {}

    def add(self, times: Iterable[datetime]) -> None:
        for at in times:
            first, last = self._minutes.get(_minute(at), (at, at))
            self._minutes[_minute(at)] = min(first, at), max(last, at)

    def between(self, begin: datetime, end: datetime) -> bool:
        """Whether one failed in this period, which must be a minute or longer."""
        minutes = range(_minute(begin), _minute(end) + 1)
        return any(begin <= at <= end for minute in minutes for at in self._minutes.get(minute, ()))


def _minute(at: datetime) -> int:
    return int(at.timestamp() // 60)


class MailLog(NamedTuple):
    """`refusals`: the permanent ones by recipient and code. `complete`: the server has kept its log from the start."""

    refusals: Counter[tuple[str, str]]
    complete: bool


@dataclass(frozen=True)
class Whole:
    """What concerns all orders, and what Postgres has found wrong."""

    record: Record  # only its faults and PUTs of products
    recorded: bool  # whether there is a record: without one, that above is empty
    explained: Set[str]  # ids of what is as it is on purpose
    excused: Set[str]  # those, and the orders of which an explained event is parked
    absent: Set[str]  # the explained ones that are neither an order nor a payment
    now: datetime
    since: UUID  # the least event id from which on nothing may have been dropped
    orders: int
    stock: list[Stock]
    failures: Failures
    charges_listed: bool  # whether the provider lists its charges, as the simulator does
    mail_log: MailLog | None  # `None` where the mail server keeps none
    forgotten: list[asyncpg.Record]  # what is wrong, in words, and whom it concerns
    statements: list[asyncpg.Record]  # likewise
    erasures: dict[str, UUID] = field(default_factory=dict)  # by customer, the last order that one covers
    at_stripe: bool = False  # then no log has the provider's requests, and a void can leave no ledger entry
    keys_since: datetime | None = None  # in a live run, older idempotency keys are not read


@dataclass(frozen=True)
class Facts:
    """Everything about one slice of orders. What has a dictionary by service comes from its own database."""

    whole: Whole
    record: Record  # what clients were told
    attempts: list[Placed]  # every request under the idempotency keys of this slice
    orders: dict[UUID, Order]
    payments: dict[UUID, Payment]
    notifications: dict[UUID, Notification]
    keys: dict[tuple[str, str], Key]
    published: dict[str, list[Event]]  # by service, from `since` on
    ends: dict[UUID, Ends]
    challenges: dict[UUID, Challenge]
    first_expiries: dict[UUID, datetime]  # as order.placed.v1 has it, of the orders whose customer was asked to confirm
    refunds: dict[UUID, datetime]  # when payment.refunded.v1 was last published
    ledger: dict[str, list[Entry]]  # by key, which is the order's id
    charges: dict[str, Charge]  # likewise
    asked: dict[str, list[Asked]]  # likewise
    mails: dict[str, list[Mail]]  # by Message-ID, the oldest copy first
    unheard: Counter[str]  # by Message-ID, the replies whose sender had left

    def is_erasing(self, order_id: UUID) -> bool:
        """Whether an erasure covers the order. Only then may a service have `ERASED` for its address."""
        order = self.orders.get(order_id)
        return order is not None and order_id <= self.whole.erasures.get(order.customer, UUID(int=0))

    def has_address(self, order_id: UUID, stored: str, given: str) -> bool:
        return address(stored) == address(given) or (ERASED in (stored, given) and self.is_erasing(order_id))

    def excused(self, order_id: UUID) -> bool:
        return bool(self.whole.excused) and str(order_id) in self.whole.excused

    def ended(self, order_id: UUID) -> Ends:
        return self.ends.get(order_id, Ends())

    def requests(self, order_id: UUID) -> list[Asked]:
        """What the provider was asked for an order."""
        return self.asked.get(str(order_id), [])

    def entries(self, order_id: UUID) -> list[Entry]:
        """The lines of the provider's ledger for an order."""
        return self.ledger.get(str(order_id), [])

    def charge(self, order_id: UUID) -> Charge | None:
        return self.charges.get(str(order_id))

    def first_expiry(self, order: Order) -> datetime | None:
        """The expiry with which the order was placed; `None` if that is no longer known."""
        return self.first_expiries.get(order.id) if order.action_required_at else order.expires_at

    def decided_at(self, order_id: UUID) -> datetime | None:
        """When the provider captured or declined the charge, if that is known."""
        charge = self.charge(order_id)
        return charge.decided_at if charge else None

    @cached_property
    def captured(self) -> set[UUID]:
        """The orders for which payment.captured.v1 was published."""
        return {event.subject for event in self.published["payment"] if event.type == "payment.captured.v1"}

    def kept(self, order_id: UUID) -> bool:
        """Whether the provider has an order's money, and no refund of it is pending."""
        if not self.paid(order_id):
            return False
        payment, charge = self.payments.get(order_id), self.charge(order_id)
        pending = payment is not None and payment.status == "refund_pending" and payment.polled
        return not pending or (charge is not None and charge.status == "captured")

    def paid(self, order_id: UUID) -> bool:
        """Whether the provider has taken money for an order, and not given it back."""
        kinds = [entry.kind for entry in self.entries(order_id)]
        return kinds.count("capture") > kinds.count("refund")
