"""Parts for periodic work, and for code that runs after commits."""

from collections.abc import Awaitable, Callable
from functools import partial

from chassis.data.changes import Listener
from chassis.data.database import Database
from chassis.runtime import Loop, Looping, Part, Shared, Stage


class Every(Looping):
    """Calls `work(database)` at the start and then every `seconds`, on every instance of the service.

    If it returns `True`, there is more to do, and it is called again at once. An exception is logged, and the call is
    repeated after a jittered exponential backoff. For work that must run once, at a time of day, use `chassis.cron`.
    """

    stage = Stage.SCHEDULE

    def __init__(self, seconds: float, work: Callable[[Database], Awaitable[bool | None]], name: str) -> None:
        self._seconds = seconds
        self._work = work
        self._name = name

    def join(self, shared: Shared) -> None:
        self.loops = [Loop(self._name, partial(self._work, shared.get(Database)), self._seconds)]


class OnCommit(Part):
    """Calls `listener(changes)` after each commit of this process, for example to count events. It must not raise."""

    def __init__(self, listener: Listener) -> None:
        self._listener = listener

    def join(self, shared: Shared) -> None:
        shared.get(Database).listeners.append(self._listener)
