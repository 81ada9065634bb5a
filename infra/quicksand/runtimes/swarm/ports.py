"""The published ports of the lab (the local test cluster).

A real swarm publishes only the edge's port. The lab can publish more, because only its own host can reach it.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from quicksand.base.ports import DEFAULT_BASE, Ports
from quicksand.runtimes.docker.ports import OPTIONAL, PUBLISHED
from quicksand.runtimes.swarm import lab
from quicksand.runtimes.swarm.clusters import MEMBERS
from quicksand.runtimes.swarm.tasks import Task

EDGE = "edge"
# Maps a port's name to its service and container port. Cluster members, on different machines, share a published port.
INSIDE = {name: (service, port) for name, (_, service, port) in PUBLISHED.items() if service not in OPTIONAL}
INSIDE["postgres-3"] = ("postgres-3", 5432)


def opened(base: int | None) -> dict[str, list[dict[str, Any]]]:
    """Return the ports that the lab publishes in addition to the edge's, by service."""
    block = Ports(base or DEFAULT_BASE)
    found: dict[str, list[dict[str, Any]]] = {}
    for name, (service, inside) in INSIDE.items():
        port = block["postgres-1" if name == "postgres-3" else name]
        for each in _members(service) if name != EDGE else ():
            found.setdefault(each, []).append({"target": inside, "published": port, "mode": "host"})
    return found


def places(tasks: Mapping[str, Task]) -> dict[str, str]:
    """Return each port's current `host:port`. If several containers publish the port, the first ready one is chosen."""
    found: dict[str, str] = {}
    connected = [machine for machine in lab.MACHINES if lab.connected(machine)]
    reached = [task for task in tasks.values() if task.machine in connected]
    for name, (service, inside) in INSIDE.items():
        wanted = [task for task in reached if task.service in _members(service) and inside in task.ports]
        if ready := sorted(wanted, key=lambda task: (not task.ready, task.machine.number)):
            found[name] = f"{ready[0].machine.address}:{ready[0].ports[inside]}"
    return found


def edges(tasks: Iterable[Task]) -> list[str]:
    """Return the address of each machine's edge."""
    return sorted(f"{task.machine.address}:{task.ports[8080]}" for task in tasks if task.service == EDGE and task.ports)


def edge_metrics(tasks: Iterable[Task]) -> dict[str, str]:
    """Return the address of each edge's metrics and probes, keyed by machine name."""
    _, inside = INSIDE["edge-metrics"]
    found = sorted(
        (task for task in tasks if task.service == EDGE and task.ports), key=lambda task: task.machine.number
    )
    return {task.machine.name: f"{task.machine.address}:{task.ports[inside]}" for task in found}


def _members(service: str) -> tuple[str, ...]:
    return tuple(f"rabbitmq-{member}" for member in MEMBERS) if service == "rabbitmq" else (service,)
