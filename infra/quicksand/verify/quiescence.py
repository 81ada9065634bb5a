"""Waits for quiescence: the state in which nothing is in flight, so that anything missing is lost.

Quiescence requires two equal samples, a second apart, with no ready or unacknowledged message, unpublished event, open
effect, due timer, retried event or pending saga (if the project counts sagas). Timers and effects that poll an external
system are ignored for their first five seconds.

The broker's count of unacknowledged messages can be stale. The count is trusted if the databases show that every event
has reached every subscriber. Otherwise the sample must stay the same for `STATISTICS_AGE_SECONDS`.
"""

import asyncio
import math
import sys
import time
from collections import Counter
from collections.abc import Awaitable, Callable, Collection
from dataclasses import dataclass, field, replace

from quicksand.base.project import PROJECT
from quicksand.base.services import SIDECARS
from quicksand.clients.broker import STATISTICS_AGE_SECONDS, Broker, subscriptions
from quicksand.clients.database import INBOX_EVENTS, Node, from_each, kept_since, with_timers
from quicksand.verify import project
from quicksand.verify.backlog import Backlog, subscribers_of
from quicksand.verify.report import Result

INTERVAL_SECONDS = 1.0
DEFAULT_TIMEOUT_SECONDS = 60.0  # by default, give up when the backlog has reached no new minimum for this long
CONFIRMATION_SECONDS = 2 * STATISTICS_AGE_SECONDS  # the minimum time allowed for confirming that a system is quiet
QUEUED = "messages in queues"

# $1 lists the effect kinds that poll. Effects queued behind a dead-lettered effect wait for an operator, and are
# skipped.
OPEN = """
    SELECT (SELECT count(*) FROM outbox WHERE published_at IS NULL) AS outbox,
           (SELECT count(*) FROM effects
            WHERE open AND (kind <> ALL($1::text[]) OR created_at < now() - interval '5 seconds')
              AND subject NOT IN (SELECT parked.subject FROM parked JOIN effects USING (id) WHERE outcome = 'parked')
           ) AS effects,
           (SELECT count(*) FROM effects
            WHERE open AND attempt = untried + 1 AND leased_until > now() AND isfinite(leased_until)
              AND kind <> ALL($1::text[])) AS first_calls
"""
DUE = """
    SELECT count(*) FROM timers
    WHERE due_at <= now() AND (kind <> ALL($1::text[]) OR error IS NOT NULL OR due_at < now() - interval '5 seconds')
"""
RETRIED = """
    SELECT count(*) FROM (
        SELECT FROM parked GROUP BY subject
        HAVING bool_and(state <> 'dead')
           AND NOT bool_or(ARRAY[id::text, subject::text] && $1::text[])
    ) AS subjects
"""
INTAKE = "SELECT count(*) FROM chassis_intake"
PUBLISHED = "SELECT type, count(*) FROM outbox WHERE id >= $1 GROUP BY type"
RECEIVED = f"SELECT type, count(*), sum(seen) AS seen FROM {INBOX_EVENTS} WHERE id >= $1 GROUP BY type"  # noqa: S608  a constant


@dataclass(frozen=True)
class Sample:
    """The work in flight at one moment. `deliveries` and `undelivered` count each event once per subscriber.

    `is_working` is true if an effect's first attempt is running, or if the function `wait` has recently seen progress.
    """

    waiting: dict[str, int]
    undelivered: int
    published: int
    deliveries: int
    is_working: bool = field(default=False, compare=False)

    @property
    def progress(self) -> tuple[int, ...]:
        """Counters that change when work arrives or is done.

        Queue depths are left out, because their statistics lag.
        """
        return self.published, self.deliveries, *(count for what, count in self.waiting.items() if what != QUEUED)

    @property
    def quiet(self) -> bool:
        """Whether nothing is known to be in flight."""
        return not any(self.waiting.values())

    @property
    def waiting_for(self) -> str:
        parts = self.waiting | {"missing deliveries": self.undelivered}
        return ", ".join(f"{what}: {count:,}" for what, count in parts.items() if count) or "a second equal sample"


