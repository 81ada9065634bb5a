"""The notification service's step of the saga: each consumed event becomes a stored request to send an email.

`mapping.py` says which email an event causes. After the commit, `MailSender` in `effects.py` sends it.
"""

from uuid import UUID

from chassis.data import Changes
from chassis.effects import request
from chassis.messaging import Consumer, Envelope, Event, reject_repeat
from chassis.personal import ERASED, ErasureParticipant, ErasureRequested
from chassis.telemetry import get_logger
from notification.effects import SendMail
from notification.events import CONTRACT
from notification.mapping import EVENTS, KINDS, SKIP_HISTORY, to_request
from notification.metrics import Duplicates
from notification.models import AddressCorrection, Notification, notification_id
from notification.published import RepeatRejected


def _id_without_key(envelope: Envelope) -> UUID:
    """Return the id of the row that `notify` will probably need, so that one statement can lock a whole batch's rows.

    An email with a `key` has another id, and `notify` locks that row itself.
    """
    return notification_id(envelope.subject, KINDS.get(envelope.type, envelope.type))


consumer = Consumer(CONTRACT, Notification, key=_id_without_key, timeout_seconds=1)


@consumer.on(*EVENTS, skip_history=SKIP_HISTORY)
async def notify(event: Event, changes: Changes) -> None:
    """Request the email, unless the address was erased, or an email with this subject id, kind and key exists."""
    wanted = to_request(event)
    if wanted is None or wanted.email == ERASED:
        return
    kind = KINDS[event.type]
    id_ = notification_id(event.subject, kind, wanted.key)
    digest = wanted.digest(id_)  # tells a duplicate from another email with the same id
    notification = await changes.locked_or_draft(
        Notification,
        id_,
        order_id=event.subject,
        kind=kind,
        key=wanted.key,
        customer=wanted.customer,
        email=wanted.email,
        variables_digest=digest,
    )
    if notification.apply(wanted, changes):
        request(changes, notification, SendMail.of(wanted, kind, event.subject), tenant=wanted.customer)
    elif notification.variables_digest in (None, digest):
        get_logger().info("ignored a duplicate request", kind=kind, key=wanted.key)
        changes.state(Duplicates).count += 1
    else:
        reason = f"an earlier email {kind} had the same key and other variables: give each its own key in mapping.py"
        reject_repeat(changes, notification, RepeatRejected.of(notification, reason=reason))


# A copy of this service takes part in erasures of personal data only if its contract subscribes to them.
if ErasureRequested.type in CONTRACT.homes:
    erasures = ErasureParticipant(
        consumer, subjects=[Notification.order_id, AddressCorrection.order_id], also=["variables_digest"]
    )
