"""Measures the stack's capacity before a load test, with a burst of a few hundred sagas in a closed loop.

The burst is sent in batches, called slices. Its sagas count for every SLO and alert, so the concurrency stays low
enough that requests are accepted well within the latency SLO. Other load on the host affects the result.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from functools import cache
from itertools import count
from math import ceil
from typing import NamedTuple

from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.load import objectives, sagas
from quicksand.load.direct import Direct, error_message, set_up, visit_without_think_time
from quicksand.load.plan import Plan
from quicksand.load.script import FILE, script
from quicksand.load.session import Response
from quicksand.load.statistics import percentile
from quicksand.load.target import Target
from quicksand.load.words import SUBJECT, SUBJECTS

SLICE, SLICES = 50, 6  # sagas per slice, and the number of slices that are measured
BURST_SECONDS = 10.0  # no further slice starts after this time, so a slow host measures fewer slices
DRAIN_SECONDS = 60.0
MIN_CONCURRENCY, MAX_CONCURRENCY = 1, 32  # the range of concurrent requests
USUAL_SECONDS = 0.3  # in place of a latency SLO, if the project has none
# The share of a burst's rate that can be sustained. A burst overstates the capacity, because its full batches make
# sagas cheap, and it ends before deferred work is due. Ramp tests saturated at 0.52 to 0.65 of the burst's rate.
SUSTAINED_SHARE = 0.6


@cache
def p95_limit_seconds() -> float:
    """Return the limit for a slice's p95: half the SLO, because the slowest requests take longer."""
    return min((slo.seconds for slo, _ in objectives.of_requests(script().starts)), default=USUAL_SECONDS) / 2


class Slice(NamedTuple):
    """The result of a batch of requests that start sagas: how many were accepted, and the latency of each."""

    accepted: int
    seconds: Sequence[float]

    @property
    def p95(self) -> float:
        return percentile(self.seconds, 95)

    @property
    def comfortable(self) -> bool:
        """Whether the latency allows a higher concurrency."""
        return self.p95 <= p95_limit_seconds()


SendSlice = Callable[[int], Awaitable[Slice]]  # sends a slice with the given concurrency


async def capacity(target: Target, plan: Plan) -> float:
    """Return the sagas per second that the stack sustains. Raises `StackError` if they are rejected or never settle.

    The project's module `measuring` may define a function that replaces `burst_rate`.
    """
    measure: Callable[[Target, Plan], Awaitable[float]] = getattr(PROJECT.module("measuring"), "burst_rate", burst_rate)
    return SUSTAINED_SHARE * await measure(target, plan)


async def burst_rate(target: Target, plan: Plan) -> float:
    """Measure sagas per second without think time, from the first request until the last saga has settled."""
    plan, _ = await asyncio.to_thread(set_up, target.edge, target.tokens, plan)
    warm_up, measured = _Visits(target, plan.aside("warm-up")), _Visits(target, plan.aside("calibration"))
    concurrency, _ = await climb(warm_up.send_slice)
    await warm_up.drained()
    started = time.time()
    accepted = await burst(measured.send_slice, concurrency)
    responded = time.time()
    return accepted / (max(responded, await measured.drained()) - started)


class _Visits:
    """Sends slices by running the load script's visits (one per virtual user), and waits for their sagas."""

    def __init__(self, target: Target, plan: Plan) -> None:
        self._target = target
        self._plan = plan
        self._sagas = sagas.Sagas(target.stack, plan)
        self._first_numbers = count(step=ceil(SLICE * plan.visits_per_saga))
        self._failure = ""

    async def send_slice(self, concurrency: int) -> Slice:
        first, starts = next(self._first_numbers), " or ".join(self._plan.starts)
        numbers = iter(range(first, first + ceil(SLICE * self._plan.visits_per_saga)))
        with ThreadPoolExecutor(concurrency) as threads:
            clients = (asyncio.wrap_future(threads.submit(self._client, numbers)) for _ in range(concurrency))
            responses = [response for found in await asyncio.gather(*clients) for response in found]
        if not responses:
            raise StackError(f"no visit of {FILE} sent {starts}: set START to the request that starts a saga")
        if not (accepted := sum(response.ok for response in responses)):
            raise StackError(error_message(starts, responses[-1], self._failure))
        return Slice(accepted, [response.seconds for response in responses])

    def _client(self, numbers: Iterator[int]) -> list[Response]:
        with closing(Direct(self._target.edge, self._target.tokens)) as transport:
            responses = [visit_without_think_time(transport, self._plan, number) for number in numbers]
        self._failure = transport.failure or self._failure
        return [response for response in responses if response is not None]

    async def drained(self) -> float:
        """Wait until the sagas have settled, and return the UNIX time at which the last one did."""
        async with self._sagas:
            if latest := await self._sagas.drained(DRAIN_SECONDS):
                return latest
            outcomes = sorted({saga.outcome async for saga in self._sagas.rows(0.0)})
        if not outcomes:
            raise StackError(sagas.NONE_FOUND)
        raise StackError(
            f"{SUBJECTS} have not settled after {DRAIN_SECONDS:.0f} s ({', '.join(outcomes)}): see quicksand doctor,"
            f" and ENDS in {FILE}"
        )


async def climb(send_slice: SendSlice) -> tuple[int, int]:
    """Double the concurrency while the latency allows. Returns the last good value, and the accepted count."""
    concurrency, accepted = MIN_CONCURRENCY, 0
    while True:
        found = await send_slice(concurrency)
        accepted += found.accepted
        if not found.comfortable:
            if concurrency == MIN_CONCURRENCY:
                slow = f"even one {SUBJECT} at a time takes {found.p95:.2f} s (p95)"
                print(f"{slow}: is something else using this host?")
            return max(MIN_CONCURRENCY, concurrency // 2), accepted
        if concurrency == MAX_CONCURRENCY:
            return MAX_CONCURRENCY, accepted
        concurrency *= 2


async def burst(send_slice: SendSlice, concurrency: int, seconds: float = BURST_SECONDS) -> int:
    """Send the measured slices, halving the concurrency after a slow one. Returns the number of accepted requests."""
    deadline, accepted = time.monotonic() + seconds, 0
    for _ in range(SLICES):
        found = await send_slice(concurrency)
        accepted += found.accepted
        if not found.comfortable:
            concurrency = max(MIN_CONCURRENCY, concurrency // 2)
        if time.monotonic() > deadline:
            break
    return accepted
