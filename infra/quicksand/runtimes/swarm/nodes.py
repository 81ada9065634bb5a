"""Reads and sets the Swarm node state of the machines in the lab (the local test cluster)."""

from quicksand.runtimes import docker
from quicksand.runtimes.swarm import lab
from quicksand.runtimes.swarm.machine import Machine
from quicksand.stack import StackError

NAMES = tuple(machine.name for machine in lab.MACHINES)


def find(component: str) -> Machine | None:
    """Return the machine with this name, or `None` for any other component."""
    return lab.MACHINES[NAMES.index(component)] if component in NAMES else None


def state(machine: Machine) -> str:
    """Return `ready`, `drained`, `off`, `lost` (Swarm cannot reach the machine) or `unknown` (no manager responds)."""
    if not machine.runs:
        return "off"
    query = ["--format", "{{.Status.State}} {{.Spec.Availability}}"]
    try:
        health, availability = lab.manager().docker("node", "inspect", machine.name, *query).split()
    except StackError:
        return "unknown"
    if health != "ready":
        return "lost"
    return "ready" if availability == "active" else "drained"


def set_availability(machine: Machine, availability: str) -> None:
    """Set a node to `drain` or `active`. Retries, because managers reject an update that closely follows another."""
    docker.retry(*lab.manager().engine, "node", "update", "--availability", availability, machine.name)
