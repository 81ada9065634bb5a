"""Finds a Compose project's containers by their labels, so that no Compose file or variable is needed."""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field, replace
from datetime import datetime
from itertools import groupby
from pathlib import Path
from typing import Any, Self

from quicksand.base.ports import HOST, instance
from quicksand.base.services import SERVICES
from quicksand.runtimes import docker
from quicksand.runtimes.docker import cgroups
from quicksand.stack import JOB_SECONDS, Component, StackError
from quicksand.stack.probes import Waiting, parse_waiting

Row = dict[str, Any]

TAIL_LINES = 8
RISKS_CHECK = "production-risks"  # only ever built; infra/compose/jobs.yml says why
JOBS = (RISKS_CHECK, "secrets", "topology", "tools", "explore-sagas", "test", *(f"migrate-{name}" for name in SERVICES))
LOCALHOST = "localhost"  # the container that forwards the published ports from ::1
LABEL = "com.docker.compose"
PRODUCTION_MARK = "in-production"  # the name of an empty volume that marks the project's data as production data


@dataclass(frozen=True, kw_only=True)
class Container:
    """A snapshot of a container. `state` is Docker's status. `health` is empty without a health check."""

    id: str
    image: str
    service: str
    number: int
    state: str
    health: str
    ports: dict[int, int]  # container port -> host port
    pid: int
    started: float  # UNIX time of the last start; 0 before the first
    restarts: int = 0  # automatic restarts by the engine
    version: tuple[str, str] = ("", "")  # its image's id, and Compose's hash of its settings
    environment: Mapping[str, str] = field(default_factory=dict, repr=False)
    waiting: Waiting = field(default_factory=Waiting)  # what it waits for at start-up, from its last health check
    engine: Sequence[str] = ()  # options of `docker` that select its engine

    @classmethod
    def read(cls, row: Row, bindings: Row | None, **own: Any) -> Self:
        """Build a container from a `docker inspect` row and port bindings. `own` has the runtime-specific fields."""
        state = row["State"]
        return cls(
            id=row["Id"],
            image=row["Config"]["Image"],
            state=state["Status"],
            health=_health(state),
            ports={int(inside.split("/")[0]): int(to[0]["HostPort"]) for inside, to in (bindings or {}).items() if to},
            pid=state.get("Pid", 0),
            started=max(0.0, datetime.fromisoformat(state["StartedAt"]).timestamp()) if "StartedAt" in state else 0.0,
            waiting=parse_waiting("".join(_last_check(state)) if state["Status"] == "running" else ""),
            environment=dict(each.partition("=")[::2] for each in row["Config"].get("Env") or ()),
            **own,
        )

    @property
    def name(self) -> str:
        """The component name, such as `slot` or `slot-2`."""
        return instance(self.service, self.number)

    def as_component(self, name: str) -> Component:
        """Describe the container as a `Component`. Its state is `ready`, `frozen`, or Docker's own state."""
        known = {"paused": "frozen", "running": "ready" if self.ready else self.health}
        return Component(name, known.get(self.state, self.state), self.pid, self.started, tuple(self.ports.values()))

    @property
    def runs(self) -> bool:
        """Whether the container is running, paused or restarting."""
        return self.state in {"running", "paused", "restarting"}

    @property
    def ready(self) -> bool:
        return self.state == "running" and self.health in {"healthy", ""}

    def run_docker(self, *args: str) -> None:
        """Run a `docker` command with this container's id as its last argument."""
        docker.run(*self.engine, *args, self.id)

    def refreshed(self) -> Container:
        """Inspect the container again on the local engine, and return the new snapshot."""
        return _container(json.loads(docker.run("inspect", self.id))[0])

    def remove(self) -> None:
        """Stop the container gracefully, and remove it with its anonymous volumes."""
        self.run_docker("stop")
        self.run_docker("rm", "--volumes")

    def execute(
        self,
        *command: str,
        options: Iterable[str] = (),
        stdin: str = "",
        environment: Mapping[str, str] | None = None,
        timeout_seconds: float = docker.TIMEOUT_SECONDS,
    ) -> str:
        """Run a command in the container, and return its output. Raises `StackError` if it fails."""
        args = self.exec_arguments(*command, options=options)
        return docker.run(*args, stdin=stdin, environment=environment, timeout_seconds=timeout_seconds)

    def exec_arguments(self, *command: str, options: Iterable[str] = ()) -> list[str]:
        """Return the arguments of an interactive `docker exec`. Raises `StackError` unless the container runs."""
        if self.state != "running":
            raise StackError(f"{self.name} does not run: start it with: quicksand start {self.name}")
        return [*self.engine, "exec", "--interactive", *options, self.id, *command]

    def mounted(self, target: str) -> Path:
        """Return the host path that is mounted at `target`."""
        mounts = json.loads(docker.run(*self.engine, "inspect", "--format", "{{json .Mounts}}", self.id))
        return Path(next(mount["Source"] for mount in mounts if mount["Destination"] == target))

    def cpu_seconds(self) -> float:
        """Return the CPU time since the start. Prefers the host's cgroup: `docker exec` distorts a load test."""
        text = cgroups.read_on_host(self.id, self.pid) or self.execute("sh", "-c", cgroups.READ_INSIDE)
        return cgroups.cpu_seconds(text)


