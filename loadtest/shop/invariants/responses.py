"""Part of invariant 14: every field of an order, a payment or a notification in a response is true.

A response may predate the final state, so any status on the way to the final one is valid. An order's `action` and
expiry change when the bank asks for a confirmation. All other fields are written once.
"""

import json
from collections.abc import Iterator
from dataclasses import fields
from uuid import UUID

from quicksand.verify.report import Result
from shop.history.lines import ActionShown, Cancelled, NotificationShown, OrderSeen, OrderShown, Overview, PaymentShown
from shop.invariants.rows import ERASED, Facts, Notification, Order, Payment

BEFORE = {  # for each status of a payment or a notification, the statuses that can precede it
    "requires_action": ("pending",),
    "captured": ("pending",),
    "declined": ("pending",),
    "voiding": ("pending",),
    "voided": ("pending", "voiding"),
    "refunding": ("pending", "captured"),
    "refund_pending": ("pending", "captured", "refunding"),
    "refunded": ("pending", "captured", "refunding"),
    "sent": ("waiting",),
    "failed": ("waiting",),
}
UNDECIDED = ("pending", "requires_action", "waiting")  # a row in one of these statuses has no `reason` yet
# The stored statuses that the API shows differently, as a pair of `status` and `waiting_for`.
SHOWN = {"requires_action": ("pending", "customer"), "refund_pending": ("refunding", "refund")}
REFUND_STATUSES = ("refunding", "refund_pending", "refunded")

Violations = Iterator[tuple[str, str]]  # each violation's message, and the order that it concerns


def check_responses(facts: Facts) -> Result:
    """Invariant 14: check each field. Skip orders excused by `--explained`, whose outcome a restore may change."""
    record = facts.record
    result = Result(14, "reads")
    single: list[OrderSeen | Cancelled] = [*record.orders_seen, *record.cancelled]
    for line in single:
        if line.order and line.order_id in facts.orders and not facts.excused(line.order_id):
            result.blame_each(_order_violations(facts, facts.orders[line.order_id], line.order))
    for overview in record.overviews:
        if overview.order_id and not facts.excused(overview.order_id):
            result.blame_each(_overview_violations(facts, overview.order_id, overview))
    return result


def had_status(facts: Facts, order: Order, status: str | None) -> bool:
    """Whether the order has this status, or has had it."""
    if (status, order.status) == ("confirmed", "cancelled"):
        return facts.ended(order.id).confirmed_at is not None
    return status in ("pending", order.status)


def _overview_violations(facts: Facts, id_: UUID, line: Overview) -> Violations:
    if not (line.orders or line.payments or line.notifications):
        return
    if (order := facts.orders.get(id_)) is None:
        yield "shown, but there is no such order", str(id_)
        return
    if order.customer != line.customer:
        yield "shown to another customer", f"{id_}: to {line.customer}"
    for shown in line.orders:
        yield from _order_violations(facts, order, shown)
    for payment in line.payments:
        yield from _payment_violations(facts, id_, payment)
    for notification in line.notifications:
        yield from _notification_violations(id_, facts.notifications.get(notification.id), notification)


def _order_violations(facts: Facts, order: Order, shown: OrderShown) -> Violations:
    expected = order._asdict() | {
        "items": json.loads(order.items),
        "email": shown.email if order.email == ERASED and facts.is_erasing(order.id) else order.email,
        "status": shown.status if had_status(facts, order, shown.status) else order.status,
        "reason": order.reason if shown.status == "cancelled" else None,
    }
    return _differences("an order", order.id, shown, expected | _expected_action(facts, order, shown))


def _expected_action(facts: Facts, order: Order, shown: OrderShown) -> dict[str, object]:
    """Return the expected `action` and expiry. Until the action is shown, the order has its original expiry."""
    if shown.status != "pending" or not order.action_required_at:
        return {"action": None}
    if shown.action is None:
        return {"action": None, "expires_at": facts.first_expiry(order) or shown.expires_at}
    challenge = facts.challenges.get(order.id)
    return {"action": ActionShown(url=challenge.url) if challenge else shown.action}


def _payment_violations(facts: Facts, id_: UUID, shown: PaymentShown) -> Violations:
    if (payment := facts.payments.get(id_)) is None:
        yield "a payment was shown that does not exist", str(id_)
        return
    stored = next((name for name, pair in SHOWN.items() if pair == (shown.status, shown.waiting_for)), shown.status)
    expected = _expected_fields(payment, stored, *_other_past_statuses(facts, payment))
    status, waiting_for = SHOWN.get(str(expected["status"]), (expected["status"], None))
    yield from _differences("a payment", id_, shown, expected | {"status": status, "waiting_for": waiting_for})


def _other_past_statuses(facts: Facts, payment: Payment) -> Iterator[str]:
    """Yield the earlier statuses that this payment may have had, besides those in `BEFORE`."""
    if payment.id in facts.challenges:
        yield "requires_action"
    if payment.status not in REFUND_STATUSES:
        return
    yield "refund_pending"
    if payment.id not in facts.captured:  # the payment was being voided, and the void found the charge captured
        yield from ("voiding", "voided")
    if payment.id in facts.refunds:  # a refund may fail after it has succeeded
        yield "refunded"


def _notification_violations(id_: UUID, row: Notification | None, shown: NotificationShown) -> Violations:
    if row is None or row.order_id != id_:
        yield "a notification was shown that the order does not have", f"{id_}: {shown.kind}"
    elif row.was_resent and shown.status == "failed":  # the reason of that failure is no longer stored
        earlier = row._asdict() | {"status": "failed", "reason": shown.reason}
        yield from _differences("a notification", id_, shown, earlier)
    else:
        yield from _differences("a notification", id_, shown, _expected_fields(row, shown.status))


def _expected_fields(row: Payment | Notification, status: str, *other_statuses: str) -> dict[str, object]:
    """Return the row's fields as they were in this status, or its current ones if it never had that status."""
    if status not in (*BEFORE.get(row.status, ()), *other_statuses):
        return row._asdict()
    return row._asdict() | {"status": status, "reason": None if status in UNDECIDED else row.reason}


def _differences(
    what: str, id_: UUID, shown: OrderShown | PaymentShown | NotificationShown, expected: dict[str, object]
) -> Violations:
    for field in fields(shown):
        if (actual := getattr(shown, field.name)) != expected[field.name]:
            yield f"{what} was shown with a wrong `{field.name}`", f"{id_}: {actual}, not {expected[field.name]}"
