"""Parking: an event or an effect that cannot be handled is kept in Postgres for manual handling.

Its subject is quarantined in this service: later events of the subject are parked, too. Other subjects are not
affected.
"""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from uuid import UUID

from sqlalchemy import text

from chassis.data import Transaction
from chassis.messaging import metrics
from chassis.telemetry import get_logger
from chassis.values import printable

PARK = text("""
    INSERT INTO parked (id, source, type, subject, body, reason)
    VALUES (:id, :source, :type, :subject, :body, :reason)
    ON CONFLICT (id) DO UPDATE SET reason = excluded.reason
""")
QUARANTINE = text("INSERT INTO quarantine (subject) VALUES (:subject) ON CONFLICT DO NOTHING")

MARK = text("""
    UPDATE parked SET reason = :mark || reason WHERE id = ANY(CAST(:ids AS uuid[])) AND NOT starts_with(reason, :mark)
""")

BEHIND = "waits behind an earlier parked event of its subject"
ALIKE = "failed like others, and is tried again: "  # before the reason of an event that `recovery` replays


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
    await transaction.execute(PARK, {**asdict(parked), **texts})
    if parked.subject is not None:
        await transaction.execute(QUARANTINE, {"subject": parked.subject})
    metrics.parked(parked.source, parked.type)
    fields = {"parked_id": parked.id, "source": parked.source, "type": parked.type, "subject": parked.subject}
    get_logger().error("parked", reason=reason, **fields)


async def mark(transaction: Transaction, ids: Sequence[UUID]) -> None:
    """Mark parked events as victims of a systemic fault, so that they are replayed without a person."""
    if ids:
        await transaction.execute(MARK, {"ids": ids, "mark": ALIKE})
