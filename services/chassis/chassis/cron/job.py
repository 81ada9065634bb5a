"""Runs one job. Its next run is a row of `timers`, which is locked and advanced in the transaction of the job's work.

The column `next_attempt_at` says when to run. Alerts and `quicksand verify` look for overdue timers by `due_at`, so
that column holds the time of the job's first failure, or else `NEVER`. Thus neither a long run nor the row of a job
that was removed from the code counts as overdue.
"""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Literal

from pydantic import BaseModel
from sqlalchemy import text

from chassis.cron_times import Schedule
from chassis.data import Database, Transaction
from chassis.data.database import retrying
from chassis.data.errors import is_serialization_failure
from chassis.data.ids import Lineage
from chassis.data.row_security import current_job
from chassis.data.serializable import CONFLICTS_BEFORE_TURN
from chassis.messaging.parked.parking import described
from chassis.messaging.publishing.outbox import Declared
from chassis.runtime.loop import failing_on_foreign_cancellation
from chassis.telemetry import bound, get_logger, log_failure
from chassis.telemetry.masking import mask_rows
from chassis.values.ids import hashed_uuid7

Work = Callable[[datetime, Transaction], Awaitable[bool | None]]
Missed = Literal["latest", "all"]
Lost = Literal["skip", "run"]

WAIT_SECONDS = 1.0  # `run_now` polls for the row lock, because a blocking wait would exceed the lock timeout
# The nil UUID, because a job belongs to no aggregate.
NO_ROW = "'00000000-0000-0000-0000-000000000000'"
NEVER = "'9999-01-01Z'"  # not 'infinity', which Postgres before 17 cannot subtract
THIS = f"aggregate_id = {NO_ROW} AND kind = :kind"
# `read_at` is later than every run that the row records, unlike `now()`, which is the transaction's start.
# `version` changes with every write, even one that restores the row's earlier content.
READ = "now() AS now, clock_timestamp() AS read_at, timers.xmin AS version, next_attempt_at"
STORED = text(f"""
    SELECT wanted.kind, {READ}, payload ->> 'schedule' AS schedule
    FROM unnest(CAST(:kinds AS text[])) AS wanted (kind)
    LEFT JOIN timers ON aggregate_id = {NO_ROW} AND timers.kind = wanted.kind
    ORDER BY error IS NOT NULL, next_attempt_at
""")  # noqa: S608  constants of this module
CREATE = text(f"""
    INSERT INTO timers (aggregate_id, kind, payload, correlation_id, due_at, next_attempt_at)
    VALUES ({NO_ROW}, :kind, CAST(:run AS jsonb), {NO_ROW}, {NEVER}, :due) ON CONFLICT DO NOTHING
""")  # noqa: S608  likewise
LOCK = text(f"""
    SELECT CAST(payload AS text) AS run, {READ} FROM timers WHERE {THIS} FOR UPDATE SKIP LOCKED
""")  # noqa: S608  likewise
LOCK_RESTORED = text(f"""
    SELECT CAST(payload AS text) AS run, CAST(payload ->> 'restored_at' AS timestamptz) AS at
    FROM timers WHERE {THIS} AND payload ->> 'restored_at' IS NOT NULL FOR UPDATE
""")  # noqa: S608  likewise
STORE = text(f"""
    UPDATE timers SET payload = CAST(:run AS jsonb), next_attempt_at = :due, due_at = {NEVER}, error = NULL WHERE {THIS}
""")  # noqa: S608  likewise
# Back off for half of the time since the first failure. Skip the update if another instance holds the row, or has done
# the run meanwhile. The payload may also have changed by a commit whose reply was lost.
POSTPONE = text(f"""
    UPDATE timers SET error = :error, due_at = least(due_at, now()),
        payload = CASE WHEN payload = CAST(:read AS jsonb) THEN CAST(:failed AS jsonb) ELSE payload END,
        next_attempt_at = now() + least(greatest((now() - due_at) / 2, INTERVAL '1 second'), INTERVAL '1 minute')
    WHERE {THIS} AND (SELECT next_attempt_at FROM timers WHERE {THIS} FOR UPDATE SKIP LOCKED) <= now()
""")  # noqa: S608  likewise
# Extend the idle-in-transaction timeout by the job's timeout, because a job may spend all its time between two
# statements. If Postgres ended the session, another instance would start the same job.
EXTEND_IDLE_TIMEOUT = text("""
    SELECT set_config(
        name, CAST(least(CAST(setting AS float) + ceil(1000 * CAST(:seconds AS float)), 2e9) AS text), true)
    FROM pg_settings WHERE name = 'idle_in_transaction_session_timeout' AND setting <> '0'
""")


