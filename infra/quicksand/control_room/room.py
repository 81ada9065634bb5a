"""The control room's state: polls the stack while a page is open, and runs its traffic, drills and checks."""

import asyncio
import json
import math
import signal
import tempfile
import time
from collections import deque
from collections.abc import AsyncIterator, Coroutine
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from dataclasses import asdict
from pathlib import Path
from typing import Any
from uuid import UUID

import aiohttp
from pydantic import BaseModel

from quicksand.base.errors import StackError
from quicksand.base.failures import Failures
from quicksand.clients.polling import polls
from quicksand.control_room import extension, links, system, verification
from quicksand.control_room.drills import Drills, Point, Run
from quicksand.control_room.places import Places
from quicksand.control_room.poller import Poller
from quicksand.control_room.rules import RULES, Rule
from quicksand.control_room.snapshot import Fault, Seen
from quicksand.control_room.story import load_story
from quicksand.control_room.verification import VerifyResult
from quicksand.control_room.visitors import CHECKING, REQUEST_SECONDS, TrafficGenerator

POLL_SECONDS = 0.5
POLL_TIMEOUT_SECONDS = 1.0
LEAVE_SECONDS = 10.0  # faults are undone after this long without an open page; long enough for a reload
VERIFY_DEADLINE_SECONDS = 90.0  # how long `verify` is retried while a killed component restarts
VERIFY_RETRY_SECONDS = 3.0
ROUTES_POLL_SECONDS = 2.0
RECENT_POLLS = 20  # a drill's chart also shows this many polls from before the drill
MAX_RECORDED = 20_000  # sagas per client history; limited because a container keeps that file in memory (tmpfs)
DRILL = "The drill"
VIOLATED = "InvariantViolated"  # the alert that any run of `verify` raises
MIN_DRILL_RATE = 4  # sagas per second: a drill shows nothing without traffic


class NoOptions(BaseModel):
    """The default options for starting a saga: the page's form has no extra fields."""


