"""Parts: the components of a service. Each is one argument of `Service`. Most are optional.

The life of a part: `join` when the service is constructed, `open` when it starts, `run`, `leave`, `stop` stage by
stage, `close`. Parts find each other through `Shared`, by type, so that the type checker knows the result.
"""

import asyncio
from collections.abc import Sequence
from enum import IntEnum
from typing import Any, ClassVar, TypeVar, cast

from chassis.runtime.loop import Loop

T = TypeVar("T")


class Stage(IntEnum):
    """The order in which parts stop. They open in reverse order."""

    TRAFFIC = 1  # accepts new work: HTTP, consumers
    SCHEDULE = 2  # starts work at fixed intervals
    EFFECTS = 3  # calls external systems
    OUTBOX = 4  # publishes the events that the parts above have committed
    SUPPORT = 5  # monitoring and maintenance
    CONNECTIONS = 6  # used by all others


class NotYetError(SystemExit):
    """Something that the service needs is not there yet. The message says what, and how to provide it.

    A service that starts waits for it. Any other command prints the message, and exits with status 1. `dependency` is
    one word for what is missing, and a metric's label.
    """

    dependency: ClassVar[str] = "dependency"


class Shared:
    """The objects that a service's parts and endpoints share: one of each type."""

    def __init__(self) -> None:
        self._objects: dict[type[Any], Any] = {}

    def put(self, found: object, *kinds: type[Any]) -> None:
        """Register an object under its own type, and under these types."""
        for kind in (type(found), *kinds):
            self._objects[kind] = found

    def get(self, kind: type[T]) -> T:
        """The object of this type. Raises `LookupError` that names the missing type."""
        if (found := self.find(kind)) is None:
            raise LookupError(f"this service has no {kind.__name__}: add the part that provides it")
        return found

    def find(self, kind: type[T]) -> T | None:
        """The object of this type, or `None`."""
        return cast("T | None", self._objects.get(kind))


class Part:
    """A component of a service. Subclasses override the methods that they need."""

    stage: ClassVar[Stage] = Stage.SUPPORT
    grace_seconds: ClassVar[float] = 5.0  # how long `run` may take to end after `stop`; then it is cancelled

    def join(self, shared: Shared) -> None:
        """Take objects from `shared`, and register others there. Parts join in the order of their stages."""

    async def open(self) -> None:
        """Open connections. Raises `SystemExit` with a one-line message if the service can never start.

        After a `NotYetError`, or an error of an unavailable database, it is called again, without a `close` in between.
        It is cancelled if the service stops meanwhile.
        """

    async def run(self) -> None:
        """Work until `stop` is called. An exception ends the process."""

    def leave(self) -> None:
        """Hand over what other instances can continue. `stop` follows some seconds later."""

    async def stop(self) -> None:
        """Start no new work, and let running work end, in bounded time."""

    async def close(self) -> None:
        """Close everything that `open` has opened, even if `open` has failed half-way."""


class Looping(Part):
    """A part that runs loops."""

    loops: Sequence[Loop] = ()

    async def run(self) -> None:
        async with asyncio.TaskGroup() as group:
            for loop in self.loops:
                group.create_task(loop.run(), name=loop.name)

    async def stop(self) -> None:
        """End each loop after its running step."""
        for loop in self.loops:
            loop.stop()
