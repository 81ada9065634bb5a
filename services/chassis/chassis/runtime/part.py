"""Parts: the components of a service. Each is one argument of `Service`. Most are optional.

The service calls a part's `join` at construction, and `open` and `run` at startup. At shutdown it calls `leave`, then
`stop` stage by stage, then `close`. Parts look each other up in `Shared` by type, so that lookups are type-checked.
"""

import asyncio
from collections.abc import Sequence
from contextvars import Context, copy_context
from enum import IntEnum
from typing import Any, ClassVar, cast

from chassis.runtime.contexts import copy_of
from chassis.runtime.loop import Loop


class Stage(IntEnum):
    """The order in which parts stop. Parts open in reverse order.

    Parts that accept new work stop first, then periodic jobs, effects (durable jobs), the outbox relay, and monitoring.
    The connections that all of them use close last.
    """

    TRAFFIC = 1  # accepts new work: HTTP, consumers
    SCHEDULE = 2  # starts work at fixed intervals
    EFFECTS = 3  # calls external systems
    OUTBOX = 4  # publishes the events that the parts above have committed
    SUPPORT = 5  # monitoring and maintenance
    CONNECTIONS = 6  # used by all others


class NotYetError(SystemExit):
    """Raise it in `Part.open` if a dependency is not ready. The message says what is missing, and how to provide it.

    A starting service waits and retries. Any other command prints the message, and exits with status 1. A subclass sets
    `dependency` to one word, which labels a metric.
    """

    dependency: ClassVar[str] = "dependency"


class Shared:
    """The registry of the objects that a service's parts and endpoints share, by type.

    The registry always has the service's settings, `Database`, `Contract` and `Partitions`. Endpoints get an object
    with `provided()`.
    """

    def __init__(self) -> None:
        self._objects: dict[type[Any], Any] = {}
        self.start_context = copy_context()  # `Service.run` replaces this with a fresh copy

    def new_context(self) -> Context:
        """Return a context for one unit of work: a copy of the context variables as they were before startup."""
        return copy_of(self.start_context)

    def put(self, found: object, *kinds: type[Any]) -> None:
        """Register the object `found` under its own type, and under each of `kinds`."""
        for kind in (type(found), *kinds):
            self._objects[kind] = found

    def get[T](self, kind: type[T]) -> T:
        """Return the object of this type. Raises `LookupError` if there is none."""
        if (found := self.find(kind)) is None:
            raise LookupError(f"this service has no {kind.__name__}: add the part that provides it")
        return found

    def find[T](self, kind: type[T]) -> T | None:
        """Return the object of this type, or `None`."""
        return cast("T | None", self._objects.get(kind))


class Part:
    """The base of a service's components. Each part is one argument of `Service`.

    The service calls `join`, `open`, `run`, `leave`, `stop` and `close`, in this order. Override those that you need.
    """

    stage: ClassVar[Stage] = Stage.SUPPORT
    """The `Stage` in which the part opens and stops."""
    grace_seconds: ClassVar[float] = 5.0
    """How long `run` may continue after `stop`, before it is cancelled."""

    def join(self, shared: Shared) -> None:
        """Take objects from `shared`, and register others there. Parts join in the order of their stages."""

    async def open(self) -> None:
        """Open connections. Raises `SystemExit` with a one-line message if the service can never start.

        After a `NotYetError`, or an error of an unavailable database, `open` is called again, without a `close` in
        between. The call is cancelled if the service stops meanwhile.
        """

    async def run(self) -> None:
        """Work until `stop` is called. An exception ends the process."""

    def leave(self) -> None:
        """Begin the shutdown: hand over the work that other instances can continue. `stop` follows seconds later."""

    async def stop(self) -> None:
        """Start no new work, and let running work end, in bounded time."""

    async def close(self) -> None:
        """Close everything that `open` has opened, even if `open` has failed half-way."""


class Looping(Part):
    """A part that runs each `Loop` in `loops` until the service stops. Set `loops` in the constructor or in `join`."""

    loops: Sequence[Loop] = ()

    async def run(self) -> None:
        async with asyncio.TaskGroup() as group:
            for loop in self.loops:
                group.create_task(loop.run(), name=loop.name)

    async def stop(self) -> None:
        """End each loop after its running step."""
        for loop in self.loops:
            loop.stop()
