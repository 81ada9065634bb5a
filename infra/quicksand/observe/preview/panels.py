"""Draws each panel type of the dashboards as SVG: time series, stat, state timeline, heatmap and table."""

import math
import re
import textwrap
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from html import escape
from itertools import cycle, groupby
from typing import Any, NamedTuple

from quicksand.clients.prometheus import Series, Window
from quicksand.observe.boards.palette import COLOURS
from quicksand.observe.plot import Plot, ceiling
from quicksand.observe.preview import formatting
from quicksand.stack import StackError

Lines = list[tuple[str, Series]]  # series with their names
TOP, RIGHT, BOTTOM, LEFT = 36, 14, 26, 62  # pixels around a plot
CHARACTER, LINE = 6.6, 16  # character width and line height of the small font, in pixels
TICK = 64  # the minimum distance between the labels of the time axis, in pixels
TABLE_ROW = 22  # pixels
LEGEND_ROWS = 4
# The style sheets' colour classes for series that are neither good nor bad.
IDENTITIES = ("c5", "c4", "c8", "c6", "c3", "c9", "plain", "plum", "petrol", "lilac", "sand", "olive")


class Run(NamedTuple):
    """A time range in which a series kept one value."""

    start: float
    end: float
    value: float


class Fault(NamedTuple):
    """An injected fault, with the Unix times of its first scrape and of the scrape after its last."""

    start: float
    end: float
    name: str


@dataclass(frozen=True)
class Frame:
    """The context for drawing a panel: its Grafana JSON, its size in pixels, the time window, and the faults in it."""

    panel: dict[str, Any]
    width: float
    height: float
    window: Window
    faults: list[Fault]
    links: Mapping[str, str] = field(default_factory=dict)  # URLs, keyed by series name

    @property
    def defaults(self) -> dict[str, Any]:
        found: dict[str, Any] = self.panel["fieldConfig"]["defaults"]
        return found

    def plot(self, high: float, low: float, *, left: float = LEFT, below: float = 0) -> Plot:
        """Return the plot area. `left` and `below` reserve pixels for labels and the legend."""
        width, height = self.width - left - RIGHT, self.height - TOP - BOTTOM - below
        return Plot(left, TOP, width, height, self.window.start, self.window.end, high, low)

    def linked(self, name: str, *parts: str) -> str:
        """Join the SVG parts of a series, and wrap them in its link if it has one."""
        svg = "".join(parts)
        return f'<a href="{escape(self.links[name])}">{svg}</a>' if name in self.links else svg

    def colour(self, number: float) -> str:
        """Return the colour of the highest threshold that the number reaches; "plain" without thresholds."""
        steps = self.defaults["thresholds"]["steps"]
        if len(steps) == 1:
            return "plain"
        return str([step["color"] for step in steps if step["value"] is None or number >= step["value"]][-1])

    def colours(self, lines: Lines) -> list[str]:
        """Return the CSS class of each series: the colour of its meaning, or else the next neutral one."""
        meanings = [
            (override["matcher"]["options"].strip("/"), colour)
            for override in self.panel["fieldConfig"]["overrides"]
            if override["matcher"]["id"] == "byRegexp"
            and (colour := override["properties"][0]["value"]["fixedColor"]) in COLOURS.values()
        ]
        others = cycle(IDENTITIES)
        return [
            next((colour for pattern, colour in reversed(meanings) if re.match(pattern, name)), "") or next(others)
            for name, _ in lines
        ]


def draw(frame: Frame, lines: Lines) -> Iterator[str]:
    """Draw a panel without its title. Raises `StackError` for an unsupported panel type."""
    kinds = {"timeseries": _lines, "stat": _stat, "state-timeline": _states, "heatmap": _heat, "table": _table}
    if frame.panel["type"] not in kinds:
        raise StackError(f"panel '{frame.panel['title']}' is a {frame.panel['type']}, which the preview cannot draw")
    if not lines:
        needs = frame.defaults.get("noValue")
        return notice(frame, needs or "no data", "tick" if needs else "key red")
    return kinds[frame.panel["type"]](frame, lines)


def notice(frame: Frame, message: str, kind: str) -> Iterator[str]:
    columns, most = max(8, int((frame.width - RIGHT) / CHARACTER)), max(1, int((frame.height - TOP) / LINE))
    rows = textwrap.wrap(message, columns, max_lines=most)
    for number, row in enumerate(rows):
        yield text(
            frame.width / 2, (frame.height + TOP) / 2 + LINE * (number - len(rows) / 2 + 0.5), row, kind, "middle"
        )


def runs(series: Series) -> list[Run]:
    """Split a series into runs of equal values, without the gaps."""
    found = []
    for value, points in groupby(zip(series.times, series.values, strict=True), key=lambda point: point[1]):
        times = [time for time, _ in points]
        if math.isfinite(value):
            found.append(Run(times[0], times[-1], value))
    return found


def text(x: float, y: float, words: str, kind: str = "", anchor: str = "start") -> str:
    """Return an SVG text element. `kind` is its CSS class."""
    return f'<text class="{kind}" x="{x:.1f}" y="{y:.1f}" text-anchor="{anchor}">{escape(words)}</text>'


