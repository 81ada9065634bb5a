"""The data that the invariants check, as read from the three databases, the provider and the mail server."""

from collections import Counter
from collections.abc import Iterable, Set
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import cached_property
from typing import NamedTuple
from uuid import UUID

import asyncpg

from quicksand.verify.deliveries import Event
from shop.history.client_record import Price, Record
from shop.history.lines import Placed
from shop.history.spellings import address
from shop.invariants.amounts import format_amount

ERASED = "[erased]"
CLOCK_SKEW = timedelta(seconds=1)  # the tolerated clock skew between hosts


class Order(NamedTuple):
    """An order. `version` counts the events that it has emitted. `items` and `action` are JSON text."""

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
        return format_amount(self.total_cents, self.currency)


class Payment(NamedTuple):
    """A payment, which has the id of its order.

    `polled` and `checked_at` are set only while the payment waits for the provider. `polled` says whether a poll is
    scheduled or in flight. `checked_at` is the time at which the last finished poll began. `has_owed` says whether a
    refund has ever failed for good. `repaid_cents` is what an operator has paid outside the provider.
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
    has_owed: bool = False
    owed_cents: int = 0
    repaid_cents: int = 0
    is_disputed: bool = False  # a dispute is open; read only once a refund was requested
    # These are read only if the provider's ledger has a person's partial refund, or a chargeback.
    external_cents: int = 0
    charged_back_cents: int = 0

    @property
    def amount(self) -> str:
        return format_amount(self.amount_cents, self.currency)


class Notification(NamedTuple):
    """A requested email. `attempts` is `None` once retention has deleted the jobs (effects) that sent the email.

    `exact` says whether amounts have the currency's own number of decimals. Older releases always wrote two.
    `corrected_from` and `corrected_to` are the first and the last address, if `resend --to` has changed it.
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
    key: str = ""
    requested_at: datetime | None = None  # when its first job was created, while `attempts` is known
    corrected_from: str | None = None
    corrected_to: str | None = None

    @property
    def was_resent(self) -> bool:
        """Whether the email has failed before. Each outcome increases `version`."""
        return self.version > (0 if self.status == "waiting" else 1)


class Key(NamedTuple):
    """An idempotency key of `POST /orders`, with its order and the stored response as text."""

    customer: str
    key: str
    order_id: UUID
    answer: str


class Stock(NamedTuple):
    """A product's stock counters, and the units in its `confirmed` and `pending` orders."""

    sku: str
    stocked: int
    available: int
    reserved: int
    sold: int
    confirmed: int
    pending: int


class Ends(NamedTuple):
    """The times at which an order was confirmed and cancelled, from its events in the outbox."""

    confirmed_at: datetime | None = None
    cancelled_at: datetime | None = None


class Challenge(NamedTuple):
    """A published `payment.action_required.v1`. `secret` says whether the event has a client secret."""

    url: str | None
    secret: bool
    ttl_seconds: float


class Calls(NamedTuple):
    """A payment's finished calls, before it learnt of its order's expiry. The last poll began at `checked_at`."""

    has_charged: bool = False
    checked_at: datetime | None = None
    follows_webhook: bool = False  # that poll began after a webhook with which the simulator reports a decision


class Charge(NamedTuple):
    """A charge as the provider lists it. `decided_at` is the time of its capture or decline."""

    id: str | None
    status: str
    failed_refunds: int
    changed_at: datetime | None
    decided_at: datetime | None

    def changed_before(self, moment: datetime | None) -> bool:
        """Whether the charge already had its current status at `moment`, allowing for clock skew."""
        return moment is not None and self.changed_at is not None and self.changed_at + CLOCK_SKEW < moment


class Entry(NamedTuple):
    """An entry of the provider's ledger."""

    kind: str
    amount_cents: int
    currency: str | None

    @property
    def amount(self) -> str:
        return format_amount(self.amount_cents, self.currency)

    @property
    def moves(self) -> bool:
        """Whether the entry moves money."""
        return self.kind in ("capture", "refund")


class ProviderRequest(NamedTuple):
    """A request in the provider's log. `status` is the HTTP status, and `outcome` the charge's status afterwards."""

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
        return format_amount(self.amount_cents, self.currency)

    @property
    def failed(self) -> bool:
        """Whether the merchant got a server error, no response, or a late one."""
        return self.status >= 500 or self.fault == "lost_answer_rate" or self.seconds >= SLOW_SECONDS

    @property
    def declined(self) -> bool:
        """Whether the charge was declined, or rejected as an invalid request."""
        return self.command == "charge" and (self.outcome == "declined" or 400 <= self.status < 500)


SLOW_SECONDS = 0.5  # the shortest timeout that any stack uses for the provider


class Mail(NamedTuple):
    """An email at the mail server. `text` is `None` if unavailable. `html` is the visible text of the HTML part."""

    recipients: frozenset[str]
    subject: str
    text: str | None
    arrived: datetime
    html: str | None = None


class Failures:
    """The times of failed requests at the provider. Only the first and the last of each minute are kept."""

    def __init__(self) -> None:
        self._minutes: dict[int, tuple[datetime, datetime]] = {}

    def add(self, times: Iterable[datetime]) -> None:
        for at in times:
            first, last = self._minutes.get(_minute(at), (at, at))
            self._minutes[_minute(at)] = min(first, at), max(last, at)

    def between(self, begin: datetime, end: datetime) -> bool:
        """Whether a request failed in this period, which must be a minute or longer."""
        minutes = range(_minute(begin), _minute(end) + 1)
        return any(begin <= at <= end for minute in minutes for at in self._minutes.get(minute, ()))


