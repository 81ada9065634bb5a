"""Compares two sets of runs of one profile, and tests each difference for statistical significance."""

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import fmean, variance
from typing import Any, Literal

from quicksand.base.errors import StackError
from quicksand.load import results
from quicksand.load.capacity import per_saga
from quicksand.load.plan import Plan
from quicksand.load.report.charts import Chart
from quicksand.load.report.page import environment
from quicksand.load.tables import of_runs
from quicksand.load.words import ONE, SUBJECTS

MAX_RATE_RATIO = 1.05
MIN_REPEATS = 3
# Critical values of Student's t (two-sided, 1 %), by degrees of freedom. Between two keys, the lower key applies.
CRITICAL = {
    1: 63.66, 2: 9.925, 3: 5.841, 4: 4.604, 5: 4.032, 6: 3.707, 7: 3.499, 8: 3.355, 9: 3.250, 10: 3.169, 12: 3.055,
    15: 2.947, 20: 2.845, 30: 2.750, 60: 2.660, 120: 2.617,
}  # fmt: skip

Significance = Literal["higher", "lower", "inside the noise", "too few repeats"]


@dataclass(frozen=True)
class Difference:
    """One metric in the sets A and B: the means, the standard deviations, and the result of the significance test."""

    a: float
    b: float
    spread_a: float
    spread_b: float
    call: Significance

    @property
    def change(self) -> float | None:
        """The relative change from A to B; `None` if A is 0."""
        return self.b / self.a - 1 if self.a else None


@dataclass(frozen=True)
class Side:
    """One of the two sets of runs that are compared."""

    name: str
    directories: tuple[Path, ...]

    @property
    def results(self) -> list[dict[str, Any]]:
        return [results.read(directory) for directory in self.directories]


@dataclass(frozen=True)
class Row:
    """One metric of the comparison."""

    name: str
    unit: str
    found: Difference


def compare(a: Side, b: Side) -> list[Row]:
    """Compare all metrics that both sides have.

    Raises `StackError` if the runs differ in profile or rate, or if one was invalid or interrupted.
    """
    plans = [Plan.read(d / "plan.json") for d in (*a.directories, *b.directories)]
    profiles = {plan.profile.name for plan in plans}
    if len(profiles) > 1:
        raise StackError(
            f"these runs are of different profiles ({', '.join(sorted(profiles))}): compare like with like"
        )
    rates = sorted(next(phase.per_second for phase in plan.profile.phases if phase.per_second) for plan in plans)
    if rates[-1] > MAX_RATE_RATIO * rates[0]:
        raise StackError(
            f"these runs begin with {rates[0]:.1f} to {rates[-1]:.1f} {SUBJECTS} a second, and latency depends on"
            " the rate: measure both sides with the same RATE="
        )
    for directory in (*a.directories, *b.directories):
        if (outcome := results.read(directory)["verdict"]["outcome"]) in {"invalid", "interrupted"}:
            raise StackError(f"run {directory.name} is {outcome}: its report says why; it cannot be compared")
    sides = [[dict(_figures(found)) for found in side.results] for side in (a, b)]
    names = [name for name in sides[0][0] if all(name in run for side in sides for run in side)]
    return [Row(*name, difference(*([run[name] for run in side] for side in sides))) for name in names]


def lines(rows: Sequence[Row], a: Side, b: Side) -> Iterator[str]:
    repeats = f"{len(a.directories)} and {len(b.directories)} repeats"
    yield f"A = {a.name}, B = {b.name}; {repeats}; mean and standard deviation over them"
    for row in rows:
        found = row.found
        change = "" if found.change is None else f"{found.change:+.1%}"
        yield (
            f"  {row.name:34}{found.a:10.3f} ±{found.spread_a:8.3f}{found.b:12.3f} ±{found.spread_b:8.3f}"
            f" {row.unit:4}{change:>9}  {found.call}"
        )
    if any(row.found.call == "too few repeats" for row in rows):
        yield f"no difference is significant: that takes {MIN_REPEATS} runs or more on each side"


def page(rows: Sequence[Row], a: Side, b: Side) -> str:
    """Render the comparison as HTML, with overlaid charts and the table."""
    seconds = max(found["seconds"] for side in (a, b) for found in side.results)
    placing, completing = {}, {}
    for side in (a, b):
        with of_runs(*side.directories) as runs:
            placing[side.name] = runs.over_time("due", "placing", 95)
            completing[side.name] = runs.over_time("placed", "ended", 95)
    charts = [
        Chart(f"Placing {ONE}, p95", "seconds", placing, seconds),
        Chart("End-to-end latency, p95", "seconds", completing, seconds),
    ]
    return environment().get_template("compare.html").render(rows=rows, a=a, b=b, charts=charts)


def _figures(found: dict[str, Any]) -> Iterator[tuple[tuple[str, str], float]]:
    """Yield ((name, unit), value) for each metric of one run's results."""
    for what in ("accepted", "finished"):
        yield (f"{SUBJECTS} {what}", "/s"), found[f"{what}_{SUBJECTS}_per_second"]
    for what in ("place", "complete"):
        for percent, seconds in found[what].items():
            yield (f"{what}, {percent}", "ms"), 1000 * seconds
    yield ("errors", "%"), 100 * found["errors"]
    yield ("refused", "%"), 100 * found["refused"]
    if found["backlog_seconds"] is not None:
        yield ("until the backlog is gone", "s"), found["backlog_seconds"]
    costs = per_saga(found)
    yield (f"CPU of {ONE}, the system", "ms"), costs["cpu_ms"]
    for row in costs["components"]:
        yield (f"CPU of {ONE}, {row['name']}", "ms"), row["cpu_ms"]
    yield (f"WAL of {ONE}", "KB"), costs["wal_kb"]


def difference(a: Sequence[float], b: Sequence[float]) -> Difference:
    """Compare two samples by Welch's t-test, at the 1 % level because a dozen metrics are tested at once.

    With fewer than three runs on a side, the variance is unknown, and no difference counts as significant.
    """
    mean_a, mean_b = fmean(a), fmean(b)
    var_a, var_b = (variance(values) if len(values) > 1 else 0.0 for values in (a, b))
    return Difference(
        mean_a, mean_b, math.sqrt(var_a), math.sqrt(var_b), _t_test(a, b, mean_b - mean_a, (var_a, var_b))
    )


def _t_test(a: Sequence[float], b: Sequence[float], shift: float, variances: tuple[float, float]) -> Significance:
    if min(len(a), len(b)) < MIN_REPEATS:
        return "too few repeats"
    of_a, of_b = variances[0] / len(a), variances[1] / len(b)
    error = math.sqrt(of_a + of_b)
    freedom = (of_a + of_b) ** 2 / (of_a**2 / (len(a) - 1) + of_b**2 / (len(b) - 1)) if error else 1.0
    if abs(shift) <= critical(freedom) * error:
        return "inside the noise"
    return "higher" if shift > 0 else "lower"


def critical(freedom: float) -> float:
    """Return the critical value of t for these degrees of freedom, rounded to the conservative side."""
    return CRITICAL[max(known for known in CRITICAL if known <= max(1.0, freedom))]
