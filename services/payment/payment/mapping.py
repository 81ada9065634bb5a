"""Maps each consumed event to a request for a payment. Only this file and `events.py` know the shop."""

from chassis.data import ParkError
from chassis.messaging import Event
from payment.events import OrderCancelled, OrderPlaced
from quicksand_payment import CancelRequested, ChargeRequested, Request

EVENTS = (OrderPlaced, OrderCancelled)
CHARGED_ON = (OrderPlaced,)  # `reconcile` does not refund a charge whose subject has such an event
SKIP_HISTORY = False  # the shop has no orders from before this service


def to_request(event: Event) -> Request | None:
    """Return the event's request, or `None` if it needs none."""
    match event:
        case OrderPlaced():
            return ChargeRequested(
                subject=event.subject,
                customer=event.customer,
                amount_cents=event.total_cents,
                currency=event.currency,
                payment_token=event.payment_token,
                email=event.email,
                expires_at=event.expires_at,
            )
        case OrderCancelled():
            return CancelRequested(subject=event.subject)
    raise ParkError(f"{event.type} has no case in mapping.py: add one, then replay")
