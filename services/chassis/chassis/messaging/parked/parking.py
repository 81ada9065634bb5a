"""Parking (dead-lettering): an event or an effect (a durable job) that cannot be handled now is stored in Postgres.

The event's subject (the aggregate's id) is then *quarantined* in this service: later events of that subject are parked
behind the first. Other subjects are not affected. The state of the subject's first row says whether that event is
retried (see retries.py), or waits for an operator.
"""

import re
from dataclasses import asdict, dataclass, field
from typing import Literal
from uuid import UUID

from sqlalchemy import text
from sqlalchemy.exc import DBAPIError, IntegrityError

from chassis.data import ParkError, Transaction
from chassis.messaging import metrics
from chassis.messaging.events import MalformedEventError
from chassis.telemetry import get_logger, log_failure
from chassis.values import printable

PARK = text("""
    INSERT INTO parked (id, source, type, subject, body, reason, state, failure_kind, failing_since, retry_at)
    VALUES (:id, :source, :type, :subject, :body, :reason, :state, :failure_kind,
            CASE WHEN :state <> 'waiting' THEN now() END, CASE WHEN :state = 'retrying' THEN now() END)
    ON CONFLICT (id) DO UPDATE SET reason = excluded.reason, state = excluded.state, retries = parked.retries + 1,
        failure_kind = excluded.failure_kind, failing_since = excluded.failing_since, retry_at = excluded.retry_at
""")
# The no-op update locks an existing row, so that a concurrent replay does not lift the quarantine.
QUARANTINE = text("""
    INSERT INTO quarantine (subject) VALUES (:subject) ON CONFLICT (subject) DO UPDATE SET subject = excluded.subject
""")

PERMANENT = (ParkError, MalformedEventError)
# Ids follow from their cause, so a second commit of one cause violates one of these keys.
OUTPUT_KEY = re.compile(r"(effects|outbox_(default|\d{8}))_pkey")
REPEATED = "this event has caused events or effects before, and the inbox has forgotten it: check those, and drop it"
BEHIND = "waits behind an earlier parked event of its subject"


@dataclass(frozen=True)
class Parked:
    """An event or effect to park. `source` is the publishing service or `effect`; an unknown `subject` is `None`."""

    id: UUID
    source: str
    type: str
    subject: UUID | None
    body: bytes


@dataclass(frozen=True)
class Outcome:
    """A parked event's state and reason. `waiting`: behind an earlier event. `dead`: needs an operator."""

    state: Literal["retrying", "waiting", "dead"]
    description: str
    error_class: str = ""
    error: Exception | None = field(default=None, compare=False)  # for the log

    @property
    def reason(self) -> str:
        """The text for an operator."""
        return printable(f"retrying: {self.description}" if self.state == "retrying" else self.description)

    def columns(self, type_: str) -> dict[str, str]:
        """Return the column values to store for an event of this type."""
        kind = f"{type_} {self.error_class}" if self.error_class else ""
        return {"state": self.state, "reason": self.reason, "failure_kind": kind}


WAITING = Outcome("waiting", BEHIND)


async def park(transaction: Transaction, parked: Parked, reason: str) -> None:
    """Dead-letter the event or effect in this transaction, and quarantine its subject if that is known."""
    await store(transaction, parked, Outcome("dead", reason))


async def store(transaction: Transaction, parked: Parked, outcome: Outcome) -> None:
    """Store the event or effect in the state that `outcome` gives, and quarantine its subject if that is known."""
    texts = {"source": printable(parked.source), "type": printable(parked.type), **outcome.columns(parked.type)}
    await transaction.access.fetch(PARK, {**asdict(parked), **texts})
    if parked.subject is not None:
        await transaction.access.fetch(QUARANTINE, {"subject": parked.subject})
    report(parked, outcome)


def report(parked: Parked, outcome: Outcome) -> None:
    """Log a parked event or effect, and count it if it needs an operator."""
    fields = {"parked_id": parked.id, "source": parked.source, "type": parked.type, "subject": parked.subject}
    if outcome.state == "retrying":
        error = outcome.error or RuntimeError(outcome.description)
        log_failure("an event failed, and will be retried", error, error=outcome.description, **fields)
    elif outcome.state == "waiting":
        get_logger().info(f"an event {BEHIND}", **fields)
    else:
        metrics.parked(parked.source, parked.type)
        get_logger().error("parked", reason=outcome.description, exc_info=outcome.error, **fields)


def described(error: Exception) -> str:
    """Return the error's class and message. For a database error, return the driver's error and the statement."""
    if isinstance(error, DBAPIError) and error.orig is not None and (cause := error.orig.__cause__) is not None:
        return printable(f"{type(cause).__name__}: {cause}\n[SQL: {error.statement}]")
    return printable(f"{type(error).__name__}: {error}")


def outcome_of(error: Exception) -> Outcome:
    """Return the outcome for an event that has failed with this error: a retry, unless the error is permanent."""
    if isinstance(error, IntegrityError) and OUTPUT_KEY.search(str(error.orig)):
        error = ParkError(REPEATED)
    description = described(error)
    error_class = description.partition(":")[0]
    return Outcome("dead" if isinstance(error, PERMANENT) else "retrying", description, error_class, error)
