"""Every order has ended, and for the reason it gives, by a witness other than the services; and nobody waited long."""

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import partial
from itertools import chain
from uuid import UUID

from quicksand.verify.client_record import Record
from quicksand.verify.lines import OK, Cancelled, Placed
from quicksand.verify.money import NEVER_PAY
from quicksand.verify.report import Result
from quicksand.verify.rows import Ends, Facts, Order

REASONS = ("customer_request", "expired", "payment_declined", "provider_unavailable")
CLOCKS = timedelta(seconds=1)  # what hosts' clocks may differ
IN_TIME = timedelta(seconds=5)  # for an answer to get from the provider to the order
FAILED_BEFORE = timedelta(minutes=5)  # a breaker stays open for other orders' failures
REFUSED_FOR_NOW = (429, 503)
PAUSE_SECONDS = 5.0  # whoever is refused asks again by then; later it is somebody else
STAGED_EXPIRY = "demo-expiry"  # the customer whose order the demo lets expire; a later run knows it by that
BEGINS, ENDS = 0, 1  # in this order, where both are at the same time


@dataclass(frozen=True)
class Bounds:
    """What is red beyond them; `None`: only counted, because nothing is broken by it that was promised."""

    max_unasked: int | None = None
    max_gap_seconds: float | None = None


COUNTED = Bounds()


def check_terminal(facts: Facts) -> Result:
    """2. Every order is terminal: accepted = confirmed + cancelled."""
    states = Counter(order.status for order in facts.orders.values())
    counts = {"accepted": len(facts.orders), "confirmed": states["confirmed"], "cancelled": states["cancelled"]}
    result = Result(2, "terminal", counts)
    open_ = [order.id for order in facts.orders.values() if order.status not in ("confirmed", "cancelled")]
    result.blame("it is neither confirmed nor cancelled", open_)
    return result


def check_endings(facts: Facts) -> Result:
    """12. A cancel that was answered 200 holds; declined, unavailable and expired are what the outside world saw."""
    cancelled = [order for order in facts.orders.values() if order.status == "cancelled"]
    cancels = facts.record.cancelled
    result = Result(12, "endings", {"cancelled": len(cancelled)})
    result.counts["cancels answered"] = sum(line.status == OK for line in cancels)
    failures = [row.at for row in chain.from_iterable(facts.asked.values()) if row.failed]
    wished = {line.order_id for line in cancels}
    result.judge(cancelled, partial(_order_faults, facts, failures, wished), lambda order: _shown(facts, order.id))
    judged = (line for line in cancels if str(line.order_id) not in facts.excused)
    result.judge(judged, partial(_cancel_faults, facts), lambda line: _shown(facts, line.order_id))
    return result


def _order_faults(facts: Facts, failures: list[datetime], wished: set[UUID], order: Order) -> Iterator[str]:
    placed, requests = facts.record.accepted.get(order.id), facts.requests(order.id)
    ended = facts.ended(order.id).cancelled_at
    told = placed.expires_at if placed and placed.expires_at else order.expires_at
    expired = ended is None or ended >= told - CLOCKS
    if order.reason not in REASONS:
        yield "cancelled for a reason that there is not"
    if order.reason == "customer_request" and placed and order.id not in wished:
        yield "cancelled for its customer, who never asked"
    if order.reason == "expired" and not expired:
        yield "expired before the time that its customer was told"
    answered = any(row.command == "charge" and not row.failed and row.at < told - IN_TIME for row in requests)
    if order.reason == "expired" and placed and answered and not facts.record.disturbed(told.timestamp()):
        yield "expired, although the provider had answered the charge in time"
    declined = any(row.declined for row in requests) or any(
        entry.kind == "decline" for entry in facts.entries(order.id)
    )
    if order.reason == "payment_declined" and not (declined or (expired and ended)):
        yield "called declined, but the provider did not decline"
    if order.reason == "provider_unavailable" and placed and ended:
        seen = any(order.created_at - FAILED_BEFORE <= at <= ended for at in failures)
        if not seen and not facts.record.disturbed(ended.timestamp()):
            yield "called unavailable, but the provider had not failed"


def _cancel_faults(facts: Facts, line: Cancelled) -> Iterator[str]:
    placed, order = facts.record.accepted.get(line.order_id), facts.orders.get(line.order_id)
    if line.status == 404 and placed and placed.at <= line.sent and placed.customer == line.customer:
        yield "a cancel was answered 404, but its customer had been told of the order"
    if line.status != OK:
        return
    if line.shown != "cancelled":
        yield "a cancel was answered 200 with an order that is not cancelled"
    if order and order.status != "cancelled":
        yield "a cancel was answered 200, but the order is not cancelled"
    if facts.paid(line.order_id):
        yield "a cancel was answered 200, but the provider has kept the money"


