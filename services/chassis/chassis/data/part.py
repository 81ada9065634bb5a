"""Parts (pluggable components of a service) for periodic work, and for code that runs after commits."""

from collections.abc import Awaitable, Callable

from chassis.data.changes import Listener
from chassis.data.database import Database
from chassis.data.row_security import current_job
from chassis.runtime import Loop, Looping, Part, Shared, Stage
from chassis.runtime.contexts import in_own_context


class Every(Looping):
    """The part that runs a periodic job on every instance: at the start, and then every `seconds`.

    `work` takes the service's `Database`. If `work` returns `True`, there is more to do, and it is called again at
    once. An exception is logged under `name`, and the call is retried with exponential backoff of up to 5 s.

    Calls have no timeout, and never overlap within an instance. Several instances run the job concurrently, so it must
    lock what it changes. For a job that runs once across all instances, use `Cron`.

    ```python
    async def purge(database: Database) -> None:
        async with database.transaction("purge") as transaction:
            await transaction.execute(delete(Booking).where(Booking.status == "expired"))

    service = Service(settings, CONTRACT, Every(60, purge, "purge"))
    ```
    """

    stage = Stage.SCHEDULE

    def __init__(self, seconds: float, work: Callable[[Database], Awaitable[bool | None]], name: str) -> None:
        self._seconds = seconds
        self._work = work
        self._name = name

    def join(self, shared: Shared) -> None:
        database = shared.get(Database)
        self.loops = [Loop(self._name, lambda: in_own_context(self._call(database)), self._seconds)]

    async def _call(self, database: Database) -> bool | None:
        current_job.set(self._name)
        return await self._work(database)


class OnCommit(Part):
    """The part that calls `listener(changes)` after each commit of this instance, for example to count events.

    The listener is a plain function, and must not block or raise. A crash just after the commit skips the listener, so
    use an `Effect` for work that must happen.
    """

    def __init__(self, listener: Listener) -> None:
        self._listener = listener

    def join(self, shared: Shared) -> None:
        shared.get(Database).listeners.append(self._listener)
