"""Invariants 2 and 12: every order has ended, and a source independent of the services confirms the reason."""

from collections import Counter
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from functools import partial
from uuid import UUID

from quicksand.verify.report import Result
from shop.history.lines import OK, Cancelled
from shop.invariants.rows import CLOCK_SKEW, Facts, Order

REQUESTED = ("customer_request", "staff_request")
REASONS = (
    *REQUESTED,
    "expired",
    "payment_declined",
    "payment_rejected",
    "refunded",
    "charged_back",
    "provider_unavailable",
)
MARGIN = timedelta(seconds=5)  # the time allowed for the provider's response to reach the order
# The time allowed for a confirmation whose webhook is lost. The payment service's polls are up to 20 s apart.
POLL_MARGIN = timedelta(seconds=30)
# How far back to look for provider failures, because failures of earlier orders can keep the circuit breaker open.
FAILED_BEFORE = timedelta(minutes=5)
# The demo lets this customer's order expire on purpose. The name lets `verify` recognise such orders.
STAGED_EXPIRY = "demo-expiry"


def check_terminal(facts: Facts) -> Result:
    """Invariant 2: every order has ended or awaits its customer: accepted = confirmed + cancelled + at the bank."""
    states = Counter(order.status for order in facts.orders.values())
    counts = {"accepted": len(facts.orders), "confirmed": states["confirmed"], "cancelled": states["cancelled"]}
    result = Result(2, "terminal", counts)
    open_ = {order.id for order in facts.orders.values() if order.status not in ("confirmed", "cancelled")}
    if waiting := {id_ for id_ in open_ if _is_at_the_bank(facts, facts.orders[id_])}:
        counts["at the bank"] = len(waiting)
    result.blame("the order is neither confirmed nor cancelled", open_ - waiting)
    return result


def _is_at_the_bank(facts: Facts, order: Order) -> bool:
    payment = facts.payments.get(order.id)
    in_time = order.action is not None and order.expires_at > facts.whole.now - MARGIN
    return in_time and payment is not None and payment.status == "requires_action"


def check_endings(facts: Facts) -> Result:
    """Invariant 12: an acknowledged cancellation stays in force, and the clients or the provider confirm its reason."""
    cancelled = [order for order in facts.orders.values() if order.status == "cancelled"]
    cancels = facts.record.cancelled
    result = Result(12, "endings", {"cancelled": len(cancelled)})
    result.counts["cancels answered"] = sum(line.status == OK for line in cancels)
    requested = {(line.order_id, line.customer) for line in cancels}
    result.judge(cancelled, partial(_order_violations, facts, requested), lambda order: _describe(facts, order.id))
    judged = (line for line in cancels if not facts.excused(line.order_id))
    result.judge(judged, partial(_cancel_violations, facts), lambda line: _describe(facts, line.order_id))
    return result


def _order_violations(facts: Facts, requested: set[tuple[UUID, str]], order: Order) -> Iterator[str]:
    placed, requests = facts.record.accepted.get(order.id), facts.requests(order.id)
    ended = facts.ended(order.id).cancelled_at
    expiry = placed.expires_at if placed and placed.expires_at else order.expires_at
    if order.action_required_at:  # the expiry was extended; invariant 16 checks by how much
        expiry = max(expiry, order.expires_at)
    expired = ended is None or ended >= expiry - CLOCK_SKEW
    if order.reason not in REASONS:
        yield "cancelled with an unknown reason"
    if order.reason == "customer_request" and placed and (order.id, placed.customer) not in requested:
        yield "cancelled as customer_request, but the customer never requested it"
    if order.reason == "staff_request" and not order.cancelled_by:
        yield "cancelled as staff_request, but no member of staff is recorded"
    if order.reason == "expired" and not expired:
        yield "expired before the acknowledged expiry time"
    explained = facts.excused(order.id) or facts.record.disturbed(expiry.timestamp())
    if order.reason == "expired" and placed and not explained:
        yield from _ignored_results(facts, order, expiry)
    yield from _dropped_results(facts, order)
    yield from _payment_reason_violations(facts, order)
    declined = any(row.declined for row in requests) or any(
        entry.kind == "decline" for entry in facts.entries(order.id)
    )
    # Stripe stores no PaymentIntent for an invalid token, so a missing ledger entry counts as a decline.
    declined |= facts.whole.at_stripe and not facts.entries(order.id)
    if order.reason == "payment_declined" and not (declined or (expired and ended)):
        yield "cancelled as payment_declined, but the provider did not decline"
    if order.reason == "provider_unavailable" and placed and ended:
        had_failed = facts.whole.failures.between(order.created_at - FAILED_BEFORE, ended)
        if not had_failed and not facts.whole.at_stripe and not facts.record.disturbed(ended.timestamp()):
            yield "cancelled as provider_unavailable, but the provider had not failed"


