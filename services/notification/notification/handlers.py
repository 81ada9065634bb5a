"""The handler of the consumed events. `mapping.py` says what to send."""

from uuid import UUID

from chassis.data import Changes
from chassis.effects import request
from chassis.messaging import Consumer, Envelope, Event
from chassis.personal import ERASED, ErasureParticipant, ErasureRequested
from chassis.telemetry import get_logger
from notification.effects import SendMail
from notification.events import CONTRACT
from notification.mapping import EVENTS, KINDS, SKIP_HISTORY, to_request
from notification.metrics import Duplicates
from notification.models import Notification, notification_id


def _id_without_key(envelope: Envelope) -> UUID:
    """Return the id of the row to lock before the handler runs. For an email with a `key`, `notify` locks another."""
    return notification_id(envelope.subject, KINDS.get(envelope.type, envelope.type))


consumer = Consumer(CONTRACT, Notification, key=_id_without_key, timeout_seconds=1)
if ErasureRequested.type in CONTRACT.homes:
    erasures = ErasureParticipant(consumer, subjects=[Notification.order_id])


@consumer.on(*EVENTS, skip_history=SKIP_HISTORY)
async def notify(event: Event, changes: Changes) -> None:
    """Request the email, unless the address was erased, or an email with this subject id, kind and key exists."""
    wanted, kind = to_request(event), KINDS[event.type]
    if wanted is None or wanted.email == ERASED:
        return
    notification = await changes.locked_or_draft(
        Notification,
        notification_id(event.subject, kind, wanted.key),
        order_id=event.subject,
        kind=kind,
        key=wanted.key,
        customer=wanted.customer,
        email=wanted.email,
    )
    if notification.apply(wanted, changes):
        request(changes, notification, SendMail.of(wanted, kind, event.subject), tenant=wanted.customer)
    else:
        get_logger().info("ignored a duplicate request", kind=kind, key=wanted.key)
        changes.state(Duplicates).count += 1
