"""Where the lab's machines answer. On real ones only the edge has a port; the lab's are reached from its host alone."""

from collections.abc import Iterable, Mapping
from typing import Any

from quicksand.base.ports import DEFAULT_BASE, Ports
from quicksand.runtimes.docker.ports import OPTIONAL, PUBLISHED
from quicksand.runtimes.swarm import lab
from quicksand.runtimes.swarm.clusters import MEMBERS
from quicksand.runtimes.swarm.tasks import Task

EDGE = "edge"
# by the port's name: which service's port it is. A member of a cluster has a machine of its own, and so the same port.
INSIDE = {name: (service, port) for name, (_, service, port) in PUBLISHED.items() if service not in OPTIONAL}
INSIDE["postgres-3"] = ("postgres-3", 5432)


def opened(base: int | None) -> dict[str, list[dict[str, Any]]]:
    """What the lab publishes besides the edge's port, by service."""
    block = Ports(base or DEFAULT_BASE)
    found: dict[str, list[dict[str, Any]]] = {}
    for name, (service, inside) in INSIDE.items():
        port = block["postgres-1" if name == "postgres-3" else name]
        for each in _members(service) if name != EDGE else ():
            found.setdefault(each, []).append({"target": inside, "published": port, "mode": "host"})
    return found


def places(tasks: Mapping[str, Task]) -> dict[str, str]:
    """Where each port answers now, as `host:port`. Of a cluster's members, and of the edges, the first one ready."""
    found: dict[str, str] = {}
    connected = [machine for machine in lab.MACHINES if lab.connected(machine)]
    reached = [task for task in tasks.values() if task.machine in connected]
    for name, (service, inside) in INSIDE.items():
        wanted = [task for task in reached if task.service in _members(service) and inside in task.ports]
        if ready := sorted(wanted, key=lambda task: (not task.ready, task.machine.number)):
            found[name] = f"{ready[0].machine.address}:{ready[0].ports[inside]}"
    return found


def edges(tasks: Iterable[Task]) -> list[str]:
    """Where the edge of each machine answers."""
    return sorted(f"{task.machine.address}:{task.ports[8080]}" for task in tasks if task.service == EDGE and task.ports)


def edge_metrics(tasks: Iterable[Task]) -> dict[str, str]:
    """The address of each edge's metrics and probes, by the name of its machine."""
    _, inside = INSIDE["edge-metrics"]
    found = sorted(
        (task for task in tasks if task.service == EDGE and task.ports), key=lambda task: task.machine.number
    )
    return {task.machine.name: f"{task.machine.address}:{task.ports[inside]}" for task in found}


def _members(service: str) -> tuple[str, ...]:
    return tuple(f"rabbitmq-{member}" for member in MEMBERS) if service == "rabbitmq" else (service,)
