"""Finds out whether a user's sagas have ended in all services (*termination detection*), before an erasure.

Each service reports its unfinished work, and the events that it has sent and received, from one snapshot. The snapshots
are taken at different times. The sagas have ended if no service had work, and the reports agree: every sent event was
received, and every received event was sent.
"""

from collections.abc import Iterator, Mapping
from datetime import UTC, datetime
from functools import cache
from uuid import UUID

from sqlalchemy import TextClause, text

from chassis.data import Transaction
from chassis.data.ids import first_id
from chassis.personal.events import ErasureRequested, Report
from chassis.schema.maintenance import HAS_TIMERS

SERVICE = text(f"""
    SELECT (SELECT min(applied_at) FROM applied_migrations) AS created_at, ({HAS_TIMERS.text}) AS has_timers,
           to_regclass('chassis_intake') IS NOT NULL AS has_intake
""")  # noqa: S608  a constant
# Recent events are selected by UUIDv7 id or by timestamp, because an id has the time of the event's first cause.
ACTIVITY = text("""
    SELECT 'sent' AS kind, id, type AS name, created_at AS at FROM outbox
        WHERE subject = ANY(CAST(:ids AS uuid[])) AND (id >= :since OR created_at >= :since_at)
    UNION ALL SELECT 'received', id, source, NULL FROM inbox
        WHERE subject = ANY(CAST(:ids AS uuid[])) AND (id >= :since OR handled_at >= :since_at)
    UNION ALL SELECT 'unpublished', subject, type, NULL FROM (
        SELECT * FROM outbox WHERE subject = ANY(CAST(:ids AS uuid[])) OFFSET 0) AS own WHERE published_at IS NULL
    UNION ALL SELECT 'parked', subject, type, NULL FROM parked WHERE subject = ANY(CAST(:ids AS uuid[]))
    UNION ALL SELECT 'pending', subject, 'the effect ' || kind, NULL FROM effects
        WHERE subject = ANY(CAST(:ids AS uuid[])) AND done_at IS NULL
""")
TIMERS = text("""
    SELECT 'pending', aggregate_id, 'the timer ' || kind, NULL FROM timers
    WHERE aggregate_id = ANY(CAST(:ids AS uuid[]))
""")
# `chassis_intake` holds the events of a sidecar's application until they reach the outbox. Any earlier event there
# counts as unfinished work, because it may begin a saga of the user that no service knows yet.
INTAKE = text("""
    (SELECT 'unpublished', subject, type, CAST(NULL AS timestamptz) FROM chassis_intake
     WHERE committed_at <= :before OR subject = ANY(CAST(:ids AS uuid[])) LIMIT 1)
""")


@cache
def _statement(*, has_timers: bool, has_intake: bool) -> TextClause:
    """Build a single statement, so that all tables are read in one snapshot."""
    parts = [ACTIVITY, *([TIMERS] if has_timers else []), *([INTAKE] if has_intake else [])]
    return text(" UNION ALL ".join(part.text for part in parts))


async def read(transaction: Transaction, request: ErasureRequested) -> Report:
    """Return this service's report on the sagas in `request.subjects`."""
    [service] = await transaction.access.fetch(SERVICE, {})
    report = Report(joined=first_id(service.created_at))
    since_at = datetime.fromtimestamp((request.since.int >> 80) / 1000, UTC)
    parameters = {"ids": request.subjects, "since": request.since, "since_at": since_at, "before": request.before}
    statement = _statement(has_timers=service.has_timers, has_intake=service.has_intake)
    for row in await transaction.access.fetch(statement, parameters):
        if row.kind == "sent":
            report.sent[row.id], report.sent_at[row.id] = row.name, row.at
        elif row.kind == "received":
            report.received[row.id] = row.name
        else:
            report.unfinished.append(f"{row.name} of {row.id} is {row.kind}")
    return report


def unfinished(reports: Mapping[str, Report], since: UUID) -> Iterator[str]:
    """Yield the reasons why the sagas may not have ended, from all reports. Outboxes may lack events before `since`."""
    for service, report in sorted(reports.items()):
        yield from (f"{service}: {each}" for each in report.unfinished)
    for service, report in sorted(reports.items()):
        for other in reports.values():
            for id_, type_ in other.sent.items():
                is_due = type_ in report.consumes and max(id_, first_id(other.sent_at.get(id_))) >= report.joined
                if is_due and id_ not in report.received:
                    yield f"{service}: {type_} {id_} has not arrived"
        for id_, source in report.received.items():
            if source in reports and id_ >= since and id_ not in reports[source].sent:
                yield f"{source}: its report lacks the event {id_}"