def _lines(frame: Frame, lines: Lines) -> Iterator[str]:
    stacked = frame.defaults.get("custom", {}).get("stacking", {}).get("mode") == "normal"
    curves = [series.values for _, series in lines]
    if stacked:
        ground = [0.0] * len(curves[0])
        curves = [ground, *curves]
        for number in range(1, len(curves)):
            added = zip(curves[number - 1], curves[number], strict=True)
            curves[number] = [below + (value if math.isfinite(value) else 0) for below, value in added]
    known = [value for curve in curves for value in curve if math.isfinite(value)]
    low = min(0, *known) if frame.defaults.get("min") is None else frame.defaults["min"]
    high = (max(known) or frame.defaults.get("max") or 1) * 1.08
    colours = frame.colours(lines)
    legend = _legend(lines, colours, frame.width - 2 * RIGHT)
    ticks = _ticks(low, high, frame.defaults["unit"])
    left = max([LEFT, *(RIGHT + CHARACTER * len(label) for label in ticks.values())])
    plot = frame.plot(high, low, left=left, below=LINE * len(legend))
    yield from _background(frame, plot)
    yield from plot.scale(ticks)
    times = lines[0][1].times
    points = [list(zip(times, curve, strict=True)) for curve in curves]
    for number, colour in enumerate(colours):
        yield plot.area(points[number + 1], points[number], colour) if stacked else plot.line(points[number], colour)
    for step in frame.defaults["thresholds"]["steps"][1:]:
        if low <= step["value"] <= high:
            yield plot.line([(plot.start, step["value"]), (plot.end, step["value"])], f"limit {step['color']}")
    for row, names in enumerate(reversed(legend)):
        keys = (
            f'<tspan class="key {colour}" dx="8">&#9632;</tspan> {frame.linked(name, escape(name))}'
            for name, colour in names
        )
        yield f'<text x="6" y="{frame.height - 10 - LINE * row}">{"".join(keys)}</text>'


def _ticks(low: float, high: float, unit: str) -> dict[float, str]:
    """Return the ticks of the value axis: round values from `low` to `high`, each with its label."""
    size = next((size for size, _ in formatting.BINARY if high >= size), 1) if unit == "bytes" else 1
    step = ceiling((high - low) / 5 / size) * size
    return {step * n: formatting.value(step * n, unit) for n in range(math.ceil(low / step), int(high / step) + 1)}


def _background(frame: Frame, plot: Plot, kind: str = "band") -> Iterator[str]:
    """Draw the time axis, and a band for each injected fault."""
    moments = formatting.moments(frame.window.start, frame.window.end, most=max(2, min(7, int(plot.width / TICK))))
    yield from plot.clock(
        {at: name for at, name in moments.items() if plot.left + RIGHT < plot.x(at) < frame.width - TICK / 2}
    )
    for fault in frame.faults:
        yield plot.band(*fault, kind)


def _legend(lines: Lines, classes: list[str], pixels: float) -> list[list[tuple[str, str]]]:
    """Return the legend's rows of names and colours. A long legend omits the series that are always zero."""
    colours = {name: colour for (name, _), colour in zip(lines, classes, strict=True)}
    quiet = [name for name, series in lines if not any(value > 0 for value in series.values)]
    rows = _wrapped(colours, pixels)
    if len(rows) > 2 and quiet:
        colours = {name: colour for name, colour in colours.items() if name not in quiet}
        rows = _wrapped(colours | {f"{len(quiet)} series always zero": "c7"}, pixels)
    return rows


def _wrapped(colours: Mapping[str, str], pixels: float) -> list[list[tuple[str, str]]]:
    """Wrap the legend's entries into rows. Each entry is encoded as one word, so that `textwrap` keeps it whole."""
    keys = {f"__{name.replace(' ', '_')}": (name, colour) for name, colour in colours.items()}
    rows = textwrap.wrap(" ".join(keys), int(pixels / CHARACTER), max_lines=LEGEND_ROWS, placeholder=" ...")
    return [[keys.get(key, ("and more", "c7")) for key in row.split()] for row in rows]


def _stat(frame: Frame, lines: Lines) -> Iterator[str]:
    """Draw each series' value at the window's end, even a missing value: an older value could hide an outage."""
    for number, (name, series) in enumerate(lines):
        last = series.values[-1]
        kind, shown = (
            frame.colour(last) if math.isfinite(last) else "gray",
            formatting.value(last, frame.defaults["unit"]),
        )
        if len(lines) == 1:
            figure = text(frame.width / 2, frame.height / 2 + 22, shown, f"large {kind}", "middle")
            yield f'<g font-size="{min(32, 1.6 * (frame.width - 2 * RIGHT) / len(shown)):.0f}">{figure}</g>'
        else:
            y = TOP + (frame.height - TOP) * (number + 0.5) / len(lines)
            yield frame.linked(name, text(0.56 * frame.width, y, name, anchor="end"))
            yield text(0.6 * frame.width, y, shown, f"figure {kind}")


