"""Parking: an event or an effect that cannot be handled now is kept in Postgres.

Its subject is quarantined in this service: later events of the subject are kept behind it. Other subjects are not
affected. The reason of its first row says whether it is retried (`retries`), or waits for a person.
"""

from dataclasses import asdict, dataclass
from uuid import UUID

from sqlalchemy import text
from sqlalchemy.exc import DBAPIError

from chassis.data import ParkError, Transaction
from chassis.messaging import metrics
from chassis.messaging.events import MalformedEventError
from chassis.schema.tables import BEHIND, RETRYING
from chassis.telemetry import get_logger
from chassis.values import printable

PARK = text("""
    INSERT INTO parked (id, source, type, subject, body, reason)
    VALUES (:id, :source, :type, :subject, :body, :reason)
    ON CONFLICT (id) DO UPDATE SET reason = excluded.reason
""")
# It locks an existing row, so that a concurrent replay does not lift the quarantine.
QUARANTINE = text("""
    INSERT INTO quarantine (subject) VALUES (:subject) ON CONFLICT (subject) DO UPDATE SET subject = excluded.subject
""")

PERMANENT = (ParkError, MalformedEventError)


@dataclass(frozen=True)
class Parked:
    """An event or effect to park. `source` is the publishing service or `effect`; an unknown `subject` is `None`."""

    id: UUID
    source: str
    type: str
    subject: UUID | None
    body: bytes


async def park(transaction: Transaction, parked: Parked, reason: str) -> None:
    """Park it in this transaction, and quarantine its subject if that is known."""
    texts = {"source": printable(parked.source), "type": printable(parked.type), "reason": printable(reason)}
    await transaction.access.fetch(PARK, {**asdict(parked), **texts})
    if parked.subject is not None:
        await transaction.access.fetch(QUARANTINE, {"subject": parked.subject})
    report(parked, reason)


def report(parked: Parked, reason: str) -> None:
    """Log it, and count it if it waits for a person."""
    fields = {"parked_id": parked.id, "source": parked.source, "type": parked.type, "subject": parked.subject}
    if reason.startswith(RETRYING):
        get_logger().warning("an event failed, and will be retried", error=reason.removeprefix(RETRYING), **fields)
    elif reason == BEHIND:
        get_logger().info(f"an event {BEHIND}", **fields)
    else:
        metrics.parked(parked.source, parked.type)
        get_logger().error("parked", reason=reason, **fields)


def described(error: Exception) -> str:
    """The error's class and message. Of an error of the server, its own, followed by the statement."""
    if isinstance(error, DBAPIError) and error.orig is not None and (cause := error.orig.__cause__) is not None:
        return printable(f"{type(cause).__name__}: {cause}\n[SQL: {error.statement}]")
    return printable(f"{type(error).__name__}: {error}")


def reason_for(error: Exception) -> str:
    """The reason of an event that has failed with this error. It is retried, unless that cannot help."""
    return described(error) if isinstance(error, PERMANENT) else RETRYING + described(error)