class Room:
    """Streams the stack's state to open pages, and runs the actions that the pages request.

    The constructor raises `DeclarationError` if the project's extension of the control room is invalid.
    """

    def __init__(self, places: Places) -> None:
        self.places = places
        self._extension = extension.load()
        self._headlines = self._extension.sentences()  # words the page's headline about the stack's state
        self._system = system.describe()
        self.options = self._extension.options or NoOptions
        self.rules = dict(sorted({**RULES, **self._extension.rules}.items()))
        self.failures = Failures()
        self.drills = Drills(self.failures, places.journal)
        self._links = links.Links(places.optional)
        self._viewers = 0
        self._updated = asyncio.Condition()
        self._latest = b""
        self._verdict = VerifyResult()
        self._fault_at = 0.0  # the last UNIX time at which a fault is known to have been active
        self._checking = False
        self._recovering = False
        self._run: Run | None = None
        self._drill_task: asyncio.Task[None] | None = None
        self._cancelled: asyncio.Task[None] | None = None
        self._lock = asyncio.Lock()  # two people may click at once
        self._recent: deque[Point] = deque(maxlen=RECENT_POLLS)
        self._tasks: set[asyncio.Task[None]] = set()

    @asynccontextmanager
    async def open(self) -> AsyncIterator[None]:
        """Start the background tasks. On exit, any fault that the control room has injected is undone."""
        async with AsyncExitStack() as stack:
            self._poll_http, traffic_http = [
                await stack.enter_async_context(aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(total=seconds)))
                for seconds in (POLL_TIMEOUT_SECONDS, REQUEST_SECONDS)
            ]
            if journal := self.places.journal:  # beside it, because systems delete old files in /tmp
                (directory := journal.with_name("control-room-history")).mkdir(parents=True, exist_ok=True)
            else:
                directory = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="quicksand-room-")))
            self._poller = Poller(self._poll_http, self.places, self.failures, self._extension)
            self.traffic = TrafficGenerator(
                traffic_http,
                self.places,
                directory,
                self.failures,
                kind=self._extension.client,
                options=self.options(),
            )
            stack.callback(self._poller.databases.close)
            stack.callback(self.traffic.close)
            for loop in (self._poll_forever(), self._poll_links(), self.traffic.generate()):
                task = asyncio.create_task(loop)
                task.add_done_callback(_exit_on_crash)
                stack.push_async_callback(cancel_and_wait, task)
            stack.push_async_callback(self._end_tasks)
            stack.push_async_callback(self._stop_drill)
            self._recover_soon()
            self._spawn("Prefetching the drills", self._prefetch())
            yield

    async def watch(self) -> AsyncIterator[bytes]:
        """Yield the whole state as JSON after each poll."""
        self._viewers += 1
        if not self.drills.listed:
            self._spawn("Listing the drills", self.drills.list_once())
        try:
            while True:
                async with self._updated:
                    await self._updated.wait()
                yield self._latest
        finally:
            self._viewers -= 1

    async def start(self, options: BaseModel) -> UUID | None:
        """Start one saga, and add it to the page's list. Returns its id, if known. Raises `StackError` if rejected."""
        if subject := await self.traffic.start(options):
            self._poller.subjects.show(subject)
        return subject

    def set_traffic(self, per_second: int, options: BaseModel) -> None:
        """Set the traffic's rate and options. Raises `StackError` for a change that would disturb a running drill."""
        if self._is_busy and (per_second == 0 or options != self.options()):
            raise StackError("a drill needs traffic with the default options: repair it first")
        self.traffic.per_second, self.traffic.options = per_second, options

    async def story(self, subject: UUID) -> dict[str, Any]:
        """Return the history of the saga with the id `subject`. Raises `StackError` if there is no such saga."""
        databases, details = self._poller.databases, self._extension.details
        story = asdict(await load_story(databases, self.places.logs, subject, self._extension.compensations))
        more = await details(databases, self._poll_http, self.places, subject) if details else {}
        return story | more | {"steps": [*story["steps"], *map(asdict, more.get("steps", ()))]}

    async def drill(self, name: str) -> None:
        """Start a drill.

        Raises `StackError` if another drill is running, or if the stack does not support this drill.
        """
        offered = self.drills.offered
        if name not in offered:
            raise StackError(f"there is no drill '{name}'")
        if offered[name]["cannot"]:
            raise StackError(offered[name]["cannot"])
        async with self._lock:
            self._require_idle()
            await self._stop_drill()
            await self.traffic.rotate_history()
            self.traffic.per_second, self.traffic.options = (
                max(self.traffic.per_second, MIN_DRILL_RATE),
                self.options(),
            )
            self._run = Run(name, curve=list(self._recent))
            self._drill_task = asyncio.create_task(self._run_drill(self._run))

    async def repair(self) -> None:
        """Undo the fault now, or cancel a drill that has not injected it yet. Raises `StackError` if no drill runs."""
        async with self._lock:
            if self._is_busy and self._run and not self._run.happened("fault in"):
                await self._stop_drill()
                self._run = None
            else:
                await self.drills.repair()
                if self._run:
                    self._run.repairing = True

    def start_verify(self) -> None:
        """Start `verify` in the background. Raises `StackError` during a drill or another check."""
        self._require_idle()
        self._checking = True
        self._spawn("Checking the invariants", self._check())

    def _require_idle(self) -> None:
        if self._run and self._is_busy:
            raise StackError(f"a drill is running: {self.drills.offered[self._run.name]['title']}")
        if self._checking:
            raise StackError(CHECKING)
        if self._recovering:
            raise StackError("the fault of an interrupted drill is being repaired: try again in a few seconds")

    async def _prefetch(self) -> None:
        """List the drills as soon as the edge reaches the services, because the list depends on what is running."""
        while not self.drills.offered:
            with suppress(aiohttp.ClientError, TimeoutError):
                async with self._poll_http.get(f"{self.places.edge_metrics}/routes", raise_for_status=True):
                    break
            await asyncio.sleep(ROUTES_POLL_SECONDS)
        await self.drills.prefetch()

    def _recover_soon(self) -> None:
        """If a killed drill has left its fault active, start the repair in the background."""

        async def recover() -> None:
            try:
                await self.drills.recover()
            finally:
                self._recovering = False

        if self.places.journal and self.places.journal.exists():
            self._recovering = True
            self._spawn("Reading the fault's record", recover())

    async def _check(self) -> None:
        """Run `verify`, with the page's traffic paused, on the file of the client history (`traffic.told`)."""
        self._checking = True
        try:
            async with self.traffic.paused():
                self._verdict = await verification.check(self.traffic.told, self.failures)
            for number, name in self._verdict.names.items():
                self.rules.setdefault(number, Rule.named(name))
        finally:
            self._checking = False

    def _spawn(self, activity: str, work: Coroutine[None, None, None]) -> None:
        """Run the work in the background. If it fails, the page shows the error under the name `activity`."""

        async def attempt() -> None:
            with self.failures.attempt(activity):
                await work

        task = asyncio.create_task(attempt())
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def _end_tasks(self) -> None:
        await asyncio.gather(*map(cancel_and_wait, self._tasks))

    @property
    def _is_busy(self) -> bool:
        """Whether a drill is running and has not been verified yet."""
        playing = self._drill_task is not None and not self._drill_task.done()
        return playing and self._run is not None and self._run.verdict is None

    async def _run_drill(self, run: Run) -> None:
        """Run a drill, and verify as soon as the services have recovered, without waiting for the alerts to resolve."""
        self.failures.clear(DRILL)
        playing = asyncio.create_task(self.drills.play(run, self.traffic.told))
        try:
            while not (run.over or playing.done()):
                await asyncio.wait({playing}, timeout=POLL_SECONDS)
            if run.over:  # the fault is undone, and the services have recovered
                run.verdict = await self._verify_with_retries()
            await playing
        except Exception as error:  # noqa: BLE001  a background task has no caller to raise to
            rejected = isinstance(error, StackError) and not run.over
            run.refusal = str(error) if rejected else ""  # why the drill could not run; shown in place of its result
            self.failures.report(DRILL, error, grace_seconds=math.inf if rejected else 0)
        finally:
            await cancel_and_wait(playing)
            self._recover_soon()  # the drill's process may have been killed

    async def _verify_with_retries(self) -> VerifyResult:
        """Run `verify`, with retries: it needs every Postgres node, and a killed node may still be restarting."""
        async for _ in polls(VERIFY_DEADLINE_SECONDS, VERIFY_RETRY_SECONDS):
            await self._check()
            if not self._verdict.refusal:  # `refusal` says why `verify` could not run
                break
        return self._verdict

    async def _stop_drill(self) -> None:
        """Cancel the drill, and wait for it. Never cancel twice, which would interrupt the undoing of the fault."""
        if playing := self._drill_task:
            if playing is not self._cancelled:
                self._cancelled = playing
                playing.cancel()
            await asyncio.wait({playing})

    async def _stop_activity(self) -> None:
        async with self._lock:
            if self._run and self._is_busy:
                self._run.refusal = "The drill was cancelled and repaired, because nobody had the page open."
            await self._stop_drill()
            self.traffic.per_second = 0

    async def _rotate_history(self) -> None:
        async with self._lock:
            if not (self._is_busy or self._checking):
                await self._stop_drill()
                await self.traffic.rotate_history()

    async def _poll_forever(self) -> None:
        """Poll while a page is open. Once all pages are closed, undo the faults and stop the traffic."""
        last_viewed, idle = time.monotonic(), True
        while True:
            began = time.monotonic()
            if self._viewers:
                self._latest = json.dumps(await self._state(), default=str).encode()
                # Read the clock again, so that a slow poll does not count as time without a page.
                last_viewed, idle = time.monotonic(), False
                async with self._updated:
                    self._updated.notify_all()
            elif idle and (self._is_busy or self.traffic.per_second) and not self._lock.locked():
                last_viewed, idle = began, False  # an API client has started a drill or traffic; time it out too
            elif not idle and began - last_viewed > LEAVE_SECONDS:
                idle = True
                self._poller.databases.close()
                self._spawn("Undoing the faults", self._stop_activity())
            if self.traffic.recorded > MAX_RECORDED and not self._lock.locked():
                self._spawn("Starting a new client history", self._rotate_history())
            await asyncio.sleep(max(0.05, began + POLL_SECONDS - time.monotonic()))

    async def _poll_links(self) -> None:
        while True:
            async with self._updated:
                await self._updated.wait()  # nothing is polled while all pages are closed
            await self._links.look()
            await asyncio.sleep(links.POLL_SECONDS)

    async def _state(self) -> dict[str, Any]:
        playing = self.drills.offered[self._run.name] if self._run and self._is_busy else {}
        snapshot = await self._poller.look(playing.get("curve", ""))
        traffic, run, now = self.traffic, self._run, time.time()
        snapshot.fault = self._fault(snapshot)
        snapshot.rejected = bool(traffic.per_second and traffic.refusal)
        interrupted = self.drills.interrupted
        self._recent.append((round(now, 1), snapshot.flow.waiting, None))
        if run:
            run.record_alerts(snapshot.alerts, self.drills.offered[run.name]["alerts"])
            if self._is_busy and not run.over:
                run.curve.append((round(now, 1), snapshot.flow.waiting, snapshot.figures.get("symptom")))
        broken = [] if self._is_busy else [self.rules[number].broken for number in self._verdict.broken]
        return {
            "now": now,
            "system": self._system,
            "sentence": self._headlines.say(snapshot, broken)._asdict(),  # the page's headline
            "seen": asdict(snapshot),
            "visitors": {
                "per_second": traffic.per_second,
                "refusal": traffic.refusal,  # why the last saga was rejected, if it was
                **traffic.options.model_dump(),
            },
            "run": run and {**asdict(run), "busy": self._is_busy},
            "interrupted": interrupted and asdict(interrupted),
            "books": {**asdict(self._verdict), "checking": self._checking, "outdated": self._outdated(snapshot)},
            "failures": [] if snapshot.starting else self.failures.lasting,
            "running": sorted(self._links.running),
        }

    def _outdated(self, snapshot: Seen) -> str:
        """Return why the last result of `verify` may no longer apply, or "" if no reason is known."""
        own = self._run and self._run.happened("fault in")
        self._fault_at = max(self._fault_at, snapshot.figures.get("fault_at", 0), own["at"] if own else 0)
        if any(alert.name == VIOLATED and alert.since > self._verdict.at for alert in snapshot.alerts):
            return "a later run of verify has found a violation"
        return "a fault was injected since" if self._fault_at > self._verdict.at else ""

    def _fault(self, snapshot: Seen) -> Fault | None:
        """Return the active drill's fault, if that fault `lasts` (stays active until it is undone).

        For a drill started here, use our own state instead of Prometheus' data, which lags. The fault's `cuts` are the
        pairs of components that a network partition separates.
        """
        name = snapshot.drill
        if self._run and self._is_busy and self._run.happened("fault in"):
            name = self._run.name if self._run.at_work else ""
        elif (interrupted := self.drills.interrupted) and interrupted.repaired and interrupted.name == name:
            return None
        offer = self.drills.offered.get(name)
        return Fault(offer["title"], offer["cuts"]) if offer and offer["lasts"] else None


def _exit_on_crash(task: asyncio.Task[None]) -> None:
    """Stop the process if an endless background task has crashed, so that its supervisor restarts it."""
    if not task.cancelled():
        task.print_stack()
        signal.raise_signal(signal.SIGTERM)


async def cancel_and_wait(task: asyncio.Task[None]) -> None:
    """Cancel the task, and wait until it has cleaned up."""
    task.cancel()
    await asyncio.wait({task})
