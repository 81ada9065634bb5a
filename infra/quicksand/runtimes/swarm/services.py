"""Inspects, scales and updates a stack's Swarm services in the lab (the local test cluster)."""

import json
from collections import Counter
from collections.abc import Iterable

from quicksand.base.ports import split_instance
from quicksand.runtimes.swarm import lab
from quicksand.runtimes.swarm.tasks import JOBS
from quicksand.stack import StackError


def incomplete(stack: str) -> list[str]:
    """Return the services that have too few running instances, except jobs.

    This counts tasks instead of using `counts`, which includes old instances that briefly run on a restarted machine.
    """
    wanted = {name: number for name, (_, number) in counts(stack).items() if number and not name.startswith(JOBS)}
    query = ["--filter", "desired-state=running", "--format", "{{.Name}} {{.CurrentState}}"]
    tasks = lab.manager().docker("service", "ps", *query, *(f"{stack}_{name}" for name in wanted)).splitlines()
    states = (task.removeprefix(f"{stack}_").split()[:2] for task in tasks)
    running = Counter(name.rpartition(".")[0] for name, state in states if state == "Running")
    return [name for name, number in wanted.items() if running[name] < number]


def counts(stack: str) -> dict[str, tuple[int, int]]:
    """Return the running and the desired number of instances, by service."""
    query = ["--filter", f"label=com.docker.stack.namespace={stack}", "--format", "{{.Name}} {{.Replicas}}"]
    found: dict[str, tuple[int, int]] = {}
    for line in lab.manager().docker("service", "ls", *query).splitlines():
        name, replicas = line.split()[:2]
        running, wanted = replicas.split("/")
        found[name.removeprefix(f"{stack}_")] = int(running), int(wanted)
    return found


def unfinished(stack: str) -> str:
    """Describe the first job that has not succeeded yet. Empty if all have."""
    manager = lab.manager()
    for name in (f"{stack}_{name}" for name in counts(stack) if name.startswith(JOBS)):
        state = manager.docker("service", "ps", "--format", "{{.CurrentState}}", name).partition(" ")[0]
        if state != "Complete":
            return f"{name} is {state.lower()}: see docker service logs"
    return ""


def images(stack: str) -> dict[str, str]:
    return {name: image for name, (image, _) in _updates(stack).items()}


def updating(stack: str) -> list[str]:
    """Return the services that are being updated or rolled back."""
    return [name for name, (_, state) in _updates(stack).items() if state in {"updating", "rollback_started"}]


def _updates(stack: str) -> dict[str, tuple[str, str]]:
    """Return each service's image, and the state of its last update."""
    manager = lab.manager()
    ids = manager.docker("service", "ls", "--quiet", "--filter", f"label=com.docker.stack.namespace={stack}").split()
    if not ids:
        return {}
    rows = json.loads(manager.docker("service", "inspect", *ids))
    return {
        row["Spec"]["Name"].removeprefix(f"{stack}_"): (
            row["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"],
            row.get("UpdateStatus", {}).get("State", ""),
        )
        for row in rows
    }


def update(stack: str, service: str, image: str) -> None:
    """Start a rolling update of a service to another image, without waiting.

    The image label is updated too, because `docker stack deploy` reads that label to detect a changed image.
    """
    options = ["--detach", "--no-resolve-image", "--label-add", f"com.docker.stack.image={image}", "--image", image]
    lab.manager().docker("service", "update", *options, f"{stack}_{service}")


def require_single_instance(stack: str, component: str) -> None:
    """Raise `StackError` unless the component is a service's only instance. One of several cannot be kept down."""
    if counts(stack).get(component) not in {(0, 1), (1, 1)}:
        service, _ = split_instance(component)
        raise StackError(f"Swarm replaces an instance of {service} at once: kill it, or lose a whole node (C=node-2)")


def remove(stack: str, names: Iterable[str]) -> None:
    """Remove these services, without waiting for their instances to stop gracefully."""
    if wanted := [f"{stack}_{name}" for name in names]:
        lab.manager().docker("service", "rm", *wanted)


def scale(stack: str, service: str, replicas: int) -> None:
    lab.manager().docker("service", "scale", f"{stack}_{service}={replicas}")
