"""Groups CPU time into the components that a report shows."""

import os
import re
import sys
from collections import defaultdict
from collections.abc import Mapping

import psutil

from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS

GENERATOR, ELSEWHERE = "generator", "others on the machine"
OUTSIDE = (*SIMULATORS, "edge", GENERATOR)  # components whose cost does not depend on the services' code
SHOWN = (*SERVICES, "postgres", "rabbitmq", *OUTSIDE)
SIMULATOR_NAMES = {one.container: name for name, one in SIMULATORS.items()}
REST = "the rest of the stack"  # prometheus, redis, epmd, etcd: mostly idle


def by_component(figures: Mapping[str, float]) -> dict[str, float]:
    """Sum the values of a service's instances, and those of the Postgres nodes."""
    totals: defaultdict[str, float] = defaultdict(float)
    for name, figure in figures.items():
        totals[re.sub(r"-(\d+|primary|replica)$", "", name)] += figure
    return dict(totals)


def as_shown(components: Mapping[str, float]) -> defaultdict[str, float]:
    """Sum the CPU seconds of a stack's processes into the rows of a report."""
    used: defaultdict[str, float] = defaultdict(float)
    for name, seconds in by_component(components).items():
        component = SIMULATOR_NAMES.get(name, name)
        used[component if component in SHOWN else REST] += seconds
    return used


def sample(components: Mapping[str, float]) -> Mapping[str, float]:
    """Return the CPU seconds so far by report row, including the load generator and the host's other processes."""
    used = as_shown(components)
    used[GENERATOR] = sum(os.times()[:2])
    if components:  # empty for a remote stack, of which only the addresses are known
        used[ELSEWHERE] = _machine_seconds() - sum(used.values())
    return used


def difference(before: Mapping[str, float], after: Mapping[str, float]) -> dict[str, float]:
    return {name: after.get(name, 0.0) - before.get(name, 0.0) for name in (*SHOWN, REST, ELSEWHERE)}


def _machine_seconds() -> float:
    """Return the host's busy CPU seconds, without idle time and I/O wait."""
    if sys.platform != "linux":  # elsewhere the containers run in a virtual machine, so there is no figure
        return 0.0
    times = psutil.cpu_times()
    return float(times.user + times.nice + times.system + times.irq + times.softirq)
