"""Draws plots as inline SVG, so that a page needs no other file or script.

The load test's report and the dashboards' preview use it. `STYLE` has the colours of the light and the dark theme.
"""

import math
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from html import escape
from pathlib import Path

Point = tuple[float, float]  # seconds and value; a value that is not finite is a gap
STYLE = Path(__file__).with_name("style.css").read_text()
COLOURS = 10  # the number of colour classes in the style sheet, c0 to c9


@dataclass(frozen=True)
class Plot:
    """A plot area: its position and size in pixels, its time range (`start`, `end`) and its range of values."""

    left: float
    top: float
    width: float
    height: float
    start: float
    end: float
    high: float
    low: float = 0.0

    def x(self, at: float) -> float:
        """Return the x coordinate of a time. A time outside the range is clamped to the edge."""
        share = (at - self.start) / max(self.end - self.start, 1e-9)
        return self.left + self.width * min(1.0, max(0.0, share))

    def y(self, value: float) -> float:
        """Return the y coordinate of a value. A value outside the range is clamped to the edge."""
        share = (self.high - value) / (self.high - self.low)
        return self.top + self.height * min(1.0, max(0.0, share))

    def line(self, points: Iterable[Point], colour: str) -> str:
        path, pen = "", "M"
        for at, value in points:
            if math.isfinite(value):
                path += f"{pen}{self.x(at):.1f},{self.y(value):.1f}"
            pen = " " if math.isfinite(value) else "M"
        return f'<path class="{colour}" d="{path}"/>' if path else ""

    def area(self, upper: Sequence[Point], lower: Sequence[Point], colour: str) -> str:
        """Draw the area between two lines, which must have no gaps."""
        corners = " ".join(f"{self.x(at):.1f},{self.y(value):.1f}" for at, value in (*upper, *reversed(lower)))
        return f'<polygon class="{colour}" points="{corners}"/>'

    def band(self, begin: float, end: float, name: str, kind: str = "band") -> str:
        """Draw a band over the time range of an injected fault, with `name` as its tooltip."""
        left, right = self.x(begin), self.x(end)
        return (
            f'<rect class="{kind}" x="{left:.1f}" y="{self.top}" width="{max(1, right - left):.1f}"'
            f' height="{self.height}"><title>{escape(name)}</title></rect>'
        )

    def scale(self, values: Mapping[float, str]) -> Iterator[str]:
        """Draw the value axis: a grid line and a label for each of these values."""
        right = self.left + self.width
        for value, name in values.items():
            y = self.y(value)
            yield f'<line class="grid" x1="{self.left:g}" x2="{right:g}" y1="{y:.1f}" y2="{y:.1f}"/>'
            yield f'<text class="tick" x="{self.left - 6:g}" y="{y + 4:.1f}" text-anchor="end">{escape(name)}</text>'

    def clock(self, moments: Mapping[float, str]) -> Iterator[str]:
        """Draw the time axis: a label for each of these times."""
        y = self.top + self.height + 14
        for at, name in moments.items():
            yield f'<text class="tick" x="{self.x(at):.1f}" y="{y:g}" text-anchor="middle">{name}</text>'


def ceiling(value: float) -> float:
    """Round up to 1, 2, 2.5 or 5 times a power of ten. Return 1 for a value that is not positive."""
    if value <= 0:
        return 1.0
    power = 10.0 ** math.floor(math.log10(value))
    return next(step * power for step in (1, 2, 2.5, 5, 10) if step * power >= value * (1 - 1e-9))
