"""A service: one process that is composed of parts (components with a lifecycle, such as the HTTP server).

A service always has a database, an outbox relay, maintenance and an internal port. All other parts are optional. When
the service stops, its parts stop stage by stage (`Stage`), each in bounded time.

The internal port (health checks and metrics) starts first. Then the parts open one after the other. While a part lacks
a server, a migration or a queue, the service waits. It exits only on an error that waiting cannot fix.
"""

import asyncio
import gc
import platform
import signal
import socket
from collections.abc import Iterator, Sequence
from contextlib import AbstractAsyncContextManager, AsyncExitStack, suppress
from contextvars import Context, copy_context
from itertools import count, groupby
from typing import Any

import uvloop
from pydantic import BaseModel

from chassis.data import Database
from chassis.data.database import unavailable
from chassis.data.partitions import Partitioner
from chassis.data.reading import Reads
from chassis.data.systemic import systemic
from chassis.messaging import Contract, Partitions
from chassis.messaging.part import Publishing
from chassis.messaging.partitions.partitioning import PartitionCount, strategy_of
from chassis.messaging.partitions.pause import AwaitBackfill
from chassis.runtime import BaseProcessSettings, Looping, NotYetError, Part, SettingsError, Shared, Stage, crash_points
from chassis.runtime.breakpoints import PausingLoop
from chassis.runtime.contexts import in_own_context
from chassis.runtime.health import Health
from chassis.runtime.loop import jittered
from chassis.runtime.metrics import measure_lag
from chassis.runtime.settings import PREFIX
from chassis.schema.indexes import Indexes
from chassis.schema.maintenance import Maintenance
from chassis.schema.migrations import check_migrated
from chassis.schema.tables import PARTITIONS
from chassis.service import metrics
from chassis.service.fault_endpoints import FaultEndpoints
from chassis.service.settings import ServiceSettings
from chassis.telemetry import configure, get_logger, log_export, sentry, tracing

# How long a stopping instance stays ready. A rolling update stops it as soon as another instance is ready, but the edge
# (the load balancer) needs up to half a second to notice that other instance, and would have none meanwhile.
EDGE_FINDS_SECONDS = 1.0
EDGE_NOTICES_SECONDS = 2.0  # how long it then stays unready before it stops; the edge checks /readyz once a second
MAX_BACKOFF_SECONDS = 4.0  # between two attempts to open a part


class Storage(Looping):
    """Checks the database's schema at the start, and closes the connections after all COMMITs have ended."""

    stage = Stage.CONNECTIONS

    def __init__(self, service: str) -> None:
        self._service = service

    def join(self, shared: Shared) -> None:
        self._database = shared.get(Database)
        self.loops = self._database.watch.loops
        for activity, fault in self._database.faults.items():
            shared.get(Health).reports(activity, fault.describe, ejects=activity == "http")

    async def open(self) -> None:
        """Check the database's schema. Raises `NoDatabaseError` or `NotMigratedError`."""
        await check_migrated(self._database, self._service)

    async def close(self) -> None:
        await self._database.close()