def of(project: str) -> dict[str, Container]:
    """Return the project's containers by component name, without jobs and one-off containers.

    A service's instances are renumbered from 1, the oldest first: Compose's own numbers grow with each replacement.
    """
    found = sorted(
        (one for one in with_jobs(project) if one.service not in JOBS), key=lambda one: (one.service, one.number)
    )
    services = (same for _, same in groupby(found, key=lambda one: one.service))
    counted = (replace(one, number=number) for same in services for number, one in enumerate(same, 1))
    return {one.name: one for one in counted}


def remove_idle(project: str) -> None:
    """Remove the jobs that do not run, and the services' containers that were never started."""
    idle = [
        one.id
        for one in with_jobs(project)
        if (one.service in JOBS and not one.runs) or (one.service in SERVICES and one.state == "created")
    ]
    if idle:
        docker.run("rm", *idle)


def run_again(project: str, job: str) -> None:
    """Run a job's container once more, with the image and secrets that it had. Raises `StackError` if it fails."""
    if not (found := [one for one in with_jobs(project) if one.service == job]):
        raise StackError(f"the container of {job} was removed: quicksand up creates it")
    docker.run("start", "--attach", found[0].id, timeout_seconds=JOB_SECONDS)


def in_production(project: str) -> bool:
    """Whether any container or job has ENVIRONMENT=production, or the project's data is marked as production's."""
    made = any("ENVIRONMENT=production" in (row["Config"].get("Env") or []) for row in _rows(project))
    return made or volumes(project) > {PRODUCTION_MARK}


def mark_production(project: str, *, marked: bool) -> None:
    """Create or remove the empty marker volume that identifies production data after the containers are gone."""
    name = f"{project}_{PRODUCTION_MARK}"
    if marked:
        labels = [f"--label={LABEL}.project={project}", f"--label={LABEL}.volume={PRODUCTION_MARK}"]
        docker.run("volume", "create", *labels, name)
    elif PRODUCTION_MARK in volumes(project):
        docker.run("volume", "rm", name)


def checkout(project: str) -> Path | None:
    """Return the directory from which Compose started the project."""
    found = {row["Config"]["Labels"].get(f"{LABEL}.project.working_dir") for row in _rows(project)} - {None}
    return Path(found.pop()).resolve() if len(found) == 1 else None


def volumes(project: str) -> set[str]:
    """Return the project's existing volumes, by their names in docker-compose.yml."""
    args = ("--filter", f"label={LABEL}.project={project}", "--format", f'{{{{.Label "{LABEL}.volume"}}}}')
    return set(docker.run("volume", "ls", *args).split())


