"""The bookkeeping of one load generator process: its files, counters and metrics, and a ramp's stop condition.

A ramp is a load test that raises its rate in steps until the stack cannot keep up.
"""

import os
import time
from collections import Counter, deque
from collections.abc import Collection
from itertools import accumulate
from pathlib import Path
from typing import Self

from prometheus_client import Gauge

from quicksand.clients.history import Recorder
from quicksand.load.plan import Plan
from quicksand.load.record import REQUESTS, SECONDS, TOLD, Lines, Request, Second
from quicksand.load.statistics import percentile
from quicksand.metrics.load import DEFAULT_START, LoadMeter, Result

SHOWN_SECONDS = 5.0  # the progress line shows the latencies of this many recent seconds
MIN_SERVED_SHARE = 0.7  # a ramp goes on while this share of a step's virtual users is served

GAUGES = {  # in the order in which `tick` sets them
    "loadtest_target_arrivals_per_second": "Target arrival rate of virtual users, per second.",
    "loadtest_dispatch_lag_seconds": "Maximum delay in starting a virtual user during the last second.",
    "loadtest_generator_cpu_ratio": "Share of one core that the generator uses.",
}


class Ledger:
    """Counts virtual users and responses, and writes them to the run's files and to Prometheus metrics."""

    def __init__(self, directory: Path, starts: Collection[str] = (DEFAULT_START,)) -> None:
        self.recorder = Recorder(directory / TOLD)
        self.meter = LoadMeter(starts)
        self.responses: Counter[Result] = Counter()
        self.due = self.dropped = self.in_flight = 0
        self._requests = Lines(directory / REQUESTS, Request)
        self._seconds = Lines(directory / SECONDS, Second)
        self._lag = 0.0
        # At the last `tick`: due, dropped, time, CPU seconds.
        self._last = (0, 0, time.perf_counter(), sum(os.times()[:2]))
        self._recent: deque[tuple[float, float]] = deque()  # (time, latency) of the recent responses
        self._gauges = [Gauge(name, description, registry=self.meter.registry) for name, description in GAUGES.items()]

    def arrived(self, lag: float) -> None:
        """Count a virtual user that has started `lag` seconds after it was due."""
        self.due += 1
        self.in_flight += 1
        self._lag = max(self._lag, lag)

    def drop(self) -> None:
        self.due += 1
        self.dropped += 1
        self.meter.drop()

    def left(self) -> None:
        """Count a virtual user that has finished."""
        self.in_flight -= 1

    def responded(self, request: Request, result: Result) -> None:
        self._requests.add(request)
        self.responses[result] += 1
        self._recent.append((time.perf_counter(), request.seconds))
        self.meter.done(request.name, result, request.seconds)

    def tick(self, at: float, target: float) -> Second:
        """Record the last second in the file and the gauges, and return it. `target` is the planned arrival rate."""
        due, dropped, then, cpu = self._last
        now, used = time.perf_counter(), sum(os.times()[:2])
        second = Second(
            at, self.due - due, self.dropped - dropped, self.in_flight, self._lag, (used - cpu) / (now - then)
        )
        self._last, self._lag = (self.due, self.dropped, now, used), 0.0
        self._seconds.add(second)
        self._requests.flush()
        self._seconds.flush()
        for gauge, value in zip(self._gauges, (target, second.lag, second.cpu), strict=True):
            gauge.set(value)
        return second

    def line(self, second: Second) -> str:
        """Return a progress line for the terminal, with the latencies of the last seconds."""
        while self._recent and self._recent[0][0] < time.perf_counter() - SHOWN_SECONDS:
            self._recent.popleft()
        recent = [seconds for _, seconds in self._recent]
        shown = ", ".join(f"p{q} {1000 * percentile(recent, q):.0f}" for q in (50, 95, 99)) if recent else "none"
        results = ", ".join(f"{count} {result}" for result, count in self.responses.items())
        return (
            f"{second.at:5.0f} s  {second.due:4} users/s  {len(recent) / SHOWN_SECONDS:5.0f} responses/s"
            f"  ms {shown}  in flight {second.in_flight}  dropped {self.dropped}  cpu {second.cpu:.0%}  ({results})"
        )

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        for file in (self._requests, self._seconds, self.recorder):
            file.__exit__()


class GoodputFallen:
    """A ramp's stop condition: goodput has fallen behind the offered load during a step."""

    def __init__(self, plan: Plan, ledger: Ledger) -> None:
        self._stops = plan.profile.stops
        self._ends = list(accumulate(phase.seconds for phase in plan.profile.phases))
        self._ledger = ledger
        self._step = 0
        self._due = self._bad = self._in_flight = 0

    def reached(self, now: float) -> bool:
        """Whether a step has just ended in which too many virtual users were dropped, failed or are still waiting."""
        if not self._stops or now < self._ends[self._step]:
            return False
        ledger = self._ledger
        bad = ledger.dropped + sum(ledger.responses[result] for result in ("refused", "failed", "timeout"))
        lost = bad - self._bad + max(0, ledger.in_flight - self._in_flight)
        due = ledger.due - self._due
        self._step, self._due, self._bad, self._in_flight = self._step + 1, ledger.due, bad, ledger.in_flight
        return lost > (1 - MIN_SERVED_SHARE) * due
