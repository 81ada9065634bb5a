"""Periodic maintenance of a service's database: metrics, daily partitions, deletion of old rows."""

import math
import time
from collections.abc import Awaitable, Callable
from typing import cast

from sqlalchemy import text

from chassis.data import Database
from chassis.runtime import Loop, Looping, Shared
from chassis.runtime.health import Health
from chassis.schema import metrics
from chassis.schema.days import rotate_days
from chassis.schema.deleting import delete_all, deletion
from chassis.schema.snapshots import OLDEST_XMIN, SnapshotAge
from chassis.schema.tables import INBOX_RETENTION_DAYS, OUTBOX_RETENTION_DAYS
from chassis.telemetry import get_logger

SAMPLE_SECONDS = 2.0
MAINTENANCE_SECONDS = 3600.0

# `OFFSET 0` prevents a join. A join that was planned while `outbox_blocked` was empty would later take quadratic time.
SAMPLE = text("""
    WITH subjects AS (SELECT count(*) AS events, bool_and(state <> 'dead') AS retried FROM parked GROUP BY subject)
    SELECT (SELECT count(*) FROM outbox WHERE published_at IS NULL) AS outbox_pending,
           coalesce((SELECT extract(epoch FROM now() - min(created_at)) FROM outbox WHERE published_at IS NULL), 0)
               AS outbox_age,
           coalesce((SELECT extract(epoch FROM now() - min(created_at)) FROM outbox WHERE published_at IS NULL
               AND NOT EXISTS (SELECT FROM outbox_blocked WHERE outbox_blocked.subject = outbox.subject OFFSET 0)), 0)
               AS backlog_age,
           (SELECT count(*) FROM outbox_blocked) AS outbox_blocked,
           (SELECT coalesce(sum(events), 0) FROM subjects WHERE NOT retried) AS parked,
           (SELECT count(*) FROM subjects WHERE retried) AS retrying,
           (SELECT count(*) FROM quarantine) AS quarantined,
           least((SELECT nullif(rolconnlimit, -1) FROM pg_roles WHERE rolname = current_user),
                 (SELECT nullif(datconnlimit, -1) FROM pg_database WHERE datname = current_database()),
                 CAST(current_setting('max_connections') AS integer)) AS connection_limit
""")
SAMPLE_DRAINED = text(SAMPLE.text.replace("published_at IS NULL", "false"))
# If a process freezes between two messages of a statement (the driver flushes after "parse"), its session counts as
# active. idle_in_transaction_session_timeout does not end such a session, and the locks stay. So other instances end
# the session.
# This statement also reads the oldest snapshot, because `SAMPLE` is skipped while the database has no writes.
END_FROZEN = text(f"""
    SELECT count(pg_terminate_backend(pid)), ({OLDEST_XMIN}) FROM pg_stat_activity
    WHERE usename = current_user AND datname = current_database() AND state = 'active' AND wait_event = 'ClientRead'
      AND state_change < clock_timestamp() - make_interval(secs => :seconds)
""")  # noqa: S608  a constant
OLD = "now() - make_interval(days => :days)"
OLD_ID = f"CAST(rpad(lpad(to_hex(CAST(extract(epoch FROM {OLD}) * 1000 AS bigint)), 12, '0'), 32, '0') AS uuid)"
DROP_KEYS = deletion("idempotency", f"created_at < {OLD}")
DROP_SUSPECTS = deletion("suspects", f"tried_at < {OLD}")
DROP_MEMBERS = deletion("members", f"expires_at < {OLD}")
# `done_at` has no index, so the primary key finds the candidates: the UUIDv7 of an effect (a durable job) is always
# older than its `done_at`. Dead-lettered (parked) effects are kept, because a replay needs them.
DROP_EFFECTS = deletion(
    "effects",
    f"id < {OLD_ID} AND done_at < {OLD} AND NOT EXISTS (SELECT FROM parked WHERE parked.id = effects.id)",
)
DROPPED_AFTER_DAYS = {DROP_KEYS: 7, DROP_SUSPECTS: 1, DROP_MEMBERS: 1, DROP_EFFECTS: 30}
# The chassis' table `timers` is recognized by its columns, because a service may have an unrelated table of that name.
HAS_TIMERS = text("""
    SELECT count(*) = 2 FROM pg_attribute
    WHERE attrelid = to_regclass('timers') AND attname IN ('aggregate_id', 'next_attempt_at')
""")
# If a removed job kept its row, a later job of that name would run all times since. The day of grace keeps the runs of
# a job that only another release has, as during a rollout or a rollback.
DROP_REMOVED_JOBS = text("""
    DELETE FROM timers WHERE aggregate_id = CAST(repeat('0', 32) AS uuid) AND kind ^@ 'cron:'
        AND kind <> ALL(CAST(:kinds AS text[])) AND next_attempt_at < now() - INTERVAL '1 day'
    RETURNING kind
""")


