"""Finds the jobs that are due, in one statement for all, and runs them."""

from collections.abc import Mapping
from datetime import datetime

from chassis.cron.job import STORED, Job
from chassis.data import Database
from chassis.runtime.contexts import in_own_context


class Firing:
    """Runs the jobs of one `Cron` when they are due. `jobs` maps each job's `kind` to the job."""

    def __init__(self, jobs: Mapping[str, Job]) -> None:
        self.jobs = jobs
        # The jobs whose stored schedule has matched ours since this process started. These are not rescheduled again,
        # or two releases would keep overwriting each other's schedule during a rollout.
        self._adopted: set[str] = set()
        # For each adopted job that another release has rescheduled since: the row's version, and our next due time.
        self._foreign: dict[str, tuple[int, datetime]] = {}

    async def create(self, database: Database) -> None:
        """Store the first run of each new job."""
        for stored in await database.upkeep.fetch(STORED, {"kinds": [*self.jobs]}):
            if stored.next_attempt_at is None:
                await self.jobs[stored.kind].create(database, stored.now)

    async def step(self, database: Database) -> bool:
        """Run each due job for one transaction. Returns whether more work may be due."""
        more = False
        for stored in await database.upkeep.fetch(STORED, {"kinds": [*self.jobs]}):
            job = self.jobs[stored.kind]
            if stored.next_attempt_at is None:  # the job's row was deleted
                await job.create(database, stored.now)
                more = True  # check again, because another release may have created the row first
                continue
            if stored.schedule == str(job.schedule):
                self._adopted.add(job.kind)
                self._foreign.pop(job.kind, None)
            if stored.next_attempt_at <= stored.now:
                more |= await in_own_context(job.attempt(database))
            elif job.kind not in self._adopted:
                await job.reschedule(database)
            elif stored.schedule != str(job.schedule):
                more |= await self._reclaim(database, job, stored.version, stored.read_at)
        return more

    async def _reclaim(self, database: Database, job: Job, row_version: int, now: datetime) -> bool:
        """Restore our schedule once the job is due by it, because the release that changed the schedule may be gone.

        Restoring it sooner would let an instance that is being replaced leave a run of the old schedule behind. Any
        write to the row restarts the wait, because another instance may have done the run that we wait for.
        """
        if job.kind not in self._foreign or self._foreign[job.kind][0] != row_version:
            self._foreign[job.kind] = row_version, job.schedule.after(now)
        _, ours = self._foreign[job.kind]
        if ours > now:
            return False
        await job.bring_forward(database, row_version, ours)
        del self._foreign[job.kind]
        return True
