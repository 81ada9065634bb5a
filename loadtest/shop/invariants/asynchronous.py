"""Checks payments with a delayed result: a confirmation at the bank (3-D Secure), or a pending or failed refund.

A payment may wait for minutes or days, and the provider may know the result before the payment service does. The wait
is no violation as long as the service keeps polling the provider, and has not ignored a response.
Excused orders, whose violations an operator has declared as expected, are skipped.
"""

import json
from collections import Counter
from collections.abc import Iterator
from datetime import timedelta
from functools import partial
from urllib.parse import urlsplit

from quicksand.verify.report import Result
from shop.invariants.rows import CLOCK_SKEW, Facts, Order, Payment

POLLS = ("poll", "check")  # the timer and the effect with which a waiting payment polls the provider
WAITING = {"requires_action": "waiting for the customer", "refund_pending": "refunds pending"}
ALLOWED_CHARGE_STATUSES = {  # for each status of a waiting payment, the statuses that its charge may have
    "requires_action": ("requires_action", "captured", "declined", "voided"),
    "refund_pending": ("refund_pending", "refund_failed", "refunded", "voided"),
}
ROUNDING = timedelta(milliseconds=1)


def check_waiting(facts: Facts) -> Result:
    """Invariant 3: a payment waits only until the provider reports a result. Its id and refund match the provider's."""
    counts = Counter(WAITING[row.status] for row in facts.payments.values() if row.status in WAITING)
    for order in facts.orders.values():
        counts.update(_count_labels(facts, order))
    result = Result(3, "money", dict(sorted(counts.items())))
    judged = (payment for id_, payment in facts.payments.items() if not facts.excused(id_))
    result.judge(judged, partial(_payment_violations, facts), partial(_describe_payment, facts))
    return result


def _count_labels(facts: Facts, order: Order) -> Iterator[str]:
    """Yield the labels under which the report counts this order."""
    if charge := facts.charge(order.id):
        yield from ["failed refunds"] * charge.failed_refunds
    if order.id not in facts.challenges:
        return
    kinds = {entry.kind for entry in facts.entries(order.id)}
    if "decline" in kinds:
        yield "rejected at the bank"
    if "capture" in kinds:
        late = order.status == "cancelled" and not facts.ended(order.id).confirmed_at
        yield "confirmed too late" if late else "confirmed at the bank"


def _payment_violations(facts: Facts, payment: Payment) -> Iterator[str]:
    charge = facts.charge(payment.id)
    if payment.status in WAITING:
        yield from _waiting_violations(facts, payment)
    if charge is None:
        return
    if payment.provider_id != charge.id and (payment.provider_id or payment.id in facts.challenges):
        yield "the stored id is not the provider's"
    published_at, refunded = facts.refunds.get(payment.id), charge.status == "refunded" and charge.changed_at
    if published_at and refunded and published_at < refunded - CLOCK_SKEW:
        yield "published as refunded while the refund was still pending"


def _waiting_violations(facts: Facts, payment: Payment) -> Iterator[str]:
    order, charge = facts.orders.get(payment.id), facts.charge(payment.id)
    if payment.status == "requires_action" and order and order.status == "cancelled":
        yield "cancelled, but its payment was not voided and can still be confirmed"
    if payment.status == "refund_pending" and order and order.status != "cancelled":
        yield "a refund is pending, but the order is not cancelled"
    if not payment.polled:
        yield "the payment waits for the provider, but no poll is scheduled"
    if charge is None:
        if facts.whole.charges_listed:
            yield "the payment waits for a charge that the provider does not have"
    elif charge.status not in ALLOWED_CHARGE_STATUSES[payment.status]:
        yield "the payment waits for an operation that the provider has not started"
    elif charge.status != payment.status and charge.changed_before(payment.checked_at):
        yield "the payment still waits, although a check has found the provider's result"


def _describe_payment(facts: Facts, payment: Payment) -> str:
    charge = facts.charge(payment.id)
    at_provider = f"{charge.status} as {charge.id}" if charge else "unknown"
    return f"{payment.id}: {payment.status} as {payment.provider_id}; at the provider: {at_provider}"


def check_actions(facts: Facts) -> Result:
    """Invariant 16: a customer is asked to confirm only if the bank asked, with the bank's URL and enough time."""
    result = Result(16, "statements")
    judged = (order for order in facts.orders.values() if not facts.excused(order.id))
    result.judge(judged, partial(_action_violations, facts), _describe_order)
    return result


def _action_violations(facts: Facts, order: Order) -> Iterator[str]:
    challenge, charge, required_at = facts.challenges.get(order.id), facts.charge(order.id), order.action_required_at
    if (order.action is not None) != (required_at is not None and order.status == "pending"):
        yield "the order has an action but does not wait for its customer, or the reverse"
    if challenge is None:
        if required_at and order.id >= facts.whole.since:
            yield "its customer was asked to confirm, and payment.action_required.v1 was never published"
        return
    if facts.whole.charges_listed:
        page = urlsplit(challenge.url or "")
        if not any(row.outcome == "requires_action" for row in facts.requests(order.id)):
            yield "its customer was asked to confirm, but the bank never asked"
        elif charge and (page.scheme not in ("http", "https") or page.path != f"/bank/{charge.id}" or challenge.secret):
            yield "payment.action_required.v1 has an action that differs from the provider's"
    if order.action is not None and json.loads(order.action)["url"] != challenge.url:
        yield "the order's action differs from the published one"
    if required_at and (first := facts.first_expiry(order)):
        due = max(first, required_at + timedelta(seconds=challenge.ttl_seconds))
        if abs(order.expires_at - due) > ROUNDING:
            yield "the order's expiry does not give the customer the published time to confirm"


def _describe_order(order: Order) -> str:
    return f"order {order.id}: {order.status}, asked at {order.action_required_at}, expiry {order.expires_at}"