class JobKinds(set[str]):
    """The kinds, in the table `timers`, of this release's scheduled jobs. `Cron` puts them into `Database.shared`."""


class DrainedOutbox:
    """A flag in a sidecar's `Database.shared`: all events are published, so the outbox need not be polled.

    Other services skip polls while their database has no writes. A sidecar needs this flag instead, because it shares
    the database with an application that keeps writing.
    """


class Maintenance(Looping):
    """Samples metrics and deletes old data.

    `backlog_seconds` is the age of the oldest unpublished event, ignoring events that a broker's rejection holds up.
    """

    unreachable_seconds = 7.0  # exceeds a planned switchover (2 s) plus the sampling intervals before and after
    frozen_seconds = 7.0  # a running process never takes this long between the messages "parse" and "execute"

    def __init__(self, retention_days: int = OUTBOX_RETENTION_DAYS) -> None:
        self._retention_days = retention_days
        self._responded_at = -math.inf
        self._snapshot_age = SnapshotAge()
        self.backlog_seconds = 0.0
        # A sidecar sets this callback. It returns the number of events that have yet to reach the outbox, and the age
        # of the oldest in seconds.
        self.before_outbox: Callable[[], Awaitable[tuple[int, float]]] | None = None
        self.loops = [
            Loop("sample", self._sample, SAMPLE_SECONDS),
            Loop("maintenance", self._maintain, MAINTENANCE_SECONDS),
        ]

    def join(self, shared: Shared) -> None:
        self._database = shared.get(Database).upkeep
        shared.get(Health).needs("database", lambda: self.reachable)

    @property
    def reachable(self) -> bool:
        """Whether the database has responded recently.

        A short outage is tolerated, because otherwise all instances would become unready at the same time, and the edge
        (the reverse proxy) would reject requests that can wait for a failover.
        """
        return time.monotonic() - self._responded_at < self.unreachable_seconds

    async def _sample(self) -> None:
        statement = SAMPLE_DRAINED if DrainedOutbox in self._database.shared else SAMPLE
        [sample] = await self._database.poll(statement, ages=lambda rows: rows[0].outbox_pending > 0)
        waiting, seconds = await self.before_outbox() if self.before_outbox else (0, 0)
        metrics.OUTBOX_PENDING.set(sample.outbox_pending + waiting)
        metrics.OUTBOX_AGE.set(max(sample.outbox_age, seconds))
        metrics.OUTBOX_BACKLOG_AGE.set(max(sample.backlog_age, seconds))
        metrics.OUTBOX_BLOCKED.set(sample.outbox_blocked)
        metrics.PARKED.set(sample.parked)
        metrics.RETRYING.set(sample.retrying)
        metrics.QUARANTINED.set(sample.quarantined)
        metrics.CONNECTION_LIMIT.set(sample.connection_limit)
        [[ended, xmin]] = await self._database.fetch(END_FROZEN, {"seconds": self.frozen_seconds})
        metrics.SNAPSHOT_AGE.set(self._snapshot_age.seconds(xmin))
        if ended:
            get_logger().warning("ended the sessions of a frozen process", sessions=ended)
        self.backlog_seconds = float(sample.backlog_age)
        self._responded_at = time.monotonic()

    async def _maintain(self) -> None:
        """Create and drop partitions, and delete old rows. Every instance does this: each step is idempotent."""
        await rotate_days(
            self._database, outbox=self._retention_days, inbox=max(INBOX_RETENTION_DAYS, self._retention_days)
        )
        for statement, days in DROPPED_AFTER_DAYS.items():
            await delete_all(self._database, statement, days)
        if (await self._database.fetch(HAS_TIMERS))[0][0]:
            kinds = [*cast("JobKinds", self._database.shared.get(JobKinds, ()))]
            for [kind] in await self._database.fetch(DROP_REMOVED_JOBS, {"kinds": kinds}):
                get_logger().info("forgot a scheduled job that the service no longer has", timer=kind)
