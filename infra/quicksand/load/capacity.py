"""Capacity planning: the cost per saga in a run, and the resources for a daily volume. docs/how-to/capacity-planning.md

CPU is a fixed cost, measured on the idle stack, plus a cost per saga. Batching makes a saga cheaper at higher rates, so
the estimate is too high above the run's rate, and too low below it.
"""

import json
import math
from collections import defaultdict
from collections.abc import Collection, Iterator
from pathlib import Path
from statistics import linear_regression
from typing import Any, NamedTuple

from quicksand.base.errors import StackError
from quicksand.base.services import SERVICES
from quicksand.load import cpu, results
from quicksand.load.words import ONE, SUBJECTS

DAY_SECONDS, MONTH_DAYS = 86_400, 30
MAX_UTILIZATION = 0.6  # the target utilization of a core at the peak; beyond it, queueing delays grow fast
MULTI_CORE = ("postgres", "rabbitmq", "edge")  # components that use several cores
SERVICE_CORES = 1  # one event loop
MIN_SAMPLES = 6  # the fewest samples from which a growth rate is computed
MIN_SAGAS = 100
MAX_RATE_FACTOR = 2  # within this factor of the run's rate, a saga's cost is about the same


def per_saga(results: dict[str, Any]) -> dict[str, Any]:
    """Return the resources used per saga, in ms and KB, including the time to drain after the load.

    The load generator is listed among the components, but does not count towards the total CPU time.
    """
    used = results["system"]
    sagas = sum(results["outcomes"].values())
    divisor = max(1, sagas)
    return {
        "sagas": sagas,
        "components": [_component(name, used, divisor) for name in used["cpu"]],
        "cpu_ms": 1000
        * sum(s for name, s in used["cpu"].items() if name not in (cpu.GENERATOR, cpu.ELSEWHERE))
        / divisor,
        "wal_kb": used["wal_bytes"] / 1000 / divisor,
        "database_kb": used["database_bytes"] / 1000 / divisor,
        "commits": used["commits"] / divisor,
        "flushes": None if used["flushes"] is None else used["flushes"] / divisor,
        "events": results["events"] / divisor,
        "event_bytes": results["event_bytes"] / max(1, results["events"]),
        "connections": round(used["connections"]),
    }


def _component(name: str, used: dict[str, Any], sagas: int) -> dict[str, Any]:
    written, memory = used["written"].get(name), used["memory"].get(name)
    return {
        "name": name,
        "cpu_ms": 1000 * used["cpu"][name] / sagas,
        "cpu_share": used["cpu"][name] / (used["seconds"] * (used["cores"] or 1)),
        "written_kb": None if written is None else written / 1000 / sagas,
        "memory_mb": None if memory is None else memory / 1e6,
    }


class Growth(NamedTuple):
    """A quantity's first and last sample, and its growth per hour by least squares."""

    name: str
    first: float
    last: float
    per_hour: float


