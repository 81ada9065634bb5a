"""Formats the benchmark's latency curves as a table and as a chart. A round measures each system once."""

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from statistics import median

from quicksand.load.statistics import percentile
from quicksand.observe.plot import STYLE, Plot
from shop.bench.latency import Sample

PERCENTS = (50, 99)
COLUMNS = [(kind, percent) for kind in ("post", "saga") for percent in PERCENTS]
TITLES = {"post": "POST", "saga": "POST to email"}
WIDTH, HEIGHT, LEFT = 880, 330, 52  # pixels
LOWEST_MS, HIGHEST_MS = 2, 2000

Curves = Mapping[str, Sequence[Sequence[Sample]]]  # by system (Quicksand or a baseline): the samples of each round


@dataclass(frozen=True)
class Point:
    """One system at one rate. `samples` come from the rounds that sustained the rate; `rounds` counts all rounds."""

    rate: float
    samples: Sequence[Sample]
    rounds: int

    @property
    def sustained(self) -> bool:
        """Whether most rounds sustained the rate."""
        return 2 * len(self.samples) > self.rounds

    def milliseconds(self, kind: str, percent: int) -> list[float]:
        """Return this percentile for each round. `kind` is `post` (until the response) or `saga` (until the email)."""
        return [1000 * percentile(getattr(sample, kind), percent) for sample in self.samples]


def points(rounds: Sequence[Sequence[Sample]]) -> list[Point]:
    """Group one system's samples into points, in ascending order of rate."""
    samples = [sample for each in rounds for sample in each]
    return [
        Point(rate, [sample for sample in samples if sample.rate == rate and sample.sustained], len(rounds))
        for rate in sorted({sample.rate for sample in samples})
    ]


def table(curves: Curves) -> Iterator[str]:
    """Yield the table's lines. Each cell is a percentile's median over the rounds, with its range."""
    yield "Latency in ms under open-loop load: the median of the rounds, and their range"
    yield _line("orders/s", "", "orders", *(f"{TITLES[kind]} p{percent}" for kind, percent in COLUMNS))
    rows = [(name, point) for name, rounds in curves.items() for point in points(rounds)]
    for name, point in sorted(rows, key=lambda row: row[1].rate):
        if not point.sustained:
            yield _line(f"{point.rate:g}", name, "", "not sustained")
            continue
        orders = sum(len(sample.saga) for sample in point.samples)
        cells = (_spread(point.milliseconds(*column)) for column in COLUMNS)
        note = f"  sustained in {len(point.samples)} of {point.rounds}" if len(point.samples) < point.rounds else ""
        yield _line(f"{point.rate:g}", name, str(orders), *cells) + note


def _spread(values: Sequence[float]) -> str:
    return f"{median(values):.0f} ({min(values):.0f}-{max(values):.0f})"


def _line(rate: str, name: str, orders: str, *cells: str) -> str:
    return f"  {rate:>8}  {name:10}{orders:>7}" + "".join(f"{cell:>19}" for cell in cells)


def chart(curves: Curves) -> str:
    """Render an SVG with one plot for the POST's latency and one for the saga's. Both axes are logarithmic."""
    sustained = {name: [point for point in points(rounds) if point.sustained] for name, rounds in curves.items()}
    rates = sorted({point.rate for each in sustained.values() for point in each}) or [1.0]
    parts = [f'<rect width="{WIDTH}" height="{HEIGHT}" rx="6" fill="var(--paper)"/>']
    for column, kind in enumerate(TITLES):
        left = LEFT + column * WIDTH / 2
        x_range = math.log(rates[0]) - 0.2, math.log(rates[-1]) + 0.2
        plot = Plot(left, 56, WIDTH / 2 - 72, HEIGHT - 100, *x_range, math.log(HIGHEST_MS), math.log(LOWEST_MS))
        parts += [
            f'<text x="{left:g}" y="44" fill="var(--ink)" font-weight="600">{TITLES[kind]}: latency in ms</text>',
            f'<text class="tick" x="{left + plot.width / 2:g}" y="{HEIGHT - 10}" text-anchor="middle">orders/s</text>',
            *plot.scale({math.log(ms): str(ms) for ms in (2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000)}),
            *plot.clock({math.log(rate): f"{rate:g}" for rate in rates}),
        ]
        for number, (name, each) in enumerate(sustained.items()):
            parts += _series(plot, name, each, kind, number)
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {HEIGHT}" font-family="sans-serif"'
        f' font-size="13"><title>Latency against throughput</title>\n<style>{STYLE}</style>\n'
        + "\n".join(parts)
        + "\n</svg>\n"
    )


def _series(plot: Plot, name: str, found: Sequence[Point], kind: str, number: int) -> Iterator[str]:
    """Draw one system's p50 line and dashed p99 line. The first plot also gets the legend."""
    for index, percent in enumerate(PERCENTS):
        medians = [(point.rate, median(point.milliseconds(kind, percent))) for point in found]
        line = [(math.log(rate), math.log(min(max(ms, LOWEST_MS), HIGHEST_MS))) for rate, ms in medians]
        x = LEFT + (number * len(PERCENTS) + index) * 130
        yield f'<g class="c{number}" stroke-dasharray="{"4 3" if index else "none"}">{plot.line(line, "")}'
        if plot.left == LEFT:
            yield f'<path d="M{x:g},16h18"/><text class="tick" x="{x + 22:g}" y="20">{name} p{percent}</text>'
        yield from (
            f'<circle cx="{plot.x(at):.1f}" cy="{plot.y(y):.1f}" r="2.5" fill="currentColor"/>' for at, y in line
        )
        yield "</g>"
