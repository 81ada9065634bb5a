"""Finds out whether sagas have ended in all services (*termination detection*).

Each service reports its unfinished work, and the events that it has sent and received, from one snapshot. The snapshots
are taken at different times. But if no service had work, and no event was sent on one side of them and received on the
other, then nothing was left that could continue a saga.
"""

from collections.abc import Iterator, Mapping

from sqlalchemy import text

from chassis.data import Transaction
from chassis.data.ids import first_id
from chassis.personal.events import ErasureRequested, Report

# A service may have another table that is called `timers`.
SERVICE = text("""
    SELECT (SELECT min(applied_at) FROM applied_migrations) AS created_at, count(*) = 2 AS has_timers FROM pg_attribute
    WHERE attrelid = to_regclass('timers') AND attname IN ('aggregate_id', 'next_attempt_at')
""")
ACTIVITY = text("""
    SELECT 'sent' AS kind, id, type AS name FROM outbox WHERE subject = ANY(CAST(:ids AS uuid[])) AND id >= :since
    UNION ALL SELECT 'received', id, source FROM inbox WHERE subject = ANY(CAST(:ids AS uuid[])) AND id >= :since
    UNION ALL SELECT 'unpublished', subject, type FROM (
        SELECT * FROM outbox WHERE subject = ANY(CAST(:ids AS uuid[])) OFFSET 0) AS own WHERE published_at IS NULL
    UNION ALL SELECT 'parked', subject, type FROM parked WHERE subject = ANY(CAST(:ids AS uuid[]))
    UNION ALL SELECT 'pending', subject, 'the effect ' || kind FROM effects
        WHERE subject = ANY(CAST(:ids AS uuid[])) AND done_at IS NULL
""")
WITH_TIMERS = text(f"""{ACTIVITY.text}
    UNION ALL SELECT 'pending', aggregate_id, 'the timer ' || kind FROM timers
        WHERE aggregate_id = ANY(CAST(:ids AS uuid[]))
""")  # noqa: S608  a constant


async def read(transaction: Transaction, request: ErasureRequested) -> Report:
    [service] = await transaction.access.fetch(SERVICE, {})
    report = Report(joined=first_id(service.created_at))
    parameters = {"ids": request.subjects, "since": request.since}
    for row in await transaction.access.fetch(WITH_TIMERS if service.has_timers else ACTIVITY, parameters):
        if row.kind == "sent":
            report.sent[row.id] = row.name
        elif row.kind == "received":
            report.received[row.id] = row.name
        else:
            report.unfinished.append(f"{row.name} of {row.id} is {row.kind}")
    return report


def unfinished(reports: Mapping[str, Report]) -> Iterator[str]:
    """Why the sagas may not have ended, by the reports of all services."""
    for service, report in sorted(reports.items()):
        yield from (f"{service}: {each}" for each in report.unfinished)
    for service, report in sorted(reports.items()):
        for id_, type_ in (each for other in reports.values() for each in other.sent.items()):
            if type_ in report.consumes and id_ >= report.joined and id_ not in report.received:
                yield f"{service}: {type_} {id_} has not arrived"
        for id_, source in report.received.items():
            if source in reports and id_ not in reports[source].sent:
                yield f"{source}: its report lacks the event {id_}"