def growth(results: dict[str, Any]) -> list[Growth]:
    """Return the growth of memory, disk and connections after the first quarter (warm-up); empty for a short run."""
    samples = results["system"]["samples"]
    samples = samples[len(samples) // 4 :]
    if len(samples) < MIN_SAMPLES:
        return []
    figures: defaultdict[str, dict[float, float]] = defaultdict(dict)  # values by hours
    for sample in samples:
        hours = sample["at"] / 3600
        figures["database connections"][hours] = sample["connections"]
        figures["databases, MB"][hours] = sample["database_bytes"] / 1e6
        for name, size in sample["memory"].items():
            figures[f"memory of {name}, MB"][hours] = size / 1e6
    return [_growth(name, list(found), list(found.values())) for name, found in figures.items() if len(found) > 1]


def _growth(name: str, hours: list[float], values: list[float]) -> Growth:
    return Growth(name, values[0], values[-1], linear_regression(hours, values).slope)


class Cpu(NamedTuple):
    """A component's CPU cost: the cores that it uses when `idle`, plus `ms` of CPU time for each saga."""

    idle: float
    ms: float

    def cores(self, rate: float) -> float:
        """Return the cores that the component needs at `rate` sagas per second."""
        return (self.idle + self.ms * rate / 1000) / MAX_UTILIZATION

    def limit(self, cores: float) -> float:
        """Return the sagas per second that the component sustains on these cores."""
        return max(0.0, MAX_UTILIZATION * cores - self.idle) * 1000 / max(self.ms, 1e-9)


def lines(directory: Path, per_day: float, peak_factor: float) -> Iterator[str]:
    """Yield the estimate as text. Raises `StackError` if the run is too light, or lacks a service's CPU time."""
    found = results.read(directory)
    costs = per_saga(found)
    measured = _cpu_costs(directory.name, found["system"], costs["sagas"])
    replicas = int(json.loads((directory / "manifest.json").read_bytes())["stack"].get("replicas", 1))
    peak, rate = peak_factor * per_day / DAY_SECONDS, found[results.ACCEPTED]
    yield f"{per_day:,.0f} {SUBJECTS} a day, {peak:,.1f} a second at the peak ({peak_factor:g} times the average)"
    yield f"from run {directory.name}: {costs['sagas']:,} {SUBJECTS} at {rate:.1f} a second"
    if "idle_cores" not in found["system"]:
        yield f"note: this run has not measured the idle stack, so the fixed cost counts as that of the {SUBJECTS}"
    if not rate / MAX_RATE_FACTOR <= peak <= rate * MAX_RATE_FACTOR:
        bound = "too high" if peak > rate else "too low"
        yield f"note: {ONE} costs less at higher rates, so the estimate is {bound}: measure nearer to the peak's rate"
    yield ""
    yield f"CPU cores at the peak, each at most {MAX_UTILIZATION:.0%} busy"
    total, instances = 0.0, 0
    for name in filter(measured.__contains__, (*SERVICES, *MULTI_CORE)):
        cost, count = measured[name], 0
        if name in SERVICES:  # each instance has the fixed cost
            one = Cpu(cost.idle / replicas, cost.ms)
            count = math.ceil(peak / max(one.limit(SERVICE_CORES), 1e-9))
            cost = Cpu(one.idle * count, one.ms)
        note = f", so {_instances(count)}" if count else ""
        yield f"  {name:14}{cost.cores(peak):8.2f}   ({cost.idle:.3f} when idle + {cost.ms:.2f} ms {ONE}{note})"
        total, instances = total + cost.cores(peak), instances + count
    yield f"  {'total':14}{total:8.2f}"
    yield from _io_lines(costs, found, per_day, peak)
    each = costs["connections"] / (len(SERVICES) * replicas)
    yield f"database connections: {math.ceil(instances * each)} (at most {each:.0f} for each of {instances} instances)"
    yield ""
    yield from _bottleneck_lines(measured, replicas, peak, found["system"]["cores"] or 1)


def _cpu_costs(run: str, used: dict[str, Any], sagas: int) -> dict[str, Cpu]:
    """Split each component's CPU time into idle and per-saga cost. Raises `StackError` if data is lacking."""
    if missing := [name for name in SERVICES if name not in used["cpu"]]:
        raise StackError(
            f"run {run} has no CPU time of {', '.join(missing)}: measure on the host that runs the stack,"
            " with quicksand load steady"
        )
    too_light = f"run {run} is too light for an estimate, because {{}}: measure with quicksand load steady"
    if sagas < MIN_SAGAS:
        raise StackError(too_light.format(f"it has {sagas} {SUBJECTS}, and needs {MIN_SAGAS}"))
    found = {}
    for name in used["cpu"].keys() - {cpu.GENERATOR, cpu.ELSEWHERE}:
        idle = min(used.get("idle_cores", {}).get(name, 0.0), used["cpu"][name] / used["seconds"])
        found[name] = Cpu(idle, max(0.0, used["cpu"][name] - idle * used["seconds"]) * 1000 / sagas)
    sized = _total([found[name] for name in (*SERVICES, *MULTI_CORE) if name in found])
    if sized.ms * sagas / 1000 < sized.idle * used["seconds"]:
        raise StackError(too_light.format(f"its {SUBJECTS} used less CPU time than the idle stack"))
    return found


def _total(costs: Collection[Cpu]) -> Cpu:
    return Cpu(sum(cost.idle for cost in costs), sum(cost.ms for cost in costs))


def _instances(count: int) -> str:
    return "1 instance" if count == 1 else f"{count} instances"


def _io_lines(costs: dict[str, Any], found: dict[str, Any], per_day: float, peak: float) -> Iterator[str]:
    month = per_day * MONTH_DAYS
    yield f"disk in a month, if nothing is dropped: {costs['database_kb'] * month / 1e6:,.1f} GB on each Postgres node"
    yield f"WAL in a day, shipped and archived: {costs['wal_kb'] * per_day / 1e6:,.1f} GB"
    if costs["flushes"] is not None:
        flushes = costs["flushes"] * peak
        yield f"WAL flushes at the peak, each an I/O operation on each node: at most {flushes:,.0f} a second"
    kilobytes = costs["events"] * costs["event_bytes"] / 1000
    yield f"broker: {costs['events'] * peak:,.0f} events a second, {kilobytes * peak / 1000:.2f} MB/s of contents"
    writes = sum(found["system"]["written"].values()) / 1000 / costs["sagas"]
    if writes:
        yield f"written to disk, all components: {writes * peak / 1000:,.1f} MB/s"


def _bottleneck_lines(costs: dict[str, Cpu], replicas: int, peak: float, cores: int) -> Iterator[str]:
    """Yield the bottlenecks, lowest limit first. Each instance can use one core, and all share the host's cores."""
    limits = {f"{name}, with {_instances(replicas)}": costs[name].limit(replicas * SERVICE_CORES) for name in SERVICES}
    limits[f"the host, with its {cores} cores"] = _total(costs.values()).limit(cores)
    first = min(limits, key=lambda name: limits[name])
    enough = "enough" if limits[first] >= peak else "not enough"
    yield f"saturated first: {first}: {limits[first]:.0f} {SUBJECTS} a second, {enough} for this peak; then"
    for name, limit in sorted(limits.items(), key=lambda pair: pair[1])[1:]:
        yield f"  {name}: {limit:.0f}"
