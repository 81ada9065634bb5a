"""`Cron`, the part (pluggable component) of a service that holds the scheduled jobs, and runs them when due."""

from collections.abc import Callable
from functools import partial
from typing import cast, get_args

from chassis.cron.firing import Firing
from chassis.cron.job import Job, Missed, Work
from chassis.cron_times import Schedule
from chassis.data import Database
from chassis.runtime import Loop, Shared
from chassis.schema.maintenance import JobKinds
from chassis.timers.part import POLL_SECONDS, TimerPart


class Cron(TimerPart):
    """The part that runs scheduled jobs. Each due time is handled once, by one of the service's instances.

    `timezone` is an IANA name, and the clock is the database's. An instance runs the jobs of one `Cron` one at a time.
    The service needs the table `timers`, and does not start without it.

    ```python
    cron = Cron(timezone="Europe/Berlin")

    @cron.job("purge", "30 3 * * *", missed="latest", repeatable=True)
    async def purge(due: datetime, transaction: Transaction) -> None:
        await transaction.execute(delete(Booking).where(Booking.created_at < due - timedelta(days=365)))
    ```
    """

    def __init__(self, *, timezone: str = "UTC") -> None:
        self._timezone = timezone
        self._jobs: dict[str, Job] = {}
        self.firing = Firing(self._jobs)

    def job[WorkT: Work](
        self,
        name: str,
        schedule: str,
        *,
        missed: Missed | None = None,
        timeout_seconds: float = 30.0,
        repeatable: bool = False,
    ) -> Callable[[WorkT], WorkT]:
        """Register the decorated function as a job. `schedule` is a cron expression.

        The function takes the due time, in the time zone of this `Cron`, and a `Transaction`. A function that returns
        `True` has more to do, and is called again with the same due time, in a new transaction. If the function raises,
        or exceeds `timeout_seconds`, its transaction is rolled back, and retried with the same due time until it
        succeeds.

        `missed` is required. If several times are due, as after downtime, it selects the `"latest"` one, or `"all"` in
        order.

        After a restore, a job that was due in the lost time waits for an operator, because it may have run. With
        `repeatable`, it runs again at once: choose that if no external system would do the work twice.

        Raises `ValueError` for a missing or invalid argument or time zone, or if the name is taken.
        """
        if missed is None or missed not in get_args(Missed):
            raise ValueError(
                f"the job '{name}' must say what runs after downtime: give it missed='all' if each due time has its own"
                " work, as a day's invoices do, or missed='latest' if one run catches up, as a purge does"
            )
        if not timeout_seconds > 0:
            raise ValueError(f"the job '{name}' has timeout_seconds={timeout_seconds}: give it a positive number")
        times = Schedule(schedule, self._timezone)

        def register(work: WorkT) -> WorkT:
            job = Job(name, times, work, missed, timeout_seconds, repeatable)
            if self._jobs.setdefault(job.kind, job) is not job:
                raise ValueError(f"there is a job '{name}' already: give each job its own name")
            return work

        return register

    def join(self, shared: Shared) -> None:
        database = shared.get(Database)
        cast("JobKinds", database.shared.setdefault(JobKinds, JobKinds())).update(self._jobs)
        step = partial(self.firing.step, database)
        self._join(shared, self._jobs.keys(), Loop("cron", step, POLL_SECONDS))

    async def open(self) -> None:
        """Schedule the new jobs. Raises `SystemExit` if the table `timers` is missing."""
        await super().open()
        await self.firing.create(self._database)
