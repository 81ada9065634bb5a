"""Finds the jobs that are due, in one statement for all, and runs them."""

from collections.abc import Mapping

from chassis.cron.job import STORED, Job
from chassis.data import Database


class Firing:
    """Runs these jobs, which are given by kind."""

    def __init__(self, jobs: Mapping[str, Job]) -> None:
        self._jobs = jobs
        self._adopted: set[str] = set()  # once for each start, or two versions would take turns during a rollout

    async def create(self, database: Database) -> None:
        """Store the first run of each new job."""
        for stored in await database.fetch(STORED, {"kinds": [*self._jobs]}):
            if stored.next_attempt_at is None:
                await self._jobs[stored.kind].create(database, stored.now)

    async def step(self, database: Database) -> bool:
        """Give each due job one transaction. Returns whether there may be more."""
        more = False
        for stored in await database.fetch(STORED, {"kinds": [*self._jobs]}):
            job = self._jobs[stored.kind]
            if stored.next_attempt_at is None:  # its row was deleted
                await job.create(database, stored.now)
                more = True  # another version may have been faster
                continue
            if stored.schedule == str(job.schedule):
                self._adopted.add(job.kind)
            if stored.next_attempt_at <= stored.now:
                more |= await job.attempt(database)
            elif job.kind not in self._adopted:
                await job.reschedule(database)
        return more
