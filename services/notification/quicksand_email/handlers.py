"""Each consumed event becomes a stored request to send an email.

The service's `Kind`s say which emails an event causes. After the commit, `MailSender` in `effects.py` sends them.
"""

from uuid import UUID

from sqlalchemy import select

from chassis.data import ParkError, Transaction
from chassis.effects import request
from chassis.messaging import Consumer, Contract, Envelope, Event, reject_repeat
from chassis.personal import ERASED
from chassis.telemetry import get_logger
from quicksand_email.inputs import MailRequested
from quicksand_email.kinds import Catalog
from quicksand_email.metrics import Duplicates
from quicksand_email.models import AddressCorrection, Notification, notification_id
from quicksand_email.published import RepeatRejected

REQUESTED = MailRequested(customer="", email="")  # the state table's input, which has no row for a subclass


def consumer(catalog: Catalog, contract: Contract, *, skip_history: bool) -> Consumer:
    """Return a consumer that handles the events of the catalog's kinds."""

    def likely_id(envelope: Envelope) -> UUID:
        """Lets one statement lock a whole batch's rows. `notify` itself locks that of an email with a `key`."""
        kinds = catalog.by_event.get(envelope.type)
        return notification_id(envelope.subject, kinds[0].name if kinds else envelope.type)

    async def request_emails(event: Event, changes: Transaction) -> None:
        for kind in catalog.by_event[event.type]:
            wanted = kind.to_request and kind.to_request(event)
            if wanted and wanted.email != ERASED:
                _check(catalog, wanted)
                await notify(catalog, event.subject, kind.name, wanted, changes)

    events = [first.event for first, *_ in catalog.by_event.values() if first.event]
    result = Consumer(contract, Notification, key=likely_id, timeout_seconds=1)
    result.on(*events, skip_history=skip_history)(request_emails)
    return result


def _check(catalog: Catalog, wanted: MailRequested) -> None:
    """Raise `ParkError` for a mistake in the mapping. A replay of the event then uses the corrected one."""
    if type(wanted) is not catalog.request:
        advice = "let it return the class that Emails has as `request`, then replay"
        raise ParkError(f"mapping.py returns a {type(wanted).__name__}: {advice}")
    if reserved := wanted.variables.keys() & catalog.reserved:
        raise ParkError(f"the service sets the variable {min(reserved)} itself: rename it in mapping.py, then replay")
    if wanted.email and wanted.email.lower() in wanted.key.lower():
        advice = "let mapping.py give the recipient's id or role instead, then replay"
        raise ParkError(f"the email's key contains its address, which no erasure could remove from its id: {advice}")


async def notify(catalog: Catalog, subject: UUID, kind: str, wanted: MailRequested, changes: Transaction) -> None:
    """Request the email, unless one with this subject, kind and key exists."""
    id_ = notification_id(subject, kind, wanted.key)
    digest = wanted.digest(id_)  # tells a duplicate from another email with the same id
    notification = await changes.locked_or_draft(
        Notification,
        id_,
        order_id=subject,
        kind=kind,
        key=wanted.key,
        customer=wanted.customer,
        email=wanted.email,
        variables_digest=digest,
    )
    if notification.apply(REQUESTED, changes):
        request(changes, notification, catalog.effect_of(wanted, kind, subject), tenant=wanted.customer)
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