def _minute(at: datetime) -> int:
    return int(at.timestamp() // 60)


class MailLog(NamedTuple):
    """The mail server's permanent rejections, by recipient and code. `complete` is false if logging began late."""

    rejections: Counter[tuple[str, str]]
    complete: bool


@dataclass(frozen=True)
class GlobalFacts:
    """The data that concerns all orders, including the violations that SQL queries have found."""

    record: Record  # only the client history's faults and product updates
    recorded: bool  # whether a client history was given; otherwise `record` is empty
    explained: Set[str]  # the ids given with `verify --explained`, whose violations are expected
    excused: Set[str]  # `explained`, plus the orders that have an explained parked event
    absent: Set[str]  # the explained ids that are neither an order nor a payment
    now: datetime
    since: UUID  # the outbox still has every event from this id on
    orders: int
    stock: list[Stock]
    failures: Failures
    charges_listed: bool  # whether the provider lists its charges, as the simulator does
    mail_log: MailLog | None  # `None` if the mail server keeps no log, or a live run does not need it
    forgotten: list[asyncpg.Record]  # violations of invariant 10, each as a message and an order
    statements: list[asyncpg.Record]  # violations of invariant 16, in the same form
    erasures: dict[str, UUID] = field(default_factory=dict)  # by customer, the last order that an erasure covers
    at_stripe: bool = False  # Stripe has no request log, and a void may leave no ledger entry
    keys_since: datetime | None = None  # `verify --live` reads no idempotency keys older than this


@dataclass(frozen=True)
class Facts:
    """All data about one slice of orders (a range of ids)."""

    whole: GlobalFacts
    record: Record  # the client history
    attempts: list[Placed]  # every request under the idempotency keys of this slice
    orders: dict[UUID, Order]
    payments: dict[UUID, Payment]
    notifications: dict[UUID, Notification]
    keys: dict[tuple[str, str], Key]
    published: dict[str, list[Event]]  # by service, from `whole.since` on
    ends: dict[UUID, Ends]
    challenges: dict[UUID, Challenge]
    cards: dict[UUID, str]  # the payment token of order.placed.v1, unless it was erased
    first_prices: dict[str, Price]  # by SKU, for the products that have not been updated since their creation
    first_expiries: dict[UUID, datetime]  # from order.placed.v1, for the orders that needed confirmation
    refunds: dict[UUID, datetime]  # when payment.refunded.v1 was last published
    partial_refunds: list[tuple[UUID, int]]  # the sums that payment.externally_refunded.v1 has published as new parts
    calls: dict[UUID, Calls]  # only for expired orders
    ledger: dict[str, list[Entry]]  # by key, which is the order's id
    charges: dict[str, Charge]  # by key
    provider_requests: dict[str, list[ProviderRequest]]  # the provider's request log, by key
    mails: dict[str, list[Mail]]  # by Message-ID, the oldest copy first
    unread: Counter[str]  # by Message-ID, the acceptances that the sender may not have read

    def is_erasing(self, order_id: UUID) -> bool:
        """Whether an erasure covers the order. Only then may a service store `ERASED` as the order's address."""
        order = self.orders.get(order_id)
        return order is not None and order_id <= self.whole.erasures.get(order.customer, UUID(int=0))

    def has_address(self, order_id: UUID, stored: str, given: str) -> bool:
        """Whether the stored address is the one that the customer gave, or was validly erased."""
        return address(stored) == address(given) or (ERASED in (stored, given) and self.is_erasing(order_id))

    def excused(self, order_id: UUID) -> bool:
        """Whether the order may be unfinished, because `--explained` names the order or one of its parked events."""
        return bool(self.whole.excused) and str(order_id) in self.whole.excused

    def ended(self, order_id: UUID) -> Ends:
        return self.ends.get(order_id, Ends())

    def requests(self, order_id: UUID) -> list[ProviderRequest]:
        """Return the provider's logged requests for an order."""
        return self.provider_requests.get(str(order_id), [])

    def entries(self, order_id: UUID) -> list[Entry]:
        """Return the provider's ledger entries for an order."""
        return self.ledger.get(str(order_id), [])

    def charge(self, order_id: UUID) -> Charge | None:
        return self.charges.get(str(order_id))

    def first_expiry(self, order: Order) -> datetime | None:
        """The expiry with which the order was placed; `None` if that is no longer known."""
        return self.first_expiries.get(order.id) if order.action_required_at else order.expires_at

    def decided_at(self, order_id: UUID) -> datetime | None:
        """Return the time at which the provider captured or declined the charge, if it is known."""
        charge = self.charge(order_id)
        return charge.decided_at if charge else None

    @cached_property
    def captured(self) -> set[UUID]:
        """The orders for which payment.captured.v1 was published."""
        return {event.subject for event in self.published["payment"] if event.type == "payment.captured.v1"}

    @cached_property
    def decided(self) -> set[UUID]:
        """The orders for which a capture or a decline was published."""
        declined = (event for event in self.published["payment"] if event.type == "payment.declined.v1")
        return self.captured | {event.subject for event in declined}

    def kept(self, order_id: UUID) -> bool:
        """Whether the provider holds an order's money, and no refund is pending."""
        if not self.paid(order_id):
            return False
        payment, charge = self.payments.get(order_id), self.charge(order_id)
        if payment is not None and payment.is_disputed and payment.polled:  # the refund waits for the dispute
            return False
        pending = payment is not None and payment.status == "refund_pending" and payment.polled
        return not pending or (charge is not None and charge.status == "captured")

    def paid(self, order_id: UUID) -> bool:
        """Whether the provider has taken money for an order, and not given it back."""
        kinds = [entry.kind for entry in self.entries(order_id)]
        return kinds.count("capture") > kinds.count("refund")
