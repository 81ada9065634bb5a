"""Generates the page's traffic: a single saga, or a steady rate of sagas while the page is open.

Every response is recorded in a client history, which `verify` compares with the databases.
"""

import asyncio
import itertools
import time
from collections.abc import AsyncIterator, Iterable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, asynccontextmanager, closing
from pathlib import Path
from typing import Any
from uuid import UUID, uuid4

import aiohttp
from pydantic import BaseModel

from quicksand.base.errors import StackError
from quicksand.base.failures import Failures
from quicksand.base.project import PROJECT
from quicksand.clients.history import Exchange, Recorder
from quicksand.control_room.places import Places
from quicksand.load.direct import Direct, error_message, set_up, visit_without_think_time
from quicksand.load.plan import Plan
from quicksand.load.profiles import PROFILES
from quicksand.load.script import FILE, script
from quicksand.load.session import Response

REQUEST_SECONDS = 15.0
MAX_IN_FLIGHT = 100
MAX_WAITING = 20  # the most sagas that may wait for `Client.prepare`; if that fails, each would repeat it in turn
MAX_VISITS = 100  # the most runs of the load script for starting one saga, because some runs only read
CHECKING = "the invariants are being verified: try again in a few seconds"
# Load scripts block, so they get their own threads. In the event loop's small default pool they would delay DNS
# lookups, and with them the control room's polls.
THREADS = ThreadPoolExecutor(MAX_IN_FLIGHT, "load script")


class Client:
    """Starts sagas for the control room. A new instance is created for each new client history.

    A subclass sends its requests with the aiohttp session `self.http`, and records them with `self.recorder`.
    """

    def __init__(self, http: aiohttp.ClientSession, places: Places, recorder: Recorder) -> None:
        self.http = http
        self.places = places
        self.recorder = recorder

    async def prepare(self) -> None:
        """Set up what a saga needs. Called before each `start`, never concurrently. May raise `StackError`."""

    async def start(self, options: Any) -> UUID | None:
        """Start a saga with the `options` from the page's form.

        Returns the saga's id, if known. Raises `StackError`.
        """
        raise NotImplementedError


class ScriptClient(Client):
    """Runs the project's load script without think time, up to the request that starts a saga."""

    def __init__(self, http: aiohttp.ClientSession, places: Places, recorder: Recorder) -> None:
        super().__init__(http, places, recorder)
        self._tokens = places.tokens()
        self._plan: Plan | None = None
        self._numbers = itertools.count()

    async def prepare(self) -> None:
        if self._plan is None:
            run = f"room-{uuid4().hex[-12:]}"
            plan = Plan(
                run=run, seed=run, profile=PROFILES["smoke"], directory=Path(), stack="", starts=script().starts
            )
            self._plan, exchanges = await asyncio.to_thread(set_up, self.places.edge, self._tokens, plan)
            self._record(exchanges)

    async def start(self, options: Any) -> UUID | None:
        transport = Direct(self.places.edge, self._tokens, time.monotonic() + REQUEST_SECONDS)
        try:
            response = await asyncio.get_running_loop().run_in_executor(THREADS, self._visit, transport)
        finally:
            self._record(transport.exchanges)
        request = " or ".join(script().starts)
        if response is None:
            raise StackError(transport.failure or f"no virtual user has sent {request}: see {FILE}")
        if not response.ok:
            raise StackError(error_message(request, response, transport.failure))
        try:
            return UUID(str(response.json["id"]))
        except TypeError, KeyError, ValueError:
            return None

    def _visit(self, transport: Direct) -> Response | None:
        """Run the load script until it starts a saga or fails. Returns the response to the starting request."""
        assert self._plan is not None
        with closing(transport):
            for _ in range(MAX_VISITS):
                response = visit_without_think_time(transport, self._plan, next(self._numbers))
                if response is not None or transport.failure:
                    return response
        return None

    def _record(self, exchanges: Iterable[Exchange]) -> None:
        for exchange in exchanges:
            self.recorder.add(exchange.line)


class TrafficGenerator:
    """The traffic generator. It starts `per_second` sagas each second with these `options`, unless it is paused."""

    def __init__(
        self,
        http: aiohttp.ClientSession,
        places: Places,
        directory: Path,
        failures: Failures,
        *,
        kind: type[Client],
        options: BaseModel,
    ) -> None:
        self._failures = failures
        self._http = http
        self._places = places
        self._client_class = kind
        self._directory = directory
        self._numbers = itertools.count(1)
        self._in_flight: set[asyncio.Task[UUID | None]] = set()
        self._record = ExitStack()
        self._prepare_lock = asyncio.Lock()
        self._pauses = 0  # the number of active pauses
        self.per_second = 0
        self.options = options
        self.refusal = ""  # why the last saga was rejected, if it was
        self._open_history()

    async def rotate_history(self) -> None:
        """Begin a new client history."""
        async with self.paused():
            self._open_history()

    def close(self) -> None:
        self._record.close()

    async def start(self, options: BaseModel) -> UUID | None:
        """Start one saga. If the saga is rejected, raises `StackError` with the reason."""
        if self._pauses:
            raise StackError(CHECKING)
        return await asyncio.shield(self._spawn(options))

    async def generate(self) -> None:
        """Start sagas at even intervals, for ever. Skips a start while the maximum number of requests is in flight."""
        due = time.monotonic()
        while True:
            if self.per_second and not self._pauses and len(self._in_flight) < MAX_IN_FLIGHT:
                self._spawn(self.options)
            due = max(due + 1 / (self.per_second or 2), time.monotonic())
            await asyncio.sleep(due - time.monotonic())

    @asynccontextmanager
    async def paused(self) -> AsyncIterator[None]:
        """Pause the traffic for the block, which begins once the requests in flight have ended."""
        self._pauses += 1
        try:
            if self._in_flight:
                await asyncio.wait(self._in_flight)
            yield
        finally:
            self._pauses -= 1

    def _open_history(self) -> None:
        self._record.close()
        for last in self._directory.iterdir():
            last.unlink()
        self.told = self._directory / f"told-{next(self._numbers)}.jsonl"  # the client history's file
        self.recorded = 0  # the number of sagas in that file
        self._client = self._client_class(self._http, self._places, self._record.enter_context(Recorder(self.told)))

    def _spawn(self, options: BaseModel) -> asyncio.Task[UUID | None]:
        task = asyncio.create_task(self._start(options))
        self._in_flight.add(task)
        task.add_done_callback(self._on_done)
        return task

    def _on_done(self, task: asyncio.Task[UUID | None]) -> None:
        self._in_flight.discard(task)
        if task.cancelled():
            return
        self.refusal = ""
        with self._failures.attempt(f"Starting {PROJECT.subjects}"):
            try:
                task.result()
            except StackError as error:
                self.refusal = str(error)

    async def _start(self, options: BaseModel) -> UUID | None:
        if self._prepare_lock.locked() and len(self._in_flight) > MAX_WAITING:
            raise StackError("the services do not respond: try again")
        async with self._prepare_lock:
            await self._client.prepare()
        self.recorded += 1
        return await self._client.start(options)