async def take_sample(primary: Node, broker: Broker, explained: Collection[str] = ()) -> Sample:
    """Sample the work in flight.

    Queues are read last, so that an event moving from an outbox to a queue is not missed.
    """
    since, subscribers = await kept_since(primary), subscriptions()
    retried = await from_each(primary, RETRIED, list(explained))
    polls = project.invariants().polls
    intakes = await from_each({name: primary[name] for name in SIDECARS}, INTAKE)
    opened = await from_each(primary, OPEN, polls)
    due = await from_each(await with_timers(primary), DUE, polls)
    count_pending = project.invariants().pending
    with project.reporting_errors("pending"):
        pending = await count_pending(primary) if count_pending else 0
    outboxes = await from_each(primary, PUBLISHED, since)
    inboxes = await from_each(primary, RECEIVED, since)
    received = Counter({(service, row["type"]): row["count"] for service, rows in inboxes.items() for row in rows})
    undelivered = sum(
        max(0, row["count"] - received[subscriber, row["type"]])
        for publisher, rows in outboxes.items()
        for row in rows
        for subscriber in subscribers[publisher].get(row["type"], ())
    )
    waiting = {
        f"pending {PROJECT.subjects}": pending,
        f"{PROJECT.subjects} whose events are retried": sum(row["count"] for [row] in retried.values()),
        **{f"events of {name}'s application": row["count"] for name, [row] in intakes.items()},
        "events in outboxes": sum(row["outbox"] for [row] in opened.values()),
        "open effects": sum(row["effects"] for [row] in opened.values()),
        "due timers": sum(row["count"] for [row] in due.values()),
        QUEUED: await broker.unacknowledged() + sum((await broker.ready()).values()),
    }
    published = sum(row["count"] for rows in outboxes.values() for row in rows)
    deliveries = sum(row["seen"] for rows in inboxes.values() for row in rows)
    return Sample(waiting, undelivered, published, deliveries, any(row["first_calls"] for [row] in opened.values()))


async def wait(sampling: Callable[[], Awaitable[Sample]], seconds: float | None) -> tuple[Sample, Result]:
    """Wait for quiescence: for at most `seconds`, or with `None` while the backlog shrinks. Print the progress.

    Return the last sample, and the result of invariant 0 ("nothing is in flight").
    """
    started = since = counted_from = time.monotonic()
    limit, progressed_at = DEFAULT_TIMEOUT_SECONDS if seconds is None else seconds, -math.inf
    sample, last_printed = await sampling(), ""
    smallest = _sizes(sample)
    while not (sample.quiet and time.monotonic() - since >= _stable_seconds(sample)):
        if not sample.quiet and sample.waiting_for != last_printed:
            last_printed = sample.waiting_for
            say(f"waiting for quiescence: {last_printed}")
        if (now := time.monotonic()) - counted_from > (max(limit, CONFIRMATION_SECONDS) if sample.quiet else limit):
            is_working = sample.is_working or now - progressed_at < limit / 2
            return replace(sample, is_working=is_working), _result(sample, now - started, reached=False)
        await asyncio.sleep(INTERVAL_SECONDS)
        before, sample = sample, await sampling()
        if sample != before:
            since = time.monotonic()
        if sample.progress != before.progress:
            progressed_at = since
        if seconds is None and (sizes := [*map(min, smallest, _sizes(sample), strict=False)]) != smallest:
            smallest, counted_from = sizes, since
    return sample, _result(sample, time.monotonic() - started, reached=True)


async def observe(primary: Node, broker: Broker) -> Backlog:
    """Find the services with empty queues. Reads twice, because the statistics of unacknowledged messages lag."""
    times = {name: row[0] for name, [row] in (await from_each(primary, "SELECT now()")).items()}
    busy = {*await broker.ready()}
    await asyncio.sleep(STATISTICS_AGE_SECONDS)
    busy |= {*await broker.held(), *await broker.ready()}
    return Backlog(times, primary.keys() - subscribers_of(busy))


def _sizes(sample: Sample) -> list[int]:
    """Return the backlog's total and its parts.

    The parts show progress even when queued events only turn into effects.
    """
    return [sum(sample.waiting.values()), *sample.waiting.values()]


def _stable_seconds(sample: Sample) -> float:
    """Return how long the sample must stay unchanged to prove quiescence."""
    return STATISTICS_AGE_SECONDS if sample.undelivered else INTERVAL_SECONDS


def _result(sample: Sample, seconds: float, *, reached: bool) -> Result:
    counts = {"events": sample.published, "deliveries": sample.deliveries}
    result = Result(0, "rest", counts, remark=f"after {seconds:.1f} s")
    if not reached:
        result.blame(f"not reached in {seconds:.0f} s, still in flight", [sample.waiting_for])
    return result


def say(words: str) -> None:
    """Print to stderr, because a program may parse the report on stdout."""
    print(words, file=sys.stderr, flush=True)
