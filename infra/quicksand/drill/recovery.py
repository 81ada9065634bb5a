"""Measures recovery as clients see it: the time until three sagas in a row each complete within the usual time."""

import asyncio
import re
import time
from collections.abc import AsyncIterator, Iterable, Sequence
from contextlib import asynccontextmanager, suppress
from itertools import groupby, pairwise
from math import inf
from operator import attrgetter
from pathlib import Path
from typing import NamedTuple

from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.clients.history import Command, Request, parse, succeeded
from quicksand.load.plan import Plan
from quicksand.load.probe import Probe
from quicksand.load.script import script
from quicksand.load.target import Target

USUAL_SECONDS = 5.0  # a generous limit: under a drill's usual load, a saga takes a fraction of a second
IN_A_ROW = 3
POLL_SECONDS = 0.25
RECOVERY_TIMEOUT_SECONDS = 180.0  # far above the drills' limits, so that a failure reports the real recovery time


class Sample(NamedTuple):
    """One sampled saga: the Unix time at which it `began`, and whether it completed within 5 s."""

    began: float
    good: bool


class Recovery:
    """Measures a drill's recovery time: until the first of three sagas in a row that each complete within 5 s.

    By default, each sample is a probe: an additional saga that the load script starts. To sample differently, assign a
    subclass to `RECOVERY` in your `faults.py`.
    """

    pause_seconds = 1.0  # between two samples; each probe adds to the load

    def __init__(self, told: Path, target: Target, plan: Plan | None = None) -> None:
        self.target = target
        self.accepted: list[float] = []  # the UNIX time at which each saga was accepted
        self._told = told  # the client history: a file of the clients' requests and responses
        self._probe = Probe(target, told, plan)
        self._offset = 0  # bytes of the client history that were read
        self._watching: asyncio.Task[None] | None = None
        self._samples: list[Sample] = []

    def starts(self, request: Request) -> bool:
        """Whether this line of the client history has started a saga."""
        if not isinstance(request, Command) or not succeeded(request.status) or request.replayed:
            return False
        routes = ("[^/]+".join(map(re.escape, re.split(r"{\w+}", route))) for route in script().starts)
        return any(re.fullmatch(route, f"{request.method} {request.path}") for route in routes)

    async def sample(self, newest: Sequence[Request]) -> Sample | None:
        """Follow one saga, and return its `Sample`, or `None` to skip it.

        `newest` has the requests that have started a saga since the last call, and is never empty.
        """
        began = time.time()
        return Sample(began, await self._probe.once(USUAL_SECONDS))

    async def completed(self, begun: float, over: float) -> Sequence[bool]:
        """Return whether each healthy saga that began between these Unix times has completed in time."""
        return [sample.good for sample in self._samples if begun <= sample.began < over]

    @asynccontextmanager
    async def watching(self) -> AsyncIterator[None]:
        """Sample sagas in the background for the duration of the block."""
        await self._poll()  # poll before any fault, because the first probe may have to run the load script's set-up
        task = self._watching = asyncio.create_task(self._watch())
        try:
            yield
        finally:
            task.cancel()
            with suppress(asyncio.CancelledError):
                await task

    async def baseline(self) -> None:
        """Wait until sagas complete as usual, before a fault. Raises `StackError` if they do not."""
        if await self.since(time.time()) == inf:
            done = "completed" if self.accepted else "accepted"
            raise StackError(f"{PROJECT.subjects} are not {done} although nothing is broken: see quicksand doctor")

    async def since(self, moment: float, injected: float = 0.0) -> float:
        """Wait for the recovery. Returns its seconds after the UNIX time `moment`, or infinity after a timeout.

        `injected` is the UNIX time at which the injection finished. The fault may take effect only then, so the streak
        of good samples must extend beyond that time.
        """
        while True:
            if self._watching and self._watching.done():
                self._watching.result()  # raise the sampler's error, or the system would seem never to recover
            seconds = self._recovered(moment, injected)
            if seconds < inf or time.time() > max(moment, injected) + RECOVERY_TIMEOUT_SECONDS:
                return seconds
            await asyncio.sleep(POLL_SECONDS)

    def _recovered(self, moment: float, injected: float) -> float:
        after = [sample for sample in self._samples if sample.began >= moment]
        # There are no samples while no saga is accepted. So treat a gap that begins before `injected` as the outage,
        # and ignore the samples before the gap.
        for position, (earlier, later) in reversed([*enumerate(pairwise(after), 1)]):
            if earlier.began < injected and later.began - earlier.began > USUAL_SECONDS + self.pause_seconds:
                after = after[position:]
                break
        for good, samples in groupby(after, key=attrgetter("good")):
            streak = list(samples)
            if good and len(streak) >= IN_A_ROW and streak[-1].began >= injected:
                return streak[0].began - moment
        return inf

    async def _watch(self) -> None:
        while True:
            await asyncio.sleep(self.pause_seconds)
            await self._poll()

    async def _poll(self) -> None:
        newest = self._new_starts()
        self.accepted += [request.at for request in newest]
        if newest and (sample := await self.sample(newest)):
            self._samples.append(sample)

    def _new_starts(self) -> list[Request]:
        """Return the saga starts since the last call. A partly written line is left for the next call."""
        with self._told.open("rb") as file:
            file.seek(self._offset)
            lines = [line for line in file if line.endswith(b"\n")]
        self._offset += sum(map(len, lines))
        return [line for line in map(parse, lines) if isinstance(line, Request) and self.starts(line)]


def requests_since(history: Path, moment: float, offset: int = 0) -> list[Request]:
    """Return the requests in a growing client history that were sent at this UNIX time or later.

    Reading starts at the byte `offset`, which must be a size that the file had before `moment`.
    """
    with history.open("rb") as file:
        if offset:
            file.seek(offset - 1)
            file.readline()  # skip to the beginning of the next line
        lines = (parse(line) for line in file if line.endswith(b"\n"))
        return [line for line in lines if isinstance(line, Request) and line.sent >= moment]


def longest_pause(accepted: Iterable[float], since: float) -> float:
    """Return the longest gap in seconds between accepted sagas, from the UNIX time `since` to the last one."""
    after = sorted(at for at in accepted if at > since)
    return max((later - earlier for earlier, later in pairwise([since, *after])), default=0.0)
