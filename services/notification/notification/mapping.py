"""Maps each consumed event to an email. A kind's template is `mails/KIND.txt`, with an optional `KIND.html`."""

from typing import Any, Literal

from chassis.data import ParkError
from chassis.messaging import Event
from notification.events import (
    OrderCancelled,
    OrderConfirmed,
    PaymentRefunded,
    PaymentRefundOwed,
    PaymentRefundSettled,
)
from notification.inputs import MailRequested
from notification.message import Attach

EVENTS = (OrderConfirmed, OrderCancelled, PaymentRefunded, PaymentRefundOwed, PaymentRefundSettled)
Kind = Literal[
    "order_confirmed",
    "order_cancelled",
    "payment_refunded",
    "refund_owed",
    "refund_settled",
    "order_rejected",
    "order_refunded",
    "order_charged_back",
]
KINDS: dict[str, Kind] = {
    OrderConfirmed.type: "order_confirmed",
    OrderCancelled.type: "order_cancelled",
    PaymentRefunded.type: "payment_refunded",
    PaymentRefundOwed.type: "refund_owed",
    PaymentRefundSettled.type: "refund_settled",
}
# These reasons have their own templates, because a custom `order_cancelled` may call any reason a declined card.
CANCELLATIONS: dict[str | None, Kind] = {
    "payment_rejected": "order_rejected",
    "refunded": "order_refunded",
    "charged_back": "order_charged_back",
}

MONEY = {"amount_cents": 2500, "currency": "EUR", "reason": None}
REASONS = ("customer_request", "staff_request", "expired", "provider_unavailable", "payment_declined")
# Examples of each kind's variables. The service renders its templates with these before it starts.
SAMPLES: dict[Kind, list[dict[str, Any]]] = {
    "order_confirmed": [MONEY],
    "order_cancelled": [{**MONEY, "reason": reason} for reason in REASONS],
    "payment_refunded": [MONEY],
    "refund_owed": [MONEY],
    "refund_settled": [MONEY],
    **{kind: [{**MONEY, "reason": reason}] for reason, kind in CANCELLATIONS.items()},
}

ATTACHMENTS: dict[Kind, Attach] = {}  # by kind, the function that produces them when the email is sent
# `resend` skips the first after the second.
SUPERSEDED_BY: dict[Kind, Kind] = {
    "order_confirmed": "order_cancelled",
    "payment_refunded": "refund_owed",
    "refund_owed": "refund_settled",
}
SKIP_HISTORY = False  # this service is as old as the events' publishers


def to_request(event: Event) -> MailRequested | None:
    """Return `None` for an event that needs no email."""
    key = ""
    match event:
        case OrderConfirmed():
            cents, reason = event.total_cents, None
        case OrderCancelled():
            cents, reason = event.total_cents, event.reason
        case PaymentRefunded():
            cents, reason = event.amount_cents, None
        case PaymentRefundOwed() | PaymentRefundSettled():  # a debt can change, or arise again
            cents, reason, key = event.amount_cents, None, f"{event.failed_attempts}/{event.amount_cents}"
        case _:
            raise ParkError(f"{event.type} has no case in mapping.py: add one, then replay")
    return MailRequested(
        customer=event.customer,
        email=event.email,
        amount_cents=cents,
        currency=event.currency,
        reason=reason,
        key=key,
        template=CANCELLATIONS.get(reason, ""),
    )
