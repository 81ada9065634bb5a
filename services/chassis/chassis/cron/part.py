"""The part that has a service's scheduled jobs, and runs those that are due."""

from collections.abc import Callable
from typing import TypeVar, get_args

from chassis.cron.job import STORED, Job, Missed, Work
from chassis.cron.schedule import Schedule
from chassis.runtime import Loop, Shared
from chassis.timers.part import POLL_SECONDS, TimerPart

WorkT = TypeVar("WorkT", bound=Work)


class Cron(TimerPart):
    """Jobs that run once for each due time, on one of the service's instances. Times are the database's.

    `timezone` is an IANA name. An instance runs the jobs of one `Cron` one at a time.
    """

    def __init__(self, *, timezone: str = "UTC") -> None:
        self._timezone = timezone
        self._jobs: dict[str, Job] = {}
        self._adopted: set[str] = set()  # once for each start, or two versions would take turns during a rollout

    def job(
        self, name: str, schedule: str, *, missed: Missed = "latest", timeout_seconds: float = 30.0
    ) -> Callable[[WorkT], WorkT]:
        """Register the decorated function. It takes the due time, in the time zone, and a `Transaction`.

        If it returns `True`, there is more to do: it is called again for the same time, in a new transaction. If it
        raises, or exceeds `timeout_seconds`, it is rolled back and retried. Of several times that are due, as after
        downtime, it runs the `"latest"`, or `"all"` in sequence.

        Raises `ValueError` for a wrong argument or time zone, or if the name is taken.
        """
        if missed not in get_args(Missed):
            raise ValueError(f"the job '{name}' has missed={missed!r}: choose 'latest' or 'all'")
        if not timeout_seconds > 0:
            raise ValueError(f"the job '{name}' has timeout_seconds={timeout_seconds}: give it a positive number")
        times = Schedule(schedule, self._timezone)

        def register(work: WorkT) -> WorkT:
            job = Job(name, times, work, missed, timeout_seconds)
            if self._jobs.setdefault(job.kind, job) is not job:
                raise ValueError(f"there is a job '{name}' already: give each job its own name")
            return work

        return register

    def join(self, shared: Shared) -> None:
        self._join(shared, self._jobs.keys(), Loop("cron", self._step, POLL_SECONDS))

    async def _step(self) -> bool:
        """Give each due job one transaction. Returns whether there may be more."""
        more = False
        for stored in await self._database.fetch(STORED, {"kinds": [*self._jobs]}):
            job = self._jobs[stored.kind]
            if stored.next_attempt_at is None:
                await job.create(self._database, stored.now)
                more = True  # another version may have been faster
                continue
            if stored.schedule == str(job.schedule):
                self._adopted.add(job.kind)
            if stored.next_attempt_at <= stored.now:
                more |= await job.attempt(self._database)
            elif job.kind not in self._adopted:
                await job.reschedule(self._database)
        return more
