"""`quicksand strategies`: simulate how evenly each partitioning strategy spreads orders, and their latency.

Each is tried with uniform and with skewed customers, before and after a partition is added. No stack is needed.
"""

import argparse
import random
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import accumulate
from uuid import UUID

from chassis.messaging import Partitions
from chassis.messaging.partitions.partitioning import STRATEGIES, strategy_of
from quicksand.load.statistics import percentile

ORDERS = 20_000
CUSTOMERS = 1_000
LOAD = 0.7  # the average utilization of a partition
SERVICE_SECONDS = 0.02  # the time that a partition needs for one order
SAMPLE_SECONDS = 1.0  # the interval at which queue depths are sampled
PARTITIONS = 4
HEAD = "strategy      customers  partitions   skew    median       p99  one partition each   moved"

Arrival = tuple[float, UUID, str]  # an order's time, id and customer


@dataclass(frozen=True)
class Outcome:
    """A simulation's result. `skew` is the busiest partition's number of orders, relative to the average."""

    skew: float
    median_seconds: float
    p99_seconds: float
    homes: dict[str, frozenset[int]]  # each customer's partitions


def arrivals(partitions: int, *, skewed: bool) -> Iterator[Arrival]:
    """Yield a reproducible series of orders. If `skewed`, customer n orders 1/n as often as the first (Zipf's law)."""
    generator = random.Random(partitions)  # noqa: S311  a simulation that can be repeated
    names = [f"{generator.choice('abcdefghijklmnopqrstuvwxyz')}{number}" for number in range(CUSTOMERS)]
    weights = list(accumulate(1 / (number + 1) if skewed else 1 for number in range(CUSTOMERS)))
    now = 0.0
    for name in generator.choices(names, cum_weights=weights, k=ORDERS):
        now += generator.expovariate(LOAD * partitions / SERVICE_SECONDS)
        yield now, UUID(int=generator.getrandbits(128)), name


def simulate(partitions: Partitions, orders: Iterator[Arrival]) -> Outcome:
    """Simulate each partition as a queue that processes its orders one at a time, at a fixed rate.

    The average utilization is `LOAD`, so an order waits only if the strategy, or chance, sends too many to its
    partition.
    """
    free_at = [0.0] * partitions.count
    counts: Counter[int] = Counter()
    homes: dict[str, set[int]] = {}
    latencies, sampled_at = [], 0.0
    for at, id_, customer in orders:
        if at - sampled_at >= SAMPLE_SECONDS:
            sampled_at = at
            partitions.depths[:] = [int(max(0.0, free - at) / SERVICE_SECONDS) for free in free_at]
        chosen = partitions.choose(id_, customer)
        free_at[chosen] = max(free_at[chosen], at) + SERVICE_SECONDS
        latencies.append(free_at[chosen] - at)
        counts[chosen] += 1
        homes.setdefault(customer, set()).add(chosen)
    skew = max(counts.values()) * partitions.count / len(latencies)
    settled = {customer: frozenset(found) for customer, found in homes.items()}
    return Outcome(skew, percentile(latencies, 50), percentile(latencies, 99), settled)


def row(name: str, partitions: int, before: Outcome | None, *, skewed: bool) -> tuple[str, Outcome]:
    """Simulate one case, and return its table row and outcome. `before` is the outcome with one partition fewer."""
    found = simulate(Partitions(partitions, strategy_of(name)), arrivals(PARTITIONS, skewed=skewed))
    settled = sum(len(homes) == 1 for homes in found.homes.values()) / len(found.homes)
    moved = "" if before is None or settled < 1 else f"{_moved(before, found):.0%}"
    text = (
        f"{name:<14}{'few' if skewed else 'even':<11}{partitions:>10}{found.skew:>7.2f}"
        f"{found.median_seconds * 1000:>7.0f} ms{found.p99_seconds:>8.2f} s{settled:>20.0%}{moved:>8}"
    )
    return text, found


def _moved(before: Outcome, after: Outcome) -> float:
    """Return the share of customers whose partition has changed."""
    return sum(before.homes[customer] != homes for customer, homes in after.homes.items()) / len(after.homes)


def main() -> None:
    parser = argparse.ArgumentParser(prog="quicksand strategies", description=__doc__)
    parser.add_argument("strategy", nargs="*", default=list(STRATEGIES), help="or package.module:function")
    names = parser.parse_args().strategy
    print(f"A partition needs {SERVICE_SECONDS * 1000:.0f} ms for an order.\n{HEAD}")
    for name in names:
        for skewed in (False, True):
            line, before = row(name, PARTITIONS, None, skewed=skewed)
            print(line.rstrip())
            print(row(name, PARTITIONS + 1, before, skewed=skewed)[0].rstrip())


if __name__ == "__main__":
    main()
