"""Checks that accepted work makes progress: events are published and handled, effects succeed, and sagas end."""

import re
import time
from collections.abc import AsyncIterator, Collection

from quicksand.base.project import PROJECT
from quicksand.base.services import SERVICES
from quicksand.clients.database import IS_LATE, Connection, newest_events
from quicksand.clients.prometheus import Prometheus
from quicksand.ops.doctor.findings import Finding, hint, warning
from quicksand.ops.doctor.overdue import Overdue
from quicksand.ops.doctor.symptoms import STOPS_EVENTS, STOPS_SAGAS, Symptom

LATE_SECONDS = 20  # work is late after this time, which is longer than a restart or a switchover
MIN_EFFECTS = 3  # fewer failing effects of a kind are a warning, not a symptom
UNPUBLISHED = """
    SELECT count(DISTINCT subject) AS subjects, extract(epoch FROM now() - min(created_at)) AS seconds,
           bool_and(outbox_blocked.subject IS NOT NULL) AS blocked
    FROM outbox LEFT JOIN outbox_blocked USING (subject)
    WHERE published_at IS NULL AND created_at < now() - make_interval(secs => $1)
"""
BLOCKED = """
    SELECT subject, type, reason, (SELECT count(*) FROM outbox_blocked) AS subjects
    FROM outbox_blocked JOIN outbox USING (subject)
    WHERE published_at IS NULL AND created_at < now() - interval '3 seconds' ORDER BY seq LIMIT 1
"""
# A subquery for recent effects. An id has the time of its first cause, so an old saga's effect is found by its event.
RECENT_EFFECTS = f"""(
    SELECT id, kind, subject, attempt - untried AS tries, done_at, outcome FROM (
        (SELECT * FROM effects ORDER BY id DESC LIMIT {{}})
        UNION ALL SELECT effects.* FROM (
            SELECT subject FROM outbox WHERE {IS_LATE} ORDER BY created_at DESC LIMIT 5000
        ) AS event, LATERAL (SELECT * FROM effects WHERE subject = event.subject ORDER BY seq DESC LIMIT 10) AS effects
    ) AS found GROUP BY 1, 2, 3, 4, 5, 6
) AS recent"""  # noqa: S608  a constant
# The late effects (external calls) of each kind, and whether newer effects of that kind succeed.
# - An open effect's `outcome` is its last error. Effects that are due but untried count too, as behind an open breaker.
# - A subject (aggregate) whose long job is still running is not late. That condition is copied from
#   `chassis.effects.leases.BUSY_SUBJECTS`, because importing the module would double this command's start-up time.
# - Successes are searched only among the newest rows, because `done_at` has no index.
EFFECTS = f"""
    WITH late AS (
        SELECT kind, count(*) AS effects, extract(epoch FROM now() - min(created_at)) AS seconds,
               max(created_at) AS newest, mode() WITHIN GROUP (ORDER BY outcome) AS error,
               bool_and(outcome LIKE '%the call has exceeded its timeout%') AS time_out
        FROM effects
        WHERE open AND created_at < now() - make_interval(secs => $1) AND (outcome IS NOT NULL OR due_at < now())
          AND subject NOT IN (
              SELECT subject FROM effects WHERE open AND due_at > now() AND attempt - untried <= 2
                AND (leased_until > now() OR outcome = 'interrupted by a shutdown'))
        GROUP BY kind HAVING count(outcome) > 0 OR min(due_at) < now() - make_interval(secs => $1)
    )
    SELECT *, EXISTS (
        SELECT FROM {RECENT_EFFECTS.format(10000)}
        WHERE recent.kind = late.kind AND done_at > late.newest + interval '5 seconds' AND outcome = 'done'
    ) AS others_succeed
    FROM late ORDER BY effects DESC
"""  # noqa: S608  constants
# Effects that were given up recently. Giving up counts as an attempt, so `tries = 1` means that no call was made.
GIVEN_UP = f"""
    SELECT kind, count(*) AS effects, count(*) FILTER (WHERE tries = 1) AS never_called,
           (array_agg(subject ORDER BY done_at DESC))[1] AS latest, extract(epoch FROM now() - max(done_at)) AS seconds
    FROM {RECENT_EFFECTS.format(50000)}
    WHERE outcome = 'given up' AND done_at > now() - interval '1 day' GROUP BY kind ORDER BY effects DESC
"""  # noqa: S608  constants
# The latest rejected repeat. Only the newest events are searched, because `type` has no index.
REJECTED_REPEAT = f"""
    SELECT subject, data ->> 'reason' AS reason, count(*) OVER () AS repeats
    FROM {newest_events(50000)} AS recent
    WHERE type LIKE '%.repeat\\_rejected.v1' AND created_at > now() - interval '1 day' ORDER BY seq DESC LIMIT 1
"""  # noqa: S608  a constant
QUEUED = 'rabbitmq_detailed_queue_messages{queue=~".+[.]p[0-9]+"}'
UNHANDLED = f"""
    sum by (service) (label_replace(
        {QUEUED} and min_over_time({QUEUED}[45s]) > 0 and {QUEUED} offset 45s, "service", "$1", "queue", "(.+)[.].+"
    )) unless sum by (service) (increase(messages_processed_total[45s])) > 0
"""


