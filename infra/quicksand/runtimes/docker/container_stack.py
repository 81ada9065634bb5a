"""The base class of the Compose and Swarm stacks: all operations that need only a running container."""

import json
from abc import abstractmethod
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import ClassVar

from quicksand import stack
from quicksand.runtimes import docker
from quicksand.runtimes.docker import preflight, production
from quicksand.runtimes.docker.containers import Container
from quicksand.stack import Client, Component, Disk, StackError
from quicksand.stack.stack import LockSite

SWITCH_SECONDS = 120.0
DISK_SECONDS = 5.0
CLIENT_SECONDS = 180.0  # long, because each rabbitmqctl call starts an Erlang VM beside a possibly busy broker
# Inside its container PostgreSQL's superuser has a socket and no password.
SUPERUSER = ("--env", "PGUSER=postgres", "--env", "PGHOST=/run/postgresql")
ARCHIVE = ("/opt/patroni/bin/python", "-m", "quicksand.archive")
PSQL = ("psql", "-X", "-v", "ON_ERROR_STOP=1", "-v", "HISTFILE=/dev/null")  # no history: read-only image
FREE_BYTES = ("sh", "-c", 'df --block-size=1 --output=avail,file "${PGDATA%/*}"')
REDIS_CLI = r"""REDISCLI_AUTH=$(head -n 1 /run/secrets/redis | tr -d '\r\n') exec redis-cli -e "$@" """
# A script that posts to a service's unpublished internal port, from inside the container. The image has no curl.
POST = """
import http.client, json, sys
path, token, body = json.load(sys.stdin)
connection = http.client.HTTPConnection("127.0.0.1", 8081, timeout=5)
connection.request("POST", path, body, {"Authorization": f"Bearer {token}"})
response = connection.getresponse()
text = response.read().decode()
print(text) if response.status == 200 else sys.exit(f"{path} responded {response.status}: {text}")
"""
CLIENTS = {"rabbitmq": ("rabbitmqctl",), "redis": ("sh", "-c", REDIS_CLI, "redis-cli"), "etcd": ("etcdctl",)}