def inspect_all(label: str, *engine: str) -> list[Row]:
    """Return the `docker inspect` rows of all containers with this label."""
    listing = (*engine, "ps", "--all", "--quiet", "--filter", f"label={label}")
    ids = docker.run(*listing).split()
    try:
        rows: list[Row] = json.loads(docker.run(*engine, "inspect", *ids)) if ids else []
    except StackError:
        if {*ids} <= {*docker.run(*listing).split()}:
            raise
        return inspect_all(label, *engine)  # a rollout has removed a container meanwhile
    return rows


def describe_failure(project: str) -> str:
    """Describe the container or job that has failed or is unhealthy, with the end of its log and health check."""

    def may_be_waiting(row: Row) -> tuple[bool, bool, bool]:
        """Sort likely causes first: the edge waits for the services, and an exporter for its server."""
        service = row["Config"]["Labels"][f"{LABEL}.service"]
        return _health(row["State"]) == "starting", service == "edge", "-exporter" in service

    for row in sorted(_rows(project), key=may_be_waiting):
        state = row["State"]
        failed = state["Status"] == "exited" and state["ExitCode"] != 0
        if failed or _health(state) not in {"healthy", ""}:
            how = f"exit status {state['ExitCode']}" if failed else _health(state)
            output = log_tail(row["Id"], *_last_check(state))
            service = row["Config"]["Labels"][f"{LABEL}.service"]
            return f"{service}, {how}; correct what it says, then: quicksand up\n{output}"
    return "see docker compose ps -a"


def log_tail(container: str, *more: str) -> str:
    """Return the end of a container's log and any further lines, indented."""
    lines = docker.combined_output("logs", "--tail", str(TAIL_LINES), container).splitlines()
    return "\n".join(f"    {line}" for line in (*lines, *more))


@contextmanager
def cut(container: Container, servers: Iterable[Container]) -> Iterator[None]:
    """Disconnect a container for the block from all networks that it shares with these servers.

    Open connections hang. A new connection fails at once, because the server's name no longer resolves.
    """
    networks = _networks(container)
    others = {name for server in servers for name in _networks(server)}
    with ExitStack() as undoing:
        for name in networks.keys() & others:
            aliases = [arg for alias in networks[name]["Aliases"] or () for arg in ("--alias", alias)]
            undoing.callback(docker.run, "network", "connect", *aliases, name, container.id)
            docker.run("network", "disconnect", name, container.id)
        yield


def _networks(container: Container) -> dict[str, Row]:
    found: dict[str, Row] = json.loads(
        docker.run("inspect", "--format", "{{json .NetworkSettings.Networks}}", container.id)
    )
    return found


def _rows(project: str) -> list[Row]:
    return inspect_all(f"{LABEL}.project={project}")


def with_jobs(project: str) -> list[Container]:
    """Return the project's containers and jobs, without one-off containers."""
    return [_container(row) for row in _rows(project) if row["Config"]["Labels"].get(f"{LABEL}.oneoff") != "True"]


def _container(row: Row) -> Container:
    labels, bindings = row["Config"]["Labels"], row["HostConfig"]["PortBindings"] or {}
    ours = {inside: outside for inside, outside in bindings.items() if outside and outside[0]["HostIp"] == HOST}
    return Container.read(
        row,
        ours,
        service=labels[f"{LABEL}.service"],
        number=int(labels[f"{LABEL}.container-number"]),
        restarts=row.get("RestartCount", 0),
        version=(row.get("Image", ""), labels.get(f"{LABEL}.config-hash", "")),
    )


def _last_check(state: Row) -> list[str]:
    """The output of the last health check, if there was one."""
    return [check["Output"].strip() for check in ((state.get("Health") or {}).get("Log") or [])[-1:]]


def _health(state: Row) -> str:
    return str((state.get("Health") or {}).get("Status", ""))