async def outbox(service: str, connection: Connection) -> AsyncIterator[Symptom | Finding]:
    """Report the events that stay unpublished, and the oldest one that the broker rejects."""
    if row := await connection.fetchrow(BLOCKED):
        others = f" (and events of {row['subjects'] - 1} more)" if row["subjects"] > 1 else ""
        event = f"{row['type']} of {PROJECT.subject} {row['subject']}{others}"
        reason = row["reason"].partition("\n")[0]
        commands = f"quicksand outbox list {service} shows them, and outbox drop deletes them"
        yield warning(service, f"the broker rejects {event}: {reason}; {commands}", "OutboxBlocked")
    [late] = await connection.fetch(UNPUBLISHED, LATE_SECONDS)
    if late["subjects"]:
        what = (
            f"{late['subjects']} stuck for up to {late['seconds']:.0f} s, with events that {service} has not published"
        )
        runbooks = {"OutboxBlocked", "BrokerDrift"} if late["blocked"] else STOPS_EVENTS - {"CircuitBreakerOpen"}
        yield Symptom(PROJECT.subjects, what, "OutboxStalled", suspects={service}, runbooks=runbooks)


async def effects(service: str, connection: Connection) -> AsyncIterator[Symptom | Finding]:
    """Yield a symptom for each kind of effect that keeps failing, and warnings for backlogs and other failures."""
    for row in await connection.fetch(EFFECTS, LATE_SECONDS):
        what = f"the effect '{row['kind']}' keeps failing"
        waiting = f"{row['effects']} pending for up to {row['seconds']:.0f} s"
        if row["error"] is None:
            yield warning(service, f"the effect '{row['kind']}' has a backlog, with {waiting}", "EffectsStalled")
            continue
        error = row["error"].partition("\n")[0]
        if row["effects"] >= MIN_EFFECTS and not row["others_succeed"]:
            yield Symptom(service, f"{what}, with {waiting}", "EffectsStalled", error)
        what = f"retries the effect '{row['kind']}'"
        if row["time_out"] and not row["others_succeed"]:
            what = f"every call of the effect '{row['kind']}' times out"
        yield warning(service, f"{what}, with {waiting}: {error}", "EffectsStalled")
    for row in await connection.fetch(GIVEN_UP):
        what = (
            f"has given up {row['effects']} of its recent effects '{row['kind']}', {row['never_called']} without a call"
        )
        latest = f"the last {row['seconds'] / 60:.0f} min ago, for {PROJECT.subject} {row['latest']}"
        yield hint(service, f"{what}; {latest}", "EffectsGivenUp")


async def rejected_repeats(service: str, connection: Connection) -> AsyncIterator[Symptom | Finding]:
    """Report the requests that `chassis.messaging.reject_repeat` has rejected recently."""
    if row := await connection.fetchrow(REJECTED_REPEAT):
        latest = f"the last for {PROJECT.subject} {row['subject']}: {row['reason']}"
        yield warning(service, f"has rejected {row['repeats']} of its recent requests, {latest}", "RepeatRejected")


def unhandled(prometheus: Prometheus) -> list[Symptom]:
    """Return a symptom for each service that has queued events, and handles none. Raises `StackError`."""
    found = []
    for series in prometheus.at(UNHANDLED, time.time()):
        if (service := series.labels["service"]) in SERVICES:
            what = f"stuck at {service}, which has handled none of its {series.values[0]:.0f} messages for 45 s"
            runbooks = STOPS_EVENTS - {"CircuitBreakerOpen"}
            found.append(Symptom(PROJECT.subjects, what, "MessageAgeHigh", suspects={service}, runbooks=runbooks))
    return found


def unfinished(overdue: Collection[Overdue]) -> list[Symptom]:
    """Return one symptom for all overdue sagas. The services that the sagas wait for are the suspected causes."""
    if not overdue:
        return []
    named = {word for subject in overdue for wait in subject.waits for word in re.findall(r"\w[\w.]*", wait)}
    what = f"{len(overdue)} unfinished, up to {max(one.overdue_seconds for one in overdue):.0f} s past the deadline"
    return [Symptom(PROJECT.subjects, what, "", suspects=named & SERVICES.keys(), runbooks=STOPS_SAGAS)]