def _shown(facts: Facts, id_: UUID) -> str:
    order, ended = facts.orders.get(id_), facts.ended(id_).cancelled_at
    asked = ", ".join(f"{row.command}: {row.outcome} ({row.status})" for row in facts.requests(id_)) or "nothing"
    if order is None:
        return f"{id_}: no such order; asked of the provider: {asked}"
    when = f" at {ended.astimezone(UTC):%H:%M:%S}, expiry {order.expires_at.astimezone(UTC):%H:%M:%S}" if ended else ""
    return f"{id_}: {order.status} ({order.reason}){when}; asked of the provider: {asked}"


def check_liveness(facts: Facts, bounds: Bounds) -> Result:
    """11. Orders that ended badly although nobody asked, and the longest time without an accepted or confirmed order.

    Of the orders in the record; without one, of all orders, and the times are not known.
    """
    orders = [order for id_, order in facts.orders.items() if not facts.recorded or id_ in facts.record.accepted]
    unasked = {order.id: why for order in orders if (why := _unasked(order, facts.record))}
    reasons = Counter(unasked.values())
    counts = {"ended badly unasked": len(unasked), **{why: reasons[why] for why in sorted(reasons)}}
    if staged := sum(map(_staged, orders)):
        counts["expired on purpose in the demo"] = staged
    result = Result(11, "liveness", counts, loud=bool(unasked))
    if bounds.max_unasked is not None and len(unasked) > bounds.max_unasked:
        names = [f"{id_}: {why}" for id_, why in unasked.items()]
        result.blame(f"ended badly although nobody asked, and more than {bounds.max_unasked}", names)
    if facts.recorded:
        good = [order for order in orders if order.id in unasked or facts.ended(order.id).confirmed_at]
        gaps = {"accepted": accepting_gap(facts.record.placed), "confirmed": confirming_gap(good, facts.ends)}
        for what, seconds in gaps.items():
            counts[f"s longest without an order {what}"] = round(seconds)
            if bounds.max_gap_seconds is not None and seconds > bounds.max_gap_seconds:
                result.blame(f"no order was {what} for longer than {bounds.max_gap_seconds:g} s", [f"{seconds:.1f} s"])
    return result


def _unasked(order: Order, record: Record) -> str:
    """Why it ended badly, if that was not its customer's wish or card."""
    placed = record.accepted.get(order.id)
    card = order.reason == "payment_declined" and (placed is None or placed.payment_token in NEVER_PAY)
    if order.status != "cancelled" or order.reason == "customer_request" or card or _staged(order):
        return ""
    return order.reason or "no reason"


def _staged(order: Order) -> bool:
    return (order.customer, order.reason) == (STAGED_EXPIRY, "expired")


def accepting_gap(placed: Iterable[Placed]) -> float:
    """The longest time in seconds in which clients asked and none was accepted, or refused for a fault of its own."""
    waits = ((p.sent, p.at, not p.indeterminate and p.status not in REFUSED_FOR_NOW) for p in placed)
    return _longest(waits, PAUSE_SECONDS)


def confirming_gap(orders: Iterable[Order], ends: dict[UUID, Ends]) -> float:
    """The longest time in seconds in which orders were pending and none was confirmed."""
    waits = []
    for order in orders:
        confirmed, cancelled = ends.get(order.id, Ends())
        if ended := confirmed or cancelled:
            waits.append((order.created_at.timestamp(), ended.timestamp(), confirmed is not None))
    return _longest(waits)


def _longest(waits: Iterable[tuple[float, float, bool]], pause_seconds: float = 0.0) -> float:
    """The longest time without a good end, while somebody waited: from when, until when, and whether that was good.

    After a bad end it goes on if somebody waits again within the pause.
    """
    moments = [moment for begin, end, good in waits for moment in ((begin, BEGINS, False), (end, ENDS, good))]
    longest, waiting, since, last, stuck = 0.0, 0, 0.0, 0.0, False
    for at, moment, good in sorted(moments):
        if moment == BEGINS:
            if not waiting and not (stuck and at - last <= pause_seconds):
                since = at
            waiting += 1
            continue
        longest = max(longest, at - since)
        last, stuck, waiting = at, not good, waiting - 1
        if good:
            since = at
    return longest
