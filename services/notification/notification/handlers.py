"""The notification service's step of the saga: each consumed event becomes a stored request to send an email.

`mapping.py` says which email an event causes. After the commit, `MailSender` in `effects.py` sends it.
"""

from uuid import UUID

from sqlalchemy import select

from chassis.data import ParkError, Transaction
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
async def notify(event: Event, changes: Transaction) -> None:
    """Request the email, unless the address was erased, or an email with this subject id, kind and key exists."""
    wanted = to_request(event)
    if wanted is None or wanted.email == ERASED:
        return
    if wanted.email and wanted.email.lower() in wanted.key.lower():
        advice = "let mapping.py give the recipient's id or role instead, then replay"
        raise ParkError(f"the email's key contains its address, which no erasure could remove from its id: {advice}")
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
    elif difference := await _difference(notification, wanted.email, digest, changes):
        reason = f"an earlier email {kind} had the same key and {difference}: give each its own key in mapping.py"
        reject_repeat(changes, notification, RepeatRejected.of(notification, reason=reason))
    else:
        get_logger().info("ignored a duplicate request", kind=kind, key=wanted.key)
        changes.state(Duplicates).count += 1


async def _difference(earlier: Notification, address: str, digest: UUID, changes: Transaction) -> str | None:
    """Say how a request differs from the earlier email with its id. Returns `None` for a duplicate."""
    if earlier.variables_digest not in (None, digest):
        return "other variables"
    if earlier.email == ERASED or earlier.email.lower() == address.lower():
        return None
    corrected = select(AddressCorrection.rejected_recipient).filter_by(
        order_id=earlier.order_id, notification_id=earlier.id
    )
    return None if address.lower() in map(str.lower, await changes.scalars(corrected)) else "another recipient"


# A copy of this service takes part in erasures of personal data only if its contract subscribes to them.
if ErasureRequested.type in CONTRACT.homes:
    erasures = ErasureParticipant(
        consumer, subjects=[Notification.order_id, AddressCorrection.order_id], also=["variables_digest"]
    )
