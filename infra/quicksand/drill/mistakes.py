"""Faults that imitate operators' mistakes: wrong settings, a wrong clock, manual commands, a forgotten transaction."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import ExitStack, asynccontextmanager
from pathlib import Path
from typing import Self

import asyncpg
from pydantic import Field

from quicksand.base.services import SERVICES
from quicksand.clients.polling import polls
from quicksand.drill.faults import ROLES, Fault, each, marked, require_action, resolve_targets
from quicksand.stack import Extra, Stack, StackError

POLL_SECONDS = 0.1
ROWS_SECONDS = 120.0  # how long `Locked` waits for rows to lock
NO_ROWS = "SELECT 0"  # Postgres' status of a SELECT that found nothing
LIBRARY = "*/faketime/libfaketimeMT.so.1"  # below /usr/lib, as on Debian and its derivatives


class Commanded(Fault):
    """A fault: a server's command-line client runs the command `begin`, and later `end` to undo it.

    `server` is a component's name, or a Postgres role (`leader`, `standby`) that is resolved when the fault begins.
    `current` is an optional command that prints, as its last word, the value that `begin` will overwrite. That value
    replaces the last word of `end`, so that the undo restores it.
    """

    server: str
    begin: tuple[str, ...]
    end: tuple[str, ...]
    current: tuple[str, ...] = ()

    def __str__(self) -> str:
        return f"{self.server}: {' '.join(self.begin)}"

    @property
    def components(self) -> Sequence[str]:
        return (self.server,)

    def check(self, stack: Stack) -> None:
        require_action(stack, "control", [self.server])

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        servers = await asyncio.to_thread(resolve_targets, stack, [self.server])
        end = await asyncio.to_thread(self._undo_command, stack, servers[0])
        with marked(stack, "settings", self.server):
            try:
                await each(lambda server: stack.control(server, *self.begin), servers)
                yield
            finally:
                await each(lambda server: stack.control(server, *end), servers)

    def pinned(self, stack: Stack) -> Self:
        first = resolve_targets(stack, [self.server])[0]
        server = first if self.server in ROLES else self.server
        return self.model_copy(update={"server": server, "end": self._undo_command(stack, first), "current": ()})

    def _undo_command(self, stack: Stack, server: str) -> tuple[str, ...]:
        output = stack.control(server, *self.current).split() if self.current else []
        return (*self.end[:-1], output[-1]) if output else self.end

    async def repair(self, stack: Stack) -> None:
        servers = await asyncio.to_thread(resolve_targets, stack, [self.server])
        await each(lambda server: stack.control(server, *self.end), servers)


class Misconfigured(Fault):
    """A fault: all instances of a service are restarted with these settings."""

    service: str
    settings: dict[str, str] = Field(min_length=1)

    def __str__(self) -> str:
        return ", ".join(f"{self.service}.{name}={value}" for name, value in self.settings.items())

    @property
    def components(self) -> Sequence[str]:
        return (self.service,)

    def check(self, stack: Stack) -> None:
        require_service(self.service)
        stack.configured(self.service, self.settings)  # only validates: the context manager is not entered

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        changed = ExitStack()
        with marked(stack, "settings", self.service):
            try:
                settings = stack.configured(self.service, self.settings)
                await each(lambda _: changed.enter_context(settings), [self.service])
                yield
            finally:
                await each(lambda _: changed.close(), [self.service])

    async def repair(self, stack: Stack) -> None:
        async with self.at_work(stack):  # leaving the block restores the settings of the last `quicksand up`
            pass


class Misdated(Fault):
    """A fault: a service's instances are restarted with libfaketime, and a clock that is `minutes_ahead` ahead."""

    service: str
    minutes_ahead: float

    def __str__(self) -> str:
        return f"{self.service}: clock {self.minutes_ahead:+g} min"

    @property
    def components(self) -> Sequence[str]:
        return (self.service,)

    def check(self, stack: Stack) -> None:
        if stack.runtime != "native":
            raise StackError("a container always has the host's clock: use RUNTIME=native")
        _libfaketime()

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        instances = stack.instances(self.service)
        misdated: dict[str, Extra] = {}

        def misdate(instance: str) -> None:
            stack.stop(instance)
            misdated[instance] = self._start(stack, instance)
            stack.wait_ready(instance)

        def restore(instance: str) -> None:
            if instance in misdated:
                misdated[instance].end()
            stack.start(instance)

        with marked(stack, "clock", self.service):
            try:
                await each(misdate, instances)
                yield
            finally:
                await each(restore, instances)

    async def repair(self, stack: Stack) -> None:
        await each(stack.start, stack.instances(self.service))

    def _start(self, stack: Stack, instance: str) -> Extra:
        settings = {
            "LD_PRELOAD": str(_libfaketime()),
            "FAKETIME": f"{60 * self.minutes_ahead:+.0f}",
            "FAKETIME_DONT_FAKE_MONOTONIC": "1",  # only the wall clock is shifted
        }
        ports = stack.published
        return stack.start_extra(self.service, ports[instance], ports[f"{instance} (internal)"], settings)


class Locked(Fault):
    """A fault: an idle transaction holds a lock in a service's database.

    `lock` is the SQL that takes the lock. A SELECT is retried until it finds rows, for at most two minutes.
    """

    service: str
    lock: str

    def __str__(self) -> str:
        return f"{SERVICES[self.service].database}: {self.lock}"

    @property
    def components(self) -> Sequence[str]:
        return (self.service,)

    def check(self, stack: Stack) -> None:
        require_service(self.service)
        if SERVICES[self.service].sidecar:
            raise StackError(
                f"{self.service} is a sidecar, and no drill locks an application's database: choose another"
            )

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        dsn = await asyncio.to_thread(stack.dsn, f"{self.service}_owner", SERVICES[self.service].database)
        settings = {"application_name": "forgotten", "idle_in_transaction_session_timeout": "0", "lock_timeout": "0"}
        connection = await asyncpg.connect(dsn, server_settings=settings)
        try:
            async with connection.transaction():
                await self._lock(connection)
                with marked(stack, "lock", self.service):
                    yield
        finally:
            await connection.close()

    async def _lock(self, connection: asyncpg.Connection[asyncpg.Record]) -> None:
        async for _ in polls(ROWS_SECONDS, POLL_SECONDS):
            if await connection.execute(self.lock) != NO_ROWS:
                return
        raise StackError(f"{self} has found no row to lock in {ROWS_SECONDS:.0f} s: this fault needs load")


def require_service(service: str) -> None:
    """Raise `StackError` unless the service exists."""
    if service not in SERVICES:
        raise StackError(f"there is no service '{service}': choose one of {', '.join(SERVICES)}")


def _libfaketime() -> Path:
    """Return the path of libfaketime. Raises `StackError` if it is not installed."""
    if found := next(Path("/usr/lib").glob(LIBRARY), None):
        return found
    raise StackError("one process gets another time by libfaketime: apt-get install libfaketime")
