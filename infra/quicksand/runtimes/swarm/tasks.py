"""Finds a stack's containers on all Swarm nodes, by the labels that Swarm gives the containers."""

from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from itertools import chain

from quicksand.runtimes.docker.containers import Container, Row, inspect_all
from quicksand.runtimes.swarm.lab import MACHINES
from quicksand.runtimes.swarm.machine import Machine
from quicksand.stack import StackError

JOBS = ("migrate-", "topology", "volumes")


@dataclass(frozen=True, kw_only=True)
class Task(Container):
    """A container in the lab (the local test cluster). `pid` is valid only in the machine's pid namespace."""

    machine: Machine


def of(stack: str) -> dict[str, Task]:
    """Return a stack's containers on the lab's machines, by component name."""
    with ThreadPoolExecutor() as pool:
        return _by_name(chain.from_iterable(pool.map(partial(_on, stack), MACHINES)))


def at(stack: str, engines: Sequence[Sequence[str]]) -> dict[str, Container]:
    """Return a stack's containers on these Docker engines. Raises `StackError` if an engine is unreachable."""
    return _by_name(one for number, engine in enumerate(engines, 1) for one in _read(Container, stack, engine, number))


def _by_name[T: Container](found: Iterable[T]) -> dict[str, T]:
    """Index containers by name, without jobs. If two share a name during an update, the newest running one wins."""
    wanted = [task for task in found if not task.service.startswith(JOBS)]
    ranked = sorted(wanted, key=lambda task: (task.service, task.number, task.runs, task.started))
    return {task.name: task for task in ranked}


def _on(stack: str, machine: Machine) -> list[Task]:
    try:
        return list(_read(Task, stack, machine.engine, machine.number, machine=machine)) if machine.runs else []
    except StackError:  # the machine has just died
        return []


def _read[T: Container](kind: type[T], stack: str, engine: Sequence[str], number: int, **own: object) -> Iterator[T]:
    """Yield the stack's containers on one engine. A global service's container (an edge) is numbered `number`."""
    for row in _rows(stack, engine):
        labels = row["Config"]["Labels"]
        place = labels["com.docker.swarm.task.name"].split(".")[-2]  # the slot number, or a global service's node id
        yield kind.read(
            row,
            row["NetworkSettings"]["Ports"],
            service=labels["com.docker.swarm.service.name"].removeprefix(f"{stack}_"),
            number=int(place) if place.isdigit() else number,
            engine=engine,
            **own,
        )


def _rows(stack: str, engine: Sequence[str]) -> list[Row]:
    """Inspect the stack's containers. Retries if Swarm removes one between listing and inspecting."""
    while True:
        try:
            return inspect_all(f"com.docker.stack.namespace={stack}", *engine)
        except StackError as error:
            if "no such object" not in str(error).lower():
                raise