class Run(BaseModel):
    """The payload of a job's row. Other releases read it, so changes must be additive."""

    schedule: str
    due: datetime
    begun: bool = False  # whether the run keeps its due time, because it has failed or has committed a batch
    batches: int = 0  # how many transactions of the run are committed
    restored_at: datetime | None = None  # set by a restore: the runs until then may have happened in the lost time


class LostRunError(Exception):
    """A restore has lost the record of whether a run happened."""


@dataclass(frozen=True)
class Job:
    """The arguments of `Cron.job`, and the decorated function."""

    name: str
    schedule: Schedule
    work: Work
    missed: Missed
    timeout_seconds: float
    repeatable: bool

    @property
    def kind(self) -> str:
        return f"cron:{self.name}"

    async def create(self, database: Database, now: datetime) -> None:
        """Store the first run, unless another instance has."""
        await database.fetch(CREATE, self._row(self.schedule.after(now)))

    async def reschedule(self, database: Database) -> None:
        """Move the next run to the schedule in this release's code, unless the run is due already."""
        async with database.transaction("timers") as transaction:
            for stored in await transaction.access.fetch(LOCK, {"kind": self.kind}):
                if Run.model_validate_json(stored.run).due > stored.read_at:
                    await transaction.access.fetch(STORE, self._row(self.schedule.after(stored.read_at)))

    async def bring_forward(self, database: Database, version: int, due: datetime) -> None:
        """Move the next run to `due`, unless the row's `version` has changed or a failed run awaits its retry."""
        async with database.transaction("timers") as transaction:
            for stored in await transaction.access.fetch(LOCK, {"kind": self.kind}):
                if stored.version == version and Run.model_validate_json(stored.run).due == stored.next_attempt_at:
                    await transaction.access.fetch(STORE, self._row(due))

    async def attempt(self, database: Database, conflicts: int = 0) -> bool:
        """Run the job if it is due, and no other instance runs it. Returns whether work was committed.

        A failure is logged, and postpones the job. Raises only if the table `timers` cannot be used.
        """
        read = failed = None
        try:
            async with database.transaction("timers") as transaction:
                rows = await transaction.access.fetch(LOCK, {"kind": self.kind})
                if not rows or rows[0].next_attempt_at > rows[0].now:
                    return False
                read, transaction.now = rows[0].run, rows[0].now
                run = self._begin(Run.model_validate_json(read), rows[0].now)
                failed = run.model_dump_json()
                self._derive_ids(run, transaction)
                more = await self._call(run.due, transaction)
                following = run.due if more else self.schedule.after(run.due)
                await transaction.access.fetch(
                    STORE, self._row(following, begun=more, batches=run.batches + 1 if more else 0)
                )
        except Exception as error:  # noqa: BLE001  the service's own code may raise anything
            if is_serialization_failure(error) and conflicts < CONFLICTS_BEFORE_TURN:
                return await self.attempt(database, conflicts + 1)
            log_failure("a scheduled job failed, and will be retried", error, job=self.name, error=described(error))
            failure = {"error": mask_rows(described(error)), "read": failed and read, "failed": failed}
            await database.fetch(POSTPONE, {"kind": self.kind, **failure})
            return False
        get_logger().info("a scheduled job ran", job=self.name, due=run.due.isoformat())
        return True

    async def run_now(self, database: Database, due: datetime | None = None) -> datetime:
        """Do an additional run with all its batches, and return its due time: by default, the database's time.

        The due time is cut to a whole second, as for a scheduled run. Each transaction waits to lock the job's row, but
        does not change the row. Raises the job's exception: only a conflict is retried.
        """
        [stored] = await database.fetch(STORED, {"kinds": [self.kind]})
        if stored.next_attempt_at is None:
            await self.create(database, stored.now)
        time: datetime = (due or stored.now).replace(microsecond=0)
        more = True
        while more:
            async for attempt in retrying(database.retry_seconds, when=is_serialization_failure):
                with attempt:
                    async with database.transaction("timers") as transaction:
                        if rows := await transaction.access.fetch(LOCK, {"kind": self.kind}):
                            transaction.now = rows[0].now
                        more = not rows or await self._call(time, transaction)
            if not rows:
                get_logger().info("waiting for another run of the job", job=self.name)
                await asyncio.sleep(WAIT_SECONDS)
        return time

    async def decide(self, database: Database, lost: Lost) -> bool:
        """Skip or allow the runs that a restore has made due again. Returns whether there were any."""
        async with database.transaction("timers", serializable=False) as transaction:
            for stored in await transaction.access.fetch(LOCK_RESTORED, {"kind": self.kind}):
                run = Run.model_validate_json(stored.run)
                row = self._row(run.due, begun=run.begun, batches=run.batches)
                await transaction.access.fetch(
                    STORE, self._row(self.schedule.after(stored.at)) if lost == "skip" else row
                )
                return True
        return False

    def _begin(self, run: Run, now: datetime) -> Run:
        """Choose among the due times from the stored one until `now`. Raises `LostRunError`."""
        if run.restored_at and not self.repeatable:
            raise LostRunError(
                f"its runs from {run.due:%F %T} to {run.restored_at.astimezone(UTC):%F %T} UTC may have happened before"
                f" the restore: decide with quicksand run-job SERVICE {self.name} --lost skip, or --lost run"
            )
        due = run.due if run.begun or self.missed == "all" else self.schedule.latest(run.due, now)
        if due != run.due:
            get_logger().info("a scheduled job skips runs", job=self.name, first_skipped=run.due.isoformat())
        return run.model_copy(update={"due": due, "begun": True})

    def _derive_ids(self, run: Run, transaction: Transaction) -> None:
        """Let the ids of this batch's outputs follow from the run, so that they are the same after a restore.

        New rows are not numbered, because a job that reads in another sequence would give one row the ids of another.
        """
        cause = hashed_uuid7(run.due, self.kind, run.schedule, str(run.due.timestamp()), str(run.batches))
        service, now = transaction.state(Declared).service, transaction.now.timestamp()
        transaction.state(Lineage).begin(cause, service=service, waited_until=now, numbers_rows=False)

    async def _call(self, due: datetime, transaction: Transaction) -> bool:
        """Call the job's function. Returns whether it has more to do."""
        await transaction.access.fetch(EXTEND_IDLE_TIMEOUT, {"seconds": self.timeout_seconds})
        current_job.set(self.name)
        with bound(job=self.name, correlation_id=transaction.cause.correlation_id), failing_on_foreign_cancellation():
            try:
                async with asyncio.timeout(self.timeout_seconds) as timeout, transaction.atomic():
                    return await self.work(due.astimezone(self.schedule.zone), transaction) is True
            except TimeoutError as error:
                if timeout.expired():
                    raise TimeoutError(f"the job did not end within {self.timeout_seconds:g} s") from error
                raise

    def _row(self, due: datetime, *, begun: bool = False, batches: int = 0) -> dict[str, object]:
        run = Run(schedule=str(self.schedule), due=due, begun=begun, batches=batches)
        return {"kind": self.kind, "run": run.model_dump_json(), "due": due}