def _payment_reason_violations(facts: Facts, order: Order) -> Iterator[str]:
    rejected = any(row.command == "charge" and 400 <= row.status < 500 for row in facts.requests(order.id))
    if order.reason == "payment_rejected" and not (rejected or facts.whole.at_stripe):
        yield "cancelled as payment_rejected, but the provider did not reject its charge"
    if order.reason == "refunded" and order.id >= facts.whole.since and order.id not in facts.refunds:
        yield "cancelled as refunded, but no refund was published"
    if order.reason == "charged_back" and all(entry.kind != "chargeback" for entry in facts.entries(order.id)):
        yield "cancelled as charged_back, but the provider has no chargeback"


def _ignored_results(facts: Facts, order: Order, expiry: datetime) -> Iterator[str]:
    """Yield a violation if the provider had a result early enough to prevent the order's expiry."""
    if order.action_required_at:
        if (decided := facts.decided_at(order.id)) and decided < expiry - POLL_MARGIN:
            yield "expired, although its customer had confirmed or rejected the payment in time"
    elif any(
        row.command == "charge" and not row.failed and row.at < expiry - MARGIN for row in facts.requests(order.id)
    ):
        yield "expired, although the provider had responded to the charge in time"


def _dropped_results(facts: Facts, order: Order) -> Iterator[str]:
    """Yield a violation if payment had a result in time, and did not publish it. No outage explains that."""
    calls = facts.calls.get(order.id)
    if calls is None or order.id < facts.whole.since or order.id in facts.decided or facts.excused(order.id):
        return
    outcomes = {row.outcome for row in facts.requests(order.id) if row.command == "charge" and not row.failed}
    if calls.has_charged and outcomes == {"requires_action"} and order.id not in facts.challenges:
        yield "expired, and its customer was never asked to confirm, although the bank had asked"
    decided_at = facts.decided_at(order.id)
    # A webhook proves the order of events that are too close together for two hosts' clocks.
    margin = -CLOCK_SKEW if calls.follows_webhook else CLOCK_SKEW
    if decided_at and calls.checked_at and decided_at + margin < calls.checked_at:
        yield "expired, although a poll had ended in time, after the decision at the bank"


def _cancel_violations(facts: Facts, line: Cancelled) -> Iterator[str]:
    placed, order = facts.record.accepted.get(line.order_id), facts.orders.get(line.order_id)
    if line.status == 404 and placed and placed.at <= line.sent and placed.customer == line.customer:
        yield "a cancel request got 404, but the order had been acknowledged"
    if line.status != OK:
        return
    if line.shown != "cancelled":
        yield "a cancel request got 200 with an order that is not cancelled"
    if order and order.status != "cancelled":
        yield "a cancel request got 200, but the order is not cancelled"
    if facts.kept(line.order_id):
        yield "a cancel request got 200, but the provider has kept the money"


def _describe(facts: Facts, id_: UUID) -> str:
    order, ended = facts.orders.get(id_), facts.ended(id_).cancelled_at
    requests = ", ".join(f"{row.command}: {row.outcome} ({row.status})" for row in facts.requests(id_)) or "nothing"
    if order is None:
        return f"{id_}: no such order; provider requests: {requests}"
    when = f" at {ended.astimezone(UTC):%H:%M:%S}, expiry {order.expires_at.astimezone(UTC):%H:%M:%S}" if ended else ""
    return f"{id_}: {order.status} ({order.reason}){when}; provider requests: {requests}"