class ContainerStack(stack.Stack):
    """A stack of Docker containers. Subclasses set `postgres` to the names of the Postgres nodes."""

    postgres: ClassVar[tuple[str, ...]]

    @property
    @abstractmethod
    def containers(self) -> Mapping[str, Container]:
        """The stack's containers by name, without jobs."""

    def find(self, component: str) -> Container:
        """Return a component's container. Raises `StackError` with the valid names."""
        return self._find(component, self.containers)

    def prepare(self) -> None:
        """Nothing has to be installed."""

    @property
    def running(self) -> bool:
        with suppress(StackError):  # without an engine nothing runs
            return any(one.runs for one in self.containers.values())
        return False

    def lock_sites(self, *, exclusive: bool) -> list[LockSite]:
        """Lock the edges, which a restore keeps running, and the Postgres nodes, in case the edges are down."""
        found = (one for one in self.containers.values() if one.service in {"edge", *self.postgres})
        return [LockSite(docker.command_line(*one.exec_arguments("sh"))) for one in found if one.state == "running"]

    def freeze(self, component: str) -> None:
        """Pause a container, with retries: the engine rejects a pause while the container is starting a process."""
        one = self.find(component)
        docker.retry(*one.engine, "pause", one.id)

    def resume(self, component: str) -> None:
        self.find(component).run_docker("unpause")

    def check(self, component: str) -> Callable[[], bool]:
        """Return a function that tests whether the component is ready."""
        return lambda: self.find(component).ready

    def waiting(self, component: str) -> str:
        """Return what a starting component is waiting for, or ""."""
        return self.find(component).waiting.reason

    def components(self) -> list[Component]:
        return [one.as_component(name) for name, one in self.containers.items()]

    def instances(self, service: str) -> list[str]:
        return [name for name, one in self.containers.items() if one.service == service]

    @property
    def environments(self) -> stack.Settings:
        return {one.service: one.environment for one in self.containers.values()}

    def cpu_seconds(self) -> dict[str, float]:
        running = {name: one for name, one in self.containers.items() if one.state == "running"}
        with ThreadPoolExecutor(2) as pool:  # more calls of `docker exec` at once would stall the services
            return dict(zip(running, pool.map(Container.cpu_seconds, running.values()), strict=True))

    def disks(self) -> dict[str, Disk]:
        found = {}
        for container in self.containers.values():
            if container.service in self.postgres:
                with suppress(StackError):
                    *_, free, path = container.execute(*FREE_BYTES, timeout_seconds=DISK_SECONDS).split()
                    found[container.service] = Disk(path, int(free))
        return found

    def client(self, server: str, *args: str, terminal: bool) -> Client:
        tty = ["--tty"] if terminal else []
        if server in self.postgres:
            return Client(
                docker.command_line(*self.find(server).exec_arguments(*PSQL, *args, options=[*SUPERUSER, *tty]))
            )
        program = self._program(server)
        return Client(docker.command_line(*self.server(server).exec_arguments(*program, *args, options=tty)))

    def control(self, server: str, *args: str, stdin: str = "") -> str:
        if server in self.postgres:
            return self.find(server).execute(*PSQL, *args, options=SUPERUSER, stdin=stdin)
        program = self._program(server)
        quiet = ["--quiet"] if server == "rabbitmq" and not stdin else []  # `--quiet` stops it from reading stdin
        return self.server(server).execute(*program, *quiet, *args, stdin=stdin, timeout_seconds=CLIENT_SECONDS)

    def _program(self, server: str) -> tuple[str, ...]:
        if server not in CLIENTS:
            known = ", ".join([*CLIENTS, *self.postgres])
            raise StackError(f"{server} has no client of its own: choose one of {known}")
        return CLIENTS[server]

    def post_internal(self, instance: str, path: str, token: str, body: str) -> str:
        return self.find(instance).execute("python", "-c", POST, stdin=json.dumps([path, token, body]))

    def server(self, name: str) -> Container:
        """Return the container of `rabbitmq` or `redis`. In a cluster, return any ready one."""
        return self.find(name)

    @property
    def secrets(self) -> Path:
        return preflight.secrets_directory()

    @property
    def own_secrets(self) -> Path:
        """The secrets directory, if it may be rotated. Raises `StackError` otherwise."""
        production.reject_committed(self.secrets)
        self._check_can_rotate()
        return self.secrets

    @abstractmethod
    def _check_can_rotate(self) -> None:
        """Raise `StackError` if rotating the files in `secrets` would lock a component out."""

    def rotate_key(self, tell_services: Callable[[], None] | None = None) -> None:
        production.rotate_key(self.secrets, tell_services or self.tell_services)
        self.tell_services()  # of the previous key's expiry

    @property
    def primary(self) -> str:
        """The current Postgres primary. Raises `StackError` if there is none."""
        found = self.containers
        for node in self.postgres:
            with suppress(StackError, KeyError):
                query = "SELECT NOT pg_is_in_recovery()"
                if found[node].execute("psql", "-Atc", query, options=SUPERUSER).strip() == "t":
                    return node
        raise StackError("no Postgres node is the primary: see quicksand status, and quicksand logs postgres-1")

    @property
    def postgres_nodes(self) -> tuple[str, ...]:
        return self.postgres

    def archive(self, node: str, command: str) -> list[str]:
        return docker.command_line(*self.find(node).exec_arguments(*ARCHIVE, command))

    def execute(self, program: str, *arguments: str, stdin: str = "") -> str:
        """Run a program as the superuser in the Postgres primary's container, and return the output."""
        return self.find(self.primary).execute(program, *arguments, options=SUPERUSER, stdin=stdin)

    def failover(self) -> None:
        nodes = [arg for node in self.postgres for arg in ("--node", f"http://{node}:8008")]
        command = ["/opt/patroni/bin/python", "-m", "quicksand.failover", *nodes]
        password = ["--password-file", "/run/secrets/patroni"]
        output = self.find(self.primary).execute(*command, *password, timeout_seconds=SWITCH_SECONDS)
        for line in output.splitlines():
            self._report(line)
