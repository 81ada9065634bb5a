"""What one generator process keeps: its files, its metrics, the last second's figures, and where a ramp ends."""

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
from quicksand.metrics.load import PLACE, LoadMeter, Result

SHOWN_SECONDS = 5.0
KEPT_SHARE = 0.7  # of the visitors of a step, those who got what they came for

GAUGES = {  # in the order in which `tick` sets them
    "loadtest_target_arrivals_per_second": "Target arrival rate of virtual users, per second.",
    "loadtest_dispatch_lag_seconds": "Maximum delay in starting a virtual user during the last second.",
    "loadtest_generator_cpu_ratio": "Share of one core that the generator uses.",
}


class Ledger:
    def __init__(self, directory: Path, starts: Collection[str] = (PLACE,)) -> None:
        self.recorder = Recorder(directory / TOLD)
        self.meter = LoadMeter(starts)
        self.answers: Counter[Result] = Counter()
        self.due = self.dropped = self.in_flight = 0
        self._requests = Lines(directory / REQUESTS, Request)
        self._seconds = Lines(directory / SECONDS, Second)
        self._lag = 0.0
        self._last = (0, 0, time.perf_counter(), sum(os.times()[:2]))
        self._recent: deque[tuple[float, float]] = deque()
        self._gauges = [Gauge(name, words, registry=self.meter.registry) for name, words in GAUGES.items()]

    def arrived(self, lag: float) -> None:
        """A visitor was due, so many seconds ago, and is let in."""
        self.due += 1
        self.in_flight += 1
        self._lag = max(self._lag, lag)

    def drop(self) -> None:
        self.due += 1
        self.dropped += 1
        self.meter.drop()

    def left(self) -> None:
        self.in_flight -= 1

    def answered(self, request: Request, result: Result) -> None:
        self._requests.add(request)
        self.answers[result] += 1
        self._recent.append((time.perf_counter(), request.seconds))
        self.meter.done(request.name, result, request.seconds)

    def tick(self, at: float, target: float) -> Second:
        """Once a second: write and show what it was like."""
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
        """The last seconds for a terminal."""
        while self._recent and self._recent[0][0] < time.perf_counter() - SHOWN_SECONDS:
            self._recent.popleft()
        recent = [seconds for _, seconds in self._recent]
        shown = ", ".join(f"p{q} {1000 * percentile(recent, q):.0f}" for q in (50, 95, 99)) if recent else "none"
        answers = ", ".join(f"{count} {result}" for result, count in self.answers.items())
        return (
            f"{second.at:5.0f} s  {second.due:4} users/s  {len(recent) / SHOWN_SECONDS:5.0f} responses/s"
            f"  ms {shown}  in flight {second.in_flight}  dropped {self.dropped}  cpu {second.cpu:.0%}  ({answers})"
        )

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        for file in (self._requests, self._seconds, self.recorder):
            file.__exit__()


class GoodputFallen:
    """A ramp ends with the step in which goodput has fallen behind what was offered."""

    def __init__(self, plan: Plan, ledger: Ledger) -> None:
        self._stops = plan.profile.stops
        self._ends = list(accumulate(phase.seconds for phase in plan.profile.phases))
        self._ledger = ledger
        self._step = 0
        self._due = self._bad = self._under_way = 0

    def reached(self, now: float) -> bool:
        """Whether the step that has just ended was one too many."""
        if not self._stops or now < self._ends[self._step]:
            return False
        ledger = self._ledger
        bad = ledger.dropped + sum(ledger.answers[result] for result in ("refused", "failed", "timeout"))
        lost = bad - self._bad + max(0, ledger.in_flight - self._under_way)
        due = ledger.due - self._due
        self._step, self._due, self._bad, self._under_way = self._step + 1, ledger.due, bad, ledger.in_flight
        return lost > (1 - KEPT_SHARE) * due
