"""A project's containers, found by the labels that Compose gives them, which takes no file and no variable."""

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
from quicksand.stack.probes import Waiting, waiting_in

Row = dict[str, Any]

TAIL_LINES = 8
JOBS = ("secrets", "topology", "tools", "explore-sagas", *(f"migrate-{service}" for service in SERVICES))
LOCALHOST = "localhost"  # the container that forwards the published ports from ::1
LABEL = "com.docker.compose"
PRODUCTION_MARK = "in-production"  # a volume


@dataclass(frozen=True, kw_only=True)
class Container:
    """A container as Docker knows it: `state` is its word, `health` is empty where nobody asks."""

    id: str
    image: str
    service: str
    number: int
    state: str
    health: str
    ports: dict[int, int]  # its own port -> the host's
    pid: int
    started: float  # UNIX time
    restarts: int = 0  # by the engine, after it has ended by itself
    version: tuple[str, str] = ("", "")  # its image's id, and Compose's hash of its settings
    environment: Mapping[str, str] = field(default_factory=dict, repr=False)
    waiting: Waiting = field(default_factory=Waiting)  # what its last health check has found
    engine: Sequence[str] = ()  # tells the `docker` command where it runs

    @classmethod
    def read(cls, row: Row, bindings: Row | None, **own: Any) -> Self:
        """From what `docker inspect` says, its ports' bindings, and what differs with who has started it."""
        state = row["State"]
        return cls(
            id=row["Id"],
            image=row["Config"]["Image"],
            state=state["Status"],
            health=_health(state),
            ports={int(inside.split("/")[0]): int(to[0]["HostPort"]) for inside, to in (bindings or {}).items() if to},
            pid=state.get("Pid", 0),
            started=datetime.fromisoformat(state["StartedAt"]).timestamp() if state.get("Pid") else 0.0,
            waiting=waiting_in("".join(_last_check(state)) if state["Status"] == "running" else ""),
            environment=dict(each.partition("=")[::2] for each in row["Config"].get("Env") or ()),
            **own,
        )

    @property
    def name(self) -> str:
        """As a person says it: the first one is named like its service."""
        return instance(self.service, self.number)

    def shown_as(self, name: str) -> Component:
        """For a person; its state is `ready`, `frozen`, or Docker's word for what else it is."""
        known = {"paused": "frozen", "running": "ready" if self.ready else self.health}
        return Component(name, known.get(self.state, self.state), self.pid, self.started, tuple(self.ports.values()))

    @property
    def runs(self) -> bool:
        """Whether it runs, or is frozen, or between two starts."""
        return self.state in {"running", "paused", "restarting"}

    @property
    def ready(self) -> bool:
        return self.state == "running" and self.health in {"healthy", ""}

    def tell(self, *words: str) -> None:
        """Run `docker <words> <its id>`."""
        docker.run(*self.engine, *words, self.id)

    def now(self) -> "Container":
        """The same container of this machine's engine, as it is by now."""
        return _container(json.loads(docker.run("inspect", self.id))[0])

    def remove(self) -> None:
        """Stop it gracefully, and remove it with its anonymous volumes."""
        self.tell("stop")
        self.tell("rm", "--volumes")

    def execute(
        self,
        *command: str,
        options: Iterable[str] = (),
        stdin: str = "",
        environment: Mapping[str, str] | None = None,
        timeout_seconds: float = docker.TIMEOUT_SECONDS,
    ) -> str:
        """What a command prints in it. Raises `StackError` where it fails."""
        words = self.exec_arguments(*command, options=options)
        return docker.run(*words, stdin=stdin, environment=environment, timeout_seconds=timeout_seconds)

    def exec_arguments(self, *command: str, options: Iterable[str] = ()) -> list[str]:
        """Docker's arguments to run a command in it, with standard input. Raises `StackError` unless it runs."""
        if self.state != "running":
            raise StackError(f"{self.name} does not run: start it with: quicksand start {self.name}")
        return [*self.engine, "exec", "--interactive", *options, self.id, *command]

    def variable(self, name: str) -> str:
        """The value that it was created with, or an empty string."""
        lines = json.loads(docker.run(*self.engine, "inspect", "--format", "{{json .Config.Env}}", self.id))
        return next((line.partition("=")[2] for line in lines if line.startswith(f"{name}=")), "")

    def mounted(self, target: str) -> Path:
        """The host's file or directory that it sees at this place."""
        mounts = json.loads(docker.run(*self.engine, "inspect", "--format", "{{json .Mounts}}", self.id))
        return Path(next(mount["Source"] for mount in mounts if mount["Destination"] == target))

    def cpu_seconds(self) -> float:
        """Its CPU time since it was started. `docker exec` is the last resort: its own cost distorts a load test."""
        text = cgroups.read_on_host(self.id, self.pid) or self.execute("sh", "-c", cgroups.READ_INSIDE)
        return cgroups.cpu_seconds(text)


