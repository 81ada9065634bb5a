"""Formats the benchmark's results for the terminal."""

import os
from collections import Counter
from collections.abc import Iterable, Iterator
from statistics import median

from quicksand.load import cpu
from quicksand.load.statistics import PERCENTS, percentile
from shop.bench import curves
from shop.bench.run import Load, Results

NOTHING = "-"
CORES = os.cpu_count() or 1
LEGEND = """
  Quicksand   this stack
  baseline    the same three services with a dual write (commit, then publish): docs/concepts/alternatives.md
  SQL alone   what Quicksand's services write, by pgbench, without any service: the limit
  minimal     the smallest correct form, with an outbox and an inbox: docs/minimal/README.md"""


def lines(results: Results, concurrency: int) -> Iterator[str]:
    load = Load.of([each.load for each in results.rounds])
    yield f"{load.accepted} orders, {concurrency} at a time, each paid, confirmed and mailed{_rejections(load)}{LEGEND}"
    yield ""
    yield _line("", "Quicksand", "baseline", "SQL alone", "minimal")
    yield from _rates(results)
    yield from _costs(results, load)
    yield ""
    yield from _ratios(results)
    yield ""
    yield _line("Quicksand at saturation, latency in ms", *(f"p{percent}" for percent in PERCENTS))
    where = "at the edge" if results.edge else "without the edge"
    yield _percentiles(f"placing an order (HTTP, {where})", [order.seconds for order in load.orders])
    yield _percentiles("completing it (placed to confirmed)", results.completions)
    yield _percentiles(f"when idle, POST to confirmed (of {len(results.idle_latencies)})", results.idle_latencies)
    if cancellations := [*results.cancellations]:
        yield _percentiles(f"when idle, cancellation to last email (of {len(cancellations)})", cancellations)
    if results.curves:
        yield ""
        yield from curves.table(results.curves)


def _rejections(load: Load) -> str:
    """Summarise the statuses of rejected orders, which do not count towards the results."""
    rejected = Counter(str(order.status) for order in load.orders if order.id is None)
    return "".join(f"; {count} more got status {status}" for status, count in rejected.most_common())


def _rates(results: Results) -> Iterator[str]:
    """Yield the rows for throughput: the median of the rounds, and their range."""
    columns = zip(*((each.load, each.dual_write, each.limit, each.minimal) for each in results.rounds), strict=True)
    rates = [[each.sagas_per_second for each in column if each] for column in columns]
    yield _line("orders/s, from first POST to last email", *(f"{median(r):.0f}" if r else NOTHING for r in rates))
    spreads = (f"{min(r):.0f}-{max(r):.0f}" if r else NOTHING for r in rates)
    yield _line(f"  range of {len(results.rounds)} rounds", *spreads)


def _costs(results: Results, load: Load) -> Iterator[str]:
    """Yield the rows for CPU time: per order, per component, and of unrelated processes on the host."""
    dual_write = [each.dual_write for each in results.rounds if each.dual_write]
    minimal = [each.minimal for each in results.rounds if each.minimal]
    sides = (load, *(Load.of(turns) if turns else None for turns in (dual_write, minimal)))

    def row(name: str, cells: list[str], alone: str = "") -> str:
        return _line(name, *cells[:2], alone, *cells[2:])

    totals = [f"{side.cpu_ms:.1f}" if side else NOTHING for side in sides]
    yield row("CPU milliseconds per order", totals, f"{median(each.limit.postgres_ms for each in results.rounds):.1f}")
    for name in load.cpu:
        if name != cpu.ELSEWHERE:
            costs = [f"{1000 * side.cpu[name] / side.accepted:.1f}" if side else NOTHING for side in sides]
            yield row(f"  {name}", costs)
    busy = [f"{100 * side.cpu[cpu.ELSEWHERE] / (CORES * side.to_idle):.0f}" if side else NOTHING for side in sides]
    yield row(f"{cpu.ELSEWHERE}, % of its {CORES} cores", busy)


def _ratios(results: Results) -> Iterator[str]:
    """Yield the comparisons. Ratios are taken within each round, so that a change in host speed cancels out."""
    if pairs := [(each.load, each.minimal) for each in results.rounds if each.minimal]:
        yield from _compared("minimal saga", pairs)
    if pairs := [(each.load, each.dual_write) for each in results.rounds if each.dual_write]:
        yield from _compared("baseline", pairs)
    else:
        yield "The baseline is measured only on the native runtime: quicksand up --runtime native"
    reached = median_and_range(
        (100 * each.load.sagas_per_second / each.limit.sagas_per_second for each in results.rounds), 0
    )
    yield f"It reaches {reached} % of the SQL alone."
    if results.edge:
        relative = median_and_range((each.load.relative_cpu for each in results.rounds), 2)
        yield f"An order's CPU is {relative} times that of edge, simulators and generator: compare versions by this."


def _compared(name: str, pairs: list[tuple[Load, Load]]) -> Iterator[str]:
    faster = median_and_range(load.sagas_per_second / other.sagas_per_second for load, other in pairs)
    costlier = median_and_range(other.cpu_ms / load.cpu_ms for load, other in pairs)
    yield f"Quicksand has {faster} times the throughput of the {name}."
    yield f"The {name} needs {costlier} times the CPU per order."


def median_and_range(ratios: Iterable[float], digits: int = 1) -> str:
    """Format the values as "median (min to max)"."""
    found = sorted(ratios)
    return f"{median(found):.{digits}f} ({found[0]:.{digits}f} to {found[-1]:.{digits}f})"


def _percentiles(name: str, seconds: list[float]) -> str:
    return _line(name, *(f"{1000 * percentile(seconds, percent):.0f}" for percent in PERCENTS))


def _line(name: str, *values: str) -> str:
    return f"  {name:48}" + "".join(f"{value:>11}" for value in values)
