"""The SVG charts of a report: the client's view, the load generator and the servers, on one time axis."""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from html import escape
from pathlib import Path
from typing import Any

from quicksand.load import record, series
from quicksand.load.statistics import PERCENTS
from quicksand.load.tables import Tables
from quicksand.load.words import ONE, SUBJECTS
from quicksand.observe.plot import COLOURS, Plot, Point, ceiling
from quicksand.observe.preview.formatting import value

WIDTH, HEIGHT = 960, 150
LEFT, RIGHT, TOP, BOTTOM = 56, 18, 6, 18
LABEL_PIXELS = 70
MAX_POINTS = 240
MIN_INTERVAL_SECONDS = 2.0  # the shortest interval over which a percentile is computed


@dataclass(frozen=True)
class Chart:
    """A line chart over the seconds of a run. `bands` are the injected faults, each with start, end and name."""

    title: str
    unit: str
    lines: Mapping[str, Sequence[Point]]
    seconds: float
    bands: Sequence[tuple[float, float, str]] = ()

    @property
    def svg(self) -> str:
        top = ceiling(max((y for points in self.lines.values() for _, y in points), default=0.0))
        plot = Plot(LEFT, TOP, WIDTH - LEFT - RIGHT, HEIGHT - TOP - BOTTOM, 0, self.seconds, top)
        parts = [
            *self._bands(plot),
            *plot.scale({height: value(height, "") for height in (0.0, top / 2, top)}),
            *plot.clock({at: clock(at, self.seconds) for at in ticks(self.seconds)}),
            *(plot.line(points, f"c{index % COLOURS}") for index, points in enumerate(self.lines.values())),
        ]
        keys = (
            f"<span class=key><i class=c{index % COLOURS}></i>{escape(name)}</span>"
            for index, name in enumerate(self.lines)
        )
        unit = f" <span class=unit>{escape(self.unit)}</span>" if self.unit else ""
        return (
            f"<figure><figcaption><b>{escape(self.title)}</b>{unit}{''.join(keys)}</figcaption>"
            f'<svg viewBox="0 0 {WIDTH} {HEIGHT}" role="img" aria-label="{escape(self.title)}">'
            f"{''.join(parts)}</svg></figure>"
        )

    def _bands(self, plot: Plot) -> Iterator[str]:
        for begin, end, name in self.bands:
            yield plot.band(begin, end, name)
            yield f'<text class="fault" x="{plot.x(begin) + 3:.1f}" y="{TOP + 11}">{escape(name)}</text>'


def ticks(seconds: float) -> list[float]:
    """Return round times for the axis' labels, far enough apart to be legible."""
    max_labels = (WIDTH - LEFT - RIGHT) / LABEL_PIXELS
    steps = (1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14400, 43200, 86400)
    step = next((step for step in steps if seconds / step <= max_labels), steps[-1])
    return [float(at) for at in range(0, int(seconds) + 1, step)]


def clock(at: float, seconds: float) -> str:
    """Format a time on the axis in seconds, minutes or hours, depending on the run's length `seconds`."""
    if seconds <= 180:
        return f"{at:.0f} s"
    return f"{at / 60:g} min" if seconds <= 10800 else f"{at / 3600:.1f} h"


class Charts:
    """Builds the charts from one run's files. `seconds` is the axis' length, including the time to drain."""

    def __init__(self, directory: Path, results: dict[str, Any], run: Tables) -> None:
        self._run = run
        self._generator = record.seconds(directory)
        ended = run.maximum("placed + coalesce(seconds, 0)", "sagas") or 0.0
        self.seconds = max(results["seconds"], ended, 1.0)
        self._interval = max(1.0, round(self.seconds / MAX_POINTS))
        file = directory / "series.json"
        self._series: dict[str, series.Lines] = json.loads(file.read_bytes()) if file.exists() else {}
        bands = series.bands(self._series.get(series.FAULTS, {}))
        self._chart = partial(Chart, seconds=self.seconds, bands=bands)

    @property
    def client(self) -> list[Chart]:
        sagas = {
            "offered": self._rate("due", "placing"),
            "accepted": self._rate("due", "accepted"),
            "completed": self._rate("placed + seconds", "ended"),
        }
        return [
            self._chart(SUBJECTS.capitalize(), "a second", sagas),
            self._chart(f"Placing {ONE}", "seconds, from the scheduled time", self._percentiles("due", "placing")),
            self._chart("End-to-end latency", "seconds", self._percentiles("placed", "ended")),
            self._chart("All requests, by result", "a second", self._by_result()),
        ]

    @property
    def generator(self) -> list[Chart]:
        """The charts of the load generator's CPU use, lag and drops. The lag is part of the client-side latencies."""
        points = self._generator
        cpu: list[Point] = [(second.at, second.cpu) for second in points]
        lag: list[Point] = [(second.at, second.lag) for second in points]
        dropped: list[Point] = [(second.at, float(second.dropped)) for second in points]
        charts = [self._chart("Generator", "share of a core; seconds", {"CPU": cpu, "maximum scheduling lag": lag})]
        if any(y for _, y in dropped):
            charts.append(self._chart("Dropped virtual users", "a second", {"dropped": dropped}))
        return charts

    @property
    def server(self) -> list[Chart]:
        """The charts of the series that were recorded from Prometheus, except empty ones."""
        return [
            self._chart(title, "", lines) for title, lines in self._series.items() if lines and title != series.FAULTS
        ]

    def _percentiles(self, at: str, rows: str) -> dict[str, list[Point]]:
        """Return latency percentiles over time. `rows` names an SQL view, and `at` names its time column."""
        interval = max(MIN_INTERVAL_SECONDS, self._interval)
        return {f"p{percent}": self._run.over_time(at, rows, percent, interval) for percent in PERCENTS}

    def _by_result(self) -> dict[str, list[Point]]:
        results = self._run.counts("result", "requests")
        return {result: self._rate("due + seconds", f"requests WHERE result = '{result}'") for result in results}

    def _rate(self, at: str, rows: str) -> list[Point]:
        """Return rows per second over time. `rows` is an SQL FROM clause, and `at` an expression for the time."""
        interval = self._interval
        counts = self._run.per_interval(at, rows, interval, int(self.seconds / interval) + 1)
        return [((index + 0.5) * interval, count / interval) for index, count in enumerate(counts)]
