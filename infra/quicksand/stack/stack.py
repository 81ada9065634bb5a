"""The `Stack` protocol, which every runtime implements.

Operations block until they are done, and raise `StackError` on failure. A method with only a docstring is abstract:
mypy checks that each runtime implements it.
"""

import os
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, contextmanager, suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import IO, ClassVar, Protocol

from quicksand.base import addresses, passwords, programs
from quicksand.base.errors import StackError
from quicksand.base.ports import HOST
from quicksand.base.project import PROJECT
from quicksand.base.services import SERVICES
from quicksand.base.waiting import until
from quicksand.stack import internal
from quicksand.stack.rollout import NO_CHANGES, Rollout

DEFAULT_STACK = PROJECT.name
ACTIONS = frozenset({"kill", "lose", "freeze", "stop", "restart", "failover", "control"})
READY_SECONDS = 180.0  # timeout for a component's start, on a slow and busy host
WAITING_SECONDS = 30.0  # `up` fails if a service waits this long for a dependency; a failover takes less
JOB_SECONDS = 3600.0  # timeout for a job; long, because a migration may rewrite a large table
COPY_SECONDS = 3600.0  # timeout for a Postgres node to copy the databases from another node

Report = Callable[[str], None]
Settings = Mapping[str, Mapping[str, str]]  # maps a service to the QS_ variables that all its instances get


@dataclass(frozen=True)
class Component:
    """A process or container. `state` is `ready`, `frozen`, or another state that the runtime reports."""

    name: str
    state: str
    pid: int  # 0 if the component is not running
    started: float  # UNIX time
    ports: tuple[int, ...]
    node: str = ""  # the Kubernetes node, if any


class Extra(Protocol):
    """An additional instance of a service that gets no traffic from the edge. Stopping the stack also stops it."""

    log: str  # a path or command that shows the instance's log

    def runs(self) -> bool:
        """Whether the instance is still running."""

    def stop(self) -> None:
        """Begin a graceful shutdown, without waiting for it."""

    def end(self) -> None:
        """Stop the instance, by force if necessary, and wait until it is gone."""


@dataclass(frozen=True)
class Client:
    """The command that starts a server's command-line client. Without `environment`, the caller's is inherited."""

    command: Sequence[str | Path]
    environment: Mapping[str, str] | None = None


@dataclass(frozen=True)
class Disk:
    """The file system of a Postgres node's data. `path` is the path as the node sees it."""

    path: str
    free_bytes: int


@dataclass(frozen=True)
class LockSite:
    """A place where the stack's lock is held: the command that starts `sh` there, and the directory to lock."""

    shell: Sequence[str]
    directory: str = "/tmp"  # noqa: S108  a container's own, which no system cleans