def _states(frame: Frame, lines: Lines) -> Iterator[str]:
    """Draw a state timeline: a row for each series, with a bar for each run of one state."""
    options = frame.defaults["mappings"][0]["options"]
    plot = _rows(frame, [name for name, _ in reversed(lines)])
    yield from _background(frame, plot)
    for row, (name, series) in enumerate(reversed(lines)):
        parts = [_name(plot, row, name)]
        for run in runs(series):
            value = f"{run.value:g}"
            state = options.get(value, {"text": value, "color": "gray"})  # as Grafana shows a value without a name
            if state["color"] != "transparent":
                parts += _bar(plot, row, run, frame.window.step, f"state {state['color']}", words=state["text"])
        yield frame.linked(name, *parts)


def _heat(frame: Frame, lines: Lines) -> Iterator[str]:
    """Draw a heatmap: a row for each series or histogram bucket, with opacity for the value."""
    rows = (
        _buckets(lines)
        if any("le" in series.labels for _, series in lines)
        else sorted(lines, key=lambda line: line[0], reverse=True)
    )
    plot = _rows(frame, [name for name, _ in rows])
    cells = [(row, run) for row, (_, series) in enumerate(rows) for run in runs(series) if run.value > 0]
    highest = max((run.value for _, run in cells), default=1)
    yield text(frame.width - RIGHT, TOP - 12, f"highest: {highest:.3g}", anchor="end")
    for row, (name, _) in enumerate(rows):
        yield _name(plot, row, name)
    for row, run in cells:
        yield from _bar(plot, row, run, frame.window.step, "heat", opacity=run.value / highest)
    yield from _background(frame, plot, "edges")  # only outline the faults: a filled band would tint the cells


def _rows(frame: Frame, names: list[str]) -> Plot:
    """Return a plot area with one row for each name, the first at the bottom."""
    return frame.plot(len(names) - 0.5, -0.5, left=20 + CHARACTER * max(map(len, names)))


def _name(plot: Plot, row: int, name: str) -> str:
    return text(plot.left - 8, plot.y(row) + 4, name, "tick", "end")


def _bar(
    plot: Plot, row: int, run: Run, step: float, kind: str, *, words: str = "", opacity: float = 1
) -> Iterator[str]:
    """Draw a run as a bar in its row, with a label if it fits."""
    right = plot.x(run.end + step)
    left = min(plot.x(run.start), right - 1)  # a state that begins with the last point would have no width
    thick = plot.y(row - 0.5) - plot.y(row + 0.5)
    if words:
        thick = min(0.8 * thick, 36)
    place = f'x="{left:.1f}" y="{plot.y(row) - thick / 2:.1f}" width="{right - left:.1f}" height="{thick:.1f}"'
    tooltip = words and f"<title>{escape(words)}</title>"
    yield f'<rect class="{kind}" {place} fill="currentColor" opacity="{opacity:.2g}">{tooltip}</rect>'
    if right - left > CHARACTER * (len(words) + 2) > 2 * CHARACTER:
        yield text((left + right) / 2, plot.y(row) + 4, words, f"inside {kind}", "middle")


def _buckets(lines: Lines) -> Lines:
    """Convert a histogram's cumulative buckets to the count in each bucket alone."""
    ordered = sorted(lines, key=lambda line: float(line[1].labels["le"]))
    rows: Lines = []
    below = [0.0] * len(ordered[0][1].times)
    for _, series in ordered:
        alone = [value - less for value, less in zip(series.values, below, strict=True)]
        limit = series.labels["le"]
        name = "longer" if limit == "+Inf" else f"to {formatting.value(float(limit), 's')}"
        rows.append((name, Series(series.labels, series.times, alone)))
        below = series.values
    return rows


def _table(frame: Frame, lines: Lines) -> Iterator[str]:
    """Draw a table with one row for each series, the largest value first."""
    columns = frame.panel["transformations"][0]["options"]
    labels = sorted({label for _, series in lines for label in series.labels} - {"__name__"})
    names = [
        name for name in dict.fromkeys([*columns["renameByName"], *labels]) if name not in columns["excludeByName"]
    ]
    names.sort(key=lambda name: columns["indexByName"].get(name, math.inf))
    rows = [[columns["renameByName"].get(name, name) for name in names]]
    most = max(1, int((frame.height - TOP) / TABLE_ROW) - 1)
    if len(lines) > most:
        yield text(frame.width - RIGHT, TOP - 14, f"{most} of {len(lines)}", "tick", "end")
    shown = sorted(lines, key=lambda line: -line[1].values[0])[:most]
    for _, series in shown:
        cells = series.labels | {"Value": formatting.value(series.values[0], frame.defaults["unit"])}
        rows.append([cells.get(name, "") for name in names])
    x = float(RIGHT)
    for number, column in enumerate(zip(*rows, strict=True)):
        yield text(x, TOP + 14, column[0], "tick")
        for row, ((name, _), cell) in enumerate(zip(shown, column[1:], strict=True), 1):
            drawn = text(x, TOP + 14 + TABLE_ROW * row, cell)
            yield drawn if number else frame.linked(name, drawn)
        x += CHARACTER * (max(map(len, column)) + 3)