def of(project: str) -> dict[str, Container]:
    """By name; jobs are left out, and what was started by hand beside the project.

    A service's instances are counted from 1, the oldest first. Compose's own numbers grow with each replacement.
    """
    found = sorted((one for one in _all(project) if one.service not in JOBS), key=lambda one: (one.service, one.number))
    services = (same for _, same in groupby(found, key=lambda one: one.service))
    counted = (replace(one, number=number) for same in services for number, one in enumerate(same, 1))
    return {one.name: one for one in counted}


def remove_idle(project: str) -> None:
    """Remove the jobs that do not run, and the services' containers that were never started."""
    idle = [
        one.id
        for one in _all(project)
        if (one.service in JOBS and not one.runs) or (one.service in SERVICES and one.state == "created")
    ]
    if idle:
        docker.run("rm", *idle)


def run_again(project: str, job: str) -> None:
    """Run a job's container once more, with the image and secrets that it had. Raises `StackError` if it fails."""
    if not (found := [one for one in _all(project) if one.service == job]):
        raise StackError(f"the container of {job} was removed: quicksand up creates it")
    docker.run("start", "--attach", found[0].id, timeout_seconds=JOB_SECONDS)


def in_production(project: str) -> bool:
    """Whether any of its containers, jobs included, was made with ENVIRONMENT=production, or its data is marked so."""
    made = any("ENVIRONMENT=production" in (row["Config"].get("Env") or []) for row in _rows(project))
    return made or volumes(project) > {PRODUCTION_MARK}


def mark_production(project: str, *, marked: bool) -> None:
    """Create or remove an empty volume that says so when the containers are gone."""
    name = f"{project}_{PRODUCTION_MARK}"
    if marked:
        labels = [f"--label={LABEL}.project={project}", f"--label={LABEL}.volume={PRODUCTION_MARK}"]
        docker.run("volume", "create", *labels, name)
    elif PRODUCTION_MARK in volumes(project):
        docker.run("volume", "rm", name)


def checkout(project: str) -> Path | None:
    """Where Compose was called to start it."""
    found = {row["Config"]["Labels"].get(f"{LABEL}.project.working_dir") for row in _rows(project)} - {None}
    return Path(found.pop()).resolve() if len(found) == 1 else None


def volumes(project: str) -> set[str]:
    """The names that docker-compose.yml gives to the volumes there are."""
    words = ("--filter", f"label={LABEL}.project={project}", "--format", f'{{{{.Label "{LABEL}.volume"}}}}')
    return set(docker.run("volume", "ls", *words).split())


def inspected(label: str, *engine: str) -> list[Row]:
    """What an engine knows of each container that has this label."""
    ids = docker.run(*engine, "ps", "--all", "--quiet", "--filter", f"label={label}").split()
    rows: list[Row] = json.loads(docker.run(*engine, "inspect", *ids)) if ids else []
    return rows


def culprit(project: str) -> str:
    """Which container, jobs included, has failed or is not healthy, and what it and its check said last."""

    def may_be_waiting(row: Row) -> tuple[bool, bool, bool]:
        """The edge waits for the services, and an exporter for its server."""
        service = row["Config"]["Labels"][f"{LABEL}.service"]
        return _health(row["State"]) == "starting", service == "edge", "-exporter" in service

    for row in sorted(_rows(project), key=may_be_waiting):
        state = row["State"]
        failed = state["Status"] == "exited" and state["ExitCode"] != 0
        if failed or _health(state) not in {"healthy", ""}:
            how = f"exit status {state['ExitCode']}" if failed else _health(state)
            said = last_words(row["Id"], *_last_check(state))
            service = row["Config"]["Labels"][f"{LABEL}.service"]
            return f"{service}, {how}; correct what it says, then: quicksand up\n{said}"
    return "see docker compose ps -a"


def last_words(container: str, *more: str) -> str:
    """The end of the log of the container with this id, and more lines, indented."""
    lines = docker.both("logs", "--tail", str(TAIL_LINES), container).splitlines()
    return "\n".join(f"    {line}" for line in (*lines, *more))


@contextmanager
def cut(container: Container, servers: Iterable[Container]) -> Iterator[None]:
    """Inside, it reaches none of these servers, nor anybody else in the same networks.

    What is connected hangs. A new connection fails at once, because the server's name is not found.
    """
    networks = _networks(container)
    others = {name for server in servers for name in _networks(server)}
    with ExitStack() as undoing:
        for name in networks.keys() & others:
            aliases = [word for alias in networks[name]["Aliases"] or () for word in ("--alias", alias)]
            undoing.callback(docker.run, "network", "connect", *aliases, name, container.id)
            docker.run("network", "disconnect", name, container.id)
        yield


def _networks(container: Container) -> dict[str, Row]:
    found: dict[str, Row] = json.loads(
        docker.run("inspect", "--format", "{{json .NetworkSettings.Networks}}", container.id)
    )
    return found


def _rows(project: str) -> list[Row]:
    return inspected(f"{LABEL}.project={project}")


def _all(project: str) -> list[Container]:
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