class Stack(Protocol):
    """Controls one stack, on any runtime. A component is a server or an instance, as `quicksand status` names it."""

    runtime: ClassVar[str]
    name: str
    rollout: Rollout = NO_CHANGES  # set by the contract check, for the next `up`
    _base_port: int | None
    _report: Report

    def __init__(
        self, name: str = DEFAULT_STACK, *, base_port: int | None = None, report: Report = lambda _: None
    ) -> None:
        self.name = name
        self._base_port = base_port
        self._report = report

    # -- up and down

    def check_requirements(self) -> str:
        """Check that this host can run the stack, and describe what was found. Raises `StackError` if it cannot."""

    def prepare(self) -> None:
        """Install the runtime's prerequisites, as far as that is possible on this host."""

    def up(self, *, replicas: int | None = None, settings: Settings | None = None) -> bool:
        """Start or update the stack, and wait until all of it is ready. Returns `False` if nothing had to change.

        `replicas` overrides the number of instances that each service declares.
        """

    def down(self, *, volumes: bool = False) -> None:
        """Stop all components, clients before servers. The data stays, unless `volumes` is true."""

    @property
    def running(self) -> bool:
        """Whether any component is running or frozen."""

    @property
    def exists(self) -> bool:
        """Whether any part of the stack exists. Leftover data counts."""

    @property
    def has_data(self) -> bool:
        """Whether the stack's databases exist, running or not. Raises `StackError` if that cannot be determined."""
        return self.exists

    @property
    def in_production(self) -> bool:
        """Whether the services run with ENVIRONMENT=production. By default, this shell's variable decides."""
        return os.environ.get("ENVIRONMENT") == "production"

    @property
    def checkout(self) -> Path | None:
        """The clone that started the running stack, if known."""
        return None

    def lock_sites(self, *, exclusive: bool) -> list[LockSite]:
        """Return the places that `quicksand.stack.lock` locks. One of them must outlast an `exclusive` operation."""
        return []

    # -- one component

    def actions(self, component: str) -> frozenset[str]:
        """Return the subset of `ACTIONS` that this runtime supports for a component."""
        return ACTIONS

    def kill(self, component: str) -> None:
        """Kill a component and its child processes with SIGKILL. The runtime then restarts the component."""

    def lose(self, component: str) -> None:
        """Kill a component with SIGKILL if it is running. It stays down until `start`."""

    def freeze(self, component: str) -> None:
        """Suspend a component until `resume`. Its connections stay open, but it does not respond."""

    def resume(self, component: str) -> None:
        """Resume a frozen component."""

    @contextmanager
    def frozen(self, *services: str) -> Iterator[None]:
        """Freeze all instances of these services during the `with` block."""
        instances = [instance for service in services for instance in self.instances(service)]
        try:
            for instance in instances:
                self.freeze(instance)
            yield
        finally:
            for instance in instances:
                self.resume(instance)

    def stop(self, component: str) -> None:
        """Stop a component gracefully. It stays down until `start`."""

    def start(self, component: str) -> None:
        """Start a component, and wait until it is ready."""

    def launch(self, component: str) -> None:
        """Start a component, without waiting for readiness if the runtime allows that."""
        self.start(component)

    def restart(self, component: str) -> None:
        """Stop a component gracefully, start it, and wait until it is ready."""
        self.stop(component)
        self.start(component)

    def check(self, component: str) -> Callable[[], bool]:
        """Return a function that probes a component's readiness once. Raises `StackError` for an unknown name."""

    def is_ready(self, component: str) -> bool:
        return self.check(component)()

    def wait_ready(self, component: str) -> None:
        """Wait until a component is ready, even if it restarts meanwhile."""
        if not until(self.check(component), READY_SECONDS):
            advice = self.waiting(component) or f"quicksand logs {component}"
            raise StackError(f"{component} is not ready after {READY_SECONDS:.0f} s: {advice}")

    def waiting(self, component: str) -> str:
        """Return the reason that a running instance gives for not being ready yet, or an empty string."""
        return ""

    def cut(self, instance: str, servers: Iterable[str]) -> AbstractContextManager[None]:
        """Drop all packets between an instance and these servers during the `with` block. Raises if unsupported."""

    def post_internal(self, instance: str, path: str, token: str, body: str) -> str:
        """POST to the internal port of a service's instance. Returns the response's body, or raises `StackError`."""
        return internal.post(self.places[f"{instance} (internal)"], path, token, body)

    def start_extra(self, service: str, http_port: int, internal_port: int, settings: Mapping[str, str]) -> Extra:
        """Start an additional instance with its own settings, without waiting for it."""

    def configured(self, service: str, settings: Mapping[str, str]) -> AbstractContextManager[None]:
        """Run all instances of a service with these additional settings during the `with` block.

        The instances restart on entry and on exit. Raises at once in production, or if the runtime does not support
        this.
        """

    def _find[T](self, component: str, running: Mapping[str, T]) -> T:
        """Look up a component by name. Raises `StackError` with the valid names."""
        if not running:
            raise StackError(f"'{self.name}' does not run: start it with: quicksand up --stack {self.name}")
        if component not in running:
            raise StackError(f"there is no component '{component}': choose one of {', '.join(running)}")
        return running[component]

    # -- inspection

    def components(self) -> list[Component]:
        """Return all actual and expected components, except jobs."""

    def names(self) -> list[str]:
        """Return the names of all components, in any state."""
        return [one.name for one in self.components()]

    def instances(self, service: str) -> list[str]:
        """Return the names of a service's instances, such as `slot` and `slot-2`."""

    @property
    def settings(self) -> Settings:
        """The settings that `up` was given."""
        return {}

    @property
    def environments(self) -> Settings:
        """Each service's environment variables. A runtime may omit those that have the value in service.toml."""
        return self.settings

    @property
    def https(self) -> str:
        """The edge's HTTPS address, as `host:port`.

        Empty if the edge has no such address, or the runtime cannot tell.
        """
        return ""

    @property
    def published(self) -> Mapping[str, int]:
        """The host ports of the running components, keyed by the names in `quicksand.base.ports`."""

    @property
    def places(self) -> Mapping[str, str]:
        """The `host:port` addresses of the running components, with the same keys as `published`."""
        return {name: f"{HOST}:{port}" for name, port in self.published.items()}

    def url(self, component: str) -> str:
        """Return a component's HTTP base URL. For `rabbitmq`, that is its management API."""
        return f"http://{self.places['rabbitmq-management' if component == 'rabbitmq' else component]}"

    @property
    def addresses(self) -> dict[str, str]:
        """The stack's addresses, as the environment variables that tools and shells read. Contains no password."""
        places = self.places
        primary, replica = (places[node] for node in self.nodes)
        own = {"QUICKSAND_STACK": self.name, "QUICKSAND_SECRETS": str(self.secrets)}
        return own | addresses.variables(places) | {"POSTGRES_PRIMARY": primary, "POSTGRES_REPLICA": replica}

    @property
    def load_port(self) -> int | None:
        """The port on this host where Prometheus scrapes a load generator, or `None` if there is no such port."""
        return None

    def variables(self, component: str) -> dict[str, str]:
        """Return a component's environment variables, for starting the component by hand."""

    def show_log(self, component: str | None, *, lines: int, follow: bool) -> None:
        """Print the last lines of one component's log, or of all logs."""

    def cpu_seconds(self) -> dict[str, float]:
        """Return the CPU time that each component has used since its start."""

    def footprint(self) -> tuple[dict[str, float], dict[str, float]]:
        """Return each component's memory use and total disk writes, in bytes, as far as they can be measured."""
        return {}, {}

    def disks(self) -> dict[str, Disk]:
        """Return the disk of each Postgres node, as far as the runtime can measure it."""
        return {}

    def client(self, server: str, *args: str, terminal: bool) -> Client | None:
        """Return the command that `control` runs, for callers that attach their own streams. `None` if unavailable."""
        return None

    def control(self, server: str, *args: str, stdin: str = "") -> str:
        """Run a server's command-line client as administrator, and return its output.

        `control("rabbitmq", "list_queues")`, `control("redis", "INFO")`, `control("postgres-2", "-c", "SELECT 1")`.
        """

    # -- secrets

    @property
    def secrets(self) -> Path:
        """The directory with the stack's passwords and keys."""

    @property
    def own_secrets(self) -> Path:
        """The `secrets` directory, checked for a rotation.

        Raises `StackError` if it is shared or a component is down.
        """
        return self.secrets

    def secret(self, user: str) -> str:
        """Return the password of a database role, a broker user (such as `monitor`), `redis` or `patroni`."""
        return passwords.read(self.secrets, user)

    @property
    def signing_key(self) -> Path:
        """The private key that bearer tokens are signed with. The services have only the public key."""
        return self.secrets / "tokens" / "signing_key.json"

    def rotate_key(self, tell_services: Callable[[], None] | None = None) -> None:
        """Sign with a new key from now on. In containers, the previous key expires after an hour.

        The callback, by default `self.tell_services`, runs before the first token is signed with the new key.
        """

    def tell_services(self) -> None:
        """Make every running service reread its passwords from `secrets`."""

    def tell_servers(self, kinds: Collection[str]) -> None:
        """Make the servers use the current passwords, now and after a restart. `kinds` are names such as `redis`."""

    def tell_exporters(self, kinds: Collection[str]) -> None:
        """Make the Prometheus exporters of these kinds of servers reread their passwords."""

    # -- Postgres

    @property
    def nodes(self) -> tuple[str, str]:
        """The two Postgres nodes, the current primary first."""

    @property
    def primary(self) -> str:
        """The current Postgres primary, whether or not it has a standby."""
        return self.nodes[0]

    @property
    def postgres_nodes(self) -> tuple[str, ...]:
        """All Postgres nodes, in any state."""
        return self.nodes

    def failover(self) -> None:
        """Switch over to the synchronous standby, and wait until the old primary is the new synchronous standby."""

    def execute(self, program: str, *arguments: str, stdin: str = "") -> str:
        """Run a PostgreSQL client program as superuser on the primary, and return its output."""

    def sql(self, statement: str, database: str = "postgres") -> str:
        """Run a statement with psql as superuser on the primary, and return the unaligned output."""
        return self.execute("psql", "-X", "-v", "ON_ERROR_STOP=1", "-d", database, "-Atc", statement).strip()

    def dsn(self, role: str, database: str) -> str:
        """Return a PostgreSQL URL of the current primary. Raises `StackError` if that node's container is down.

        The URL sets the options that PGSSLMODE and similar variables of the caller's shell would otherwise decide.
        """
        node = self.nodes[0]
        if (server := self.places.get(node)) is None:
            raise StackError(f"{node} is down, and no other Postgres node is the primary: see quicksand status")
        address = f"{role}:{self.secret(role)}@{server}/{database}"
        return f"postgresql://{address}?sslmode=disable&target_session_attrs=any"

    # -- backups

    def archive(self, node: str, command: str) -> list[str]:
        """Return the command line that runs a `quicksand.archive` command on a Postgres node."""
        raise StackError(f"the backups of '{self.name}' are reached where it was started, by the command quicksand")

    def node_waiting(self, node: str) -> str:
        """Return why a running Postgres node does not start its Patroni, or an empty string. Never raises."""
        with suppress(StackError):
            return programs.run(self.archive(node, "waiting"), timeout=10).stdout.strip()
        return ""

    def reopening(self) -> Callable[[], None]:
        """Return a function that undoes a later `close`: it starts the current instances again, and waits."""
        return partial(_in_parallel, self.start, [name for service in SERVICES for name in self.instances(service)])

    def close(self) -> Callable[[], None]:
        """Stop all instances of all services. Returns a function that starts them again."""
        reopen = self.reopening()
        _in_parallel(self.stop, [name for service in SERVICES for name in self.instances(service)])
        return reopen

    def migrate(self, service: str) -> None:
        """Rerun the service's migration job; the native runtime uses the checkout's code. Raises `StackError`."""
        raise StackError(f"the migrations of {service} cannot be started from here")

    def stop_node(self, node: str) -> None:
        """Stop a Postgres node gracefully."""
        self.stop(node)

    def start_node(self, node: str) -> None:
        """Start a Postgres node, and wait until it is the primary or a standby. It may first copy the databases."""
        self.launch(node)
        query = f"SELECT count(*) FROM pg_stat_replication WHERE application_name = '{node}' AND state = 'streaming'"  # noqa: S608  our own name

        def serves() -> bool:
            with suppress(StackError):
                return self.control(node, "-Atc", "SELECT pg_is_in_recovery()").strip() == "f" or self.sql(query) == "1"
            return False

        if not until(serves, COPY_SECONDS, poll_seconds=1.0):
            raise StackError(f"{node} does not serve after {COPY_SECONDS:.0f} s: quicksand logs {node}")

    def up_from(self, cluster: IO[bytes]) -> None:
        """Start only the Postgres nodes of a new stack, from a data directory that `quicksand.archive` has exported."""
        raise StackError(f"'{self.name}' cannot begin with a restored cluster: use the Compose or the native runtime")


def _in_parallel(action: Callable[[str], None], components: Collection[str]) -> None:
    with ThreadPoolExecutor(max(1, len(components))) as pool:
        list(pool.map(action, components))