class Service:
    """One service process, composed of parts. Its `app.py` assigns it to the variable `service`.

    The database, the outbox relay, maintenance, health checks and metrics are always included. `parts` add the rest, in
    any order. `python -m chassis serve NAME` runs the service.

    Raises `SettingsError` if the broker user differs from the contract's service, and `LookupError` if a part needs
    another part that is missing.

    ```python
    settings = Settings.load()
    service = Service(settings, CONTRACT, Http(router), Consumers(consumer), ReplicaReads())
    ```
    """

    def __init__(self, settings: ServiceSettings, contract: Contract, *parts: Part) -> None:
        if settings.broker.user != contract.service:
            user = f"QS_BROKER_USER is {settings.broker.user} and must be {contract.service}"
            raise SettingsError(f"wrong settings: {user}: other services reject its events from another broker user")
        sentry.protect()  # scripts and jobs import `app.py` too, and never call `run`
        self._settings = settings
        self._name = contract.service
        self._stopping = asyncio.Event()
        self._hurried = asyncio.Event()
        self._opening: asyncio.Timeout | None = None
        self._leaving = False
        self.shared = self._core(settings, contract)
        core = (
            self.shared.get(Health),
            Storage(contract.service),
            self.shared.get(Maintenance),
            Indexes(contract.service),
            Publishing(),
            PartitionCount(),
            *([AwaitBackfill()] if settings.await_backfill else []),
            *([FaultEndpoints()] if settings.environment == "development" else []),
        )
        self.parts: Sequence[Part] = sorted((*core, *parts), key=lambda part: part.stage)
        for part in self.parts:
            part.join(self.shared)
        metrics.BUILD_INFO.labels(metrics.VERSION, platform.python_version()).set(1)
        for variable, value in _numeric_settings(settings, PREFIX):
            metrics.SETTING.labels(variable).set(value)

    def _core(self, settings: ServiceSettings, contract: Contract) -> Shared:
        shared, database = Shared(), Database(settings.database)
        health = Health(settings.http_host, settings.internal_port)
        health.needs("running", lambda: not self._leaving)
        shared.put(settings, BaseProcessSettings)
        for each in (settings.database, settings.broker, settings.token):
            shared.put(each)
        shared.put(partitions := Partitions(PARTITIONS, strategy_of(settings.partitioning)))
        database.shared[Partitioner] = partitions
        for one in (contract, database, Reads(database), health, Maintenance(settings.event_retention_days)):
            shared.put(one)
        return shared

    def run(self) -> None:
        """Run until SIGTERM or SIGINT, then shut down gracefully.

        The start waits for missing servers, migrations and queues. Raises `SystemExit` with a one-line message if the
        service can never start.
        """
        self.shared.start_context = copy_context()
        crash_points.arm(self._settings.fault)
        if self._settings.fault:
            metrics.FAULTS_ACTIVE.labels(self._settings.fault, "this process").set(1)
        configure(self._name, self._settings.log_level, tracing.name_trace)
        sentry.start(self._settings.environment)
        tracing.start(self._name, self._settings.otlp_endpoint)
        log_export.start(self._name, self._settings.otlp_logs_endpoint)
        with asyncio.Runner(
            loop_factory=PausingLoop if self._settings.breakpoints else uvloop.new_event_loop
        ) as runner:
            runner.run(self._serve())

    async def _serve(self) -> None:
        loop = asyncio.get_running_loop()
        loop.set_exception_handler(report_error)
        for number in (signal.SIGTERM, signal.SIGINT):
            loop.add_signal_handler(number, self._on_signal, number)
        health = self.shared.get(Health)
        health.startup.pending = True
        async with AsyncExitStack() as stack, asyncio.TaskGroup() as group:
            stack.push_async_callback(log_export.stop)
            stack.push_async_callback(tracing.stop)
            running: dict[Part, asyncio.Task[None]] = {health: group.create_task(health.run(), name="Health")}
            contexts = {part: self.shared.new_context() for part in self.parts}
            if not await self._open_all(stack, contexts):
                get_logger().info("stopping")
                await _end(health, running[health])
                return
            measuring = group.create_task(measure_lag(), name="event loop lag")
            for part in self.parts:
                if part is not health:
                    running[part] = group.create_task(part.run(), name=type(part).__name__, context=contexts[part])
            health.startup.end()
            _tune_gc()
            get_logger().info("started", http_port=self._settings.http_port)
            await self._stopping.wait()
            await self._stop(running)
            measuring.cancel()

    def _on_signal(self, number: int = signal.SIGTERM) -> None:
        if number == signal.SIGINT:
            self._hurried.set()
        if self._opening is not None and not self._stopping.is_set():
            self._opening.reschedule(0)
        self._stopping.set()

    async def _open_all(self, stack: AsyncExitStack, contexts: dict[Part, Context]) -> bool:
        """Open the parts, each in its own `contextvars` context. Returns `False` if a signal interrupts the opening.

        A signal interrupts by expiring the timeout `_opening`. Cancelling a separate task is no option, because a
        part's `SystemExit` in such a task would end the event loop.
        """
        try:
            async with asyncio.timeout(None) as self._opening:
                for part in reversed(self.parts):
                    stack.push_async_callback(_close, part, contexts[part])
                    await in_own_context(self._open(part), contexts[part])
        except TimeoutError:
            if not self._stopping.is_set():
                raise
        finally:
            self._opening = None
        return not self._stopping.is_set()

    async def _open(self, part: Part) -> None:
        startup = self.shared.get(Health).startup
        for attempt in count():
            try:
                await part.open()
            except NotYetError as error:
                startup.waits(error.dependency, str(error))
            except Exception as error:
                if not (unavailable(error) or systemic(error)):
                    raise
                startup.waits("database", f"{type(error).__name__}: {error}".partition("\n")[0])
            else:
                return
            if self._stopping.is_set():
                raise TimeoutError  # a library has swallowed the cancellation
            gc.enable()  # `python -m chassis serve` has turned it off, and each attempt leaves garbage
            await asyncio.sleep(jittered(attempt, 0.1, MAX_BACKOFF_SECONDS))

    async def _stop(self, running: dict[Part, asyncio.Task[None]]) -> None:
        """Stay ready for a moment, then become unready until the edge has noticed, then stop the parts by stage.

        SIGINT says that the edge has no successor to find, and that one edge is all there is. Under a debugger the
        edge does not check this process.
        """
        get_logger().info("stopping")
        for part in self.parts:
            part.leave()
        if not self._settings.breakpoints:
            await _at_most(EDGE_FINDS_SECONDS, self._hurried)
            self._leaving = True
            (marked_down := self.shared.get(Health).marked_down).clear()
            await _at_most(EDGE_NOTICES_SECONDS, marked_down if self._hurried.is_set() else asyncio.Event())
        for _, parts in groupby(self.parts, key=lambda part: part.stage):
            await asyncio.gather(*(_end(part, running[part]) for part in parts))


async def _at_most(seconds: float, event: asyncio.Event) -> None:
    with suppress(TimeoutError):
        await asyncio.wait_for(event.wait(), seconds)


def _numeric_settings(settings: BaseModel, prefix: str) -> Iterator[tuple[str, float]]:
    """Yield each numeric setting with its variable's name. Ports differ by instance, and strings may be secrets."""
    for name, value in settings:
        if isinstance(value, BaseModel):
            yield from _numeric_settings(value, f"{prefix}{name.upper()}_")
        elif isinstance(value, int | float) and name.rpartition("_")[2] != "port":
            yield f"{prefix}{name.upper()}", value


async def _close(part: Part, context: Context) -> None:
    await in_own_context(part.close(), context)


async def _end(part: Part, running: asyncio.Task[None]) -> None:
    """Stop a part, and cancel its task after the grace period. Another process repeats the unfinished work."""
    await part.stop()
    _, late = await asyncio.wait([running], timeout=part.grace_seconds)
    for task in late:
        task.cancel()


def report_error(loop: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
    """Log an error that no task has received, as asyncio does by default.

    Ignore failed DNS lookups: uvloop reports them here if their connection attempt has already timed out.
    """
    if not isinstance(context.get("exception"), socket.gaierror):
        loop.default_exception_handler(context)


def _tune_gc() -> None:
    """Run the garbage collector less often, as most new objects are short-lived. Saves 7 % CPU."""
    gc.collect()
    gc.freeze()
    gc.set_threshold(50_000, 50, 50)
    gc.enable()  # `python -m chassis serve` has turned it off


class Clients(Part):
    """The part that opens clients before the service starts its work, and closes them afterwards.

    Each client is an async context manager. An endpoint gets a client with `provided(ClientClass)`.
    """

    stage = Stage.CONNECTIONS

    def __init__(self, *clients: AbstractAsyncContextManager[Any]) -> None:
        self.clients = clients
        self._opened = 0
        self._stack = AsyncExitStack()

    def join(self, shared: Shared) -> None:
        for client in self.clients:
            shared.put(client)

    async def open(self) -> None:
        for client in self.clients[self._opened :]:
            await self._stack.enter_async_context(client)
            self._opened += 1

    async def close(self) -> None:
        await self._stack.aclose()
