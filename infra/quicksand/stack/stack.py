"""What a stack can do, whichever way it runs. Each runtime implements this.

Operations return when they are done, and raise `StackError` when they cannot be. Mypy sees to it that a runtime has all
that is only described here.
"""

import os
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, contextmanager, suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import IO, ClassVar, Protocol, TypeVar

from quicksand.base import addresses, passwords
from quicksand.base.errors import StackError
from quicksand.base.ports import HOST
from quicksand.base.project import PROJECT
from quicksand.base.services import SERVICES
from quicksand.base.waiting import until
from quicksand.stack import internal

DEFAULT_STACK = PROJECT.name
ACTIONS = frozenset({"kill", "lose", "freeze", "stop", "restart", "failover", "control"})
READY_SECONDS = 180.0  # what a component may take to start, on a slow machine that does much else
WAITING_SECONDS = 30.0  # `up` fails if a service has waited this long for a dependency: longer than a failover
JOB_SECONDS = 3600.0  # a migration may rewrite a large table
COPY_SECONDS = 3600.0  # what a Postgres node may take to copy the databases of another

Report = Callable[[str], None]
Settings = Mapping[str, Mapping[str, str]]  # by service: QS_ variables that all its instances get
T = TypeVar("T")


@dataclass(frozen=True)
class Component:
    """A process, or a container. `state` is `ready`, `frozen`, or what else its runtime calls it."""

    name: str
    state: str
    pid: int  # 0 where it does not run
    started: float  # UNIX time
    ports: tuple[int, ...]
    node: str = ""  # of a Kubernetes cluster


class Extra(Protocol):
    """One more instance of a service, unknown to the edge. It ends with the stack, if nobody has ended it before."""

    log: str  # where a person finds it

    def runs(self) -> bool:
        """Whether it has not ended."""

    def stop(self) -> None:
        """Let it finish what it has begun and end. Does not wait for that."""

    def end(self) -> None:
        """It is gone afterwards."""


@dataclass(frozen=True)
class Client:
    """How to start a server's client. Without an `environment`, it inherits the caller's."""

    command: Sequence[str | Path]
    environment: Mapping[str, str] | None = None


@dataclass(frozen=True)
class Disk:
    """The file system of a Postgres node's data. `path` is as the node sees it."""

    path: str
    free_bytes: int


class Stack(Protocol):
    """Controls one stack, on any runtime. A component is a server or an instance, as `quicksand status` names it."""

    runtime: ClassVar[str]
    name: str
    _base_port: int | None
    _report: Report

    def __init__(
        self, name: str = DEFAULT_STACK, *, base_port: int | None = None, report: Report = lambda _: None
    ) -> None:
        self.name = name
        self._base_port = base_port
        self._report = report

    # -- up and down

    def fitness(self) -> str:
        """What this machine has to run it, in words. Raises `StackError` naming what is missing."""

    def prepare(self) -> None:
        """Install what it needs and can be installed here."""

    def up(self, *, replicas: int | None = None, settings: Settings | None = None) -> bool:
        """Bring it to what is asked for and wait until all of it serves; `False` where it already did.

        `replicas` is for every service, instead of what each declares.
        """

    def down(self, *, volumes: bool = False) -> None:
        """Stop everything, clients before servers, and leave nothing that runs. The data stays, unless `volumes`."""

    @property
    def running(self) -> bool:
        """Whether any of it runs, or is frozen."""

    @property
    def exists(self) -> bool:
        """Whether there is anything of it, if only data."""

    @property
    def has_data(self) -> bool:
        """Whether its databases are there, running or not. Raises `StackError` where that cannot be told."""
        return self.exists

    @property
    def in_production(self) -> bool:
        """Whether its services run with ENVIRONMENT=production; this shell's, where the runtime cannot tell."""
        return os.environ.get("ENVIRONMENT") == "production"

    @property
    def checkout(self) -> Path | None:
        """The clone that has started what runs, where that is known."""
        return None

    # -- one component

    def actions(self, component: str) -> frozenset[str]:
        """What it can do to a component, of `ACTIONS`."""
        return ACTIONS

    def kill(self, component: str) -> None:
        """Kill a component and its child processes with SIGKILL. It is then restarted."""

    def lose(self, component: str) -> None:
        """SIGKILL it likewise, if it runs; it stays away until `start`."""

    def freeze(self, component: str) -> None:
        """Suspend a component until `resume`. Its connections stay open, but it does not respond."""

    def resume(self, component: str) -> None:
        """Resume a frozen component."""

    @contextmanager
    def frozen(self, *services: str) -> Iterator[None]:
        """Freeze all instances of these services for the block."""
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
        """Start it, without waiting for that where the runtime can."""
        self.start(component)

    def restart(self, component: str) -> None:
        """Stop a component gracefully, start it, and wait until it is ready."""
        self.stop(component)
        self.start(component)

    def check(self, component: str) -> Callable[[], bool]:
        """Tells, without waiting, whether it serves. Raises `StackError` for a component that cannot be."""

    def is_ready(self, component: str) -> bool:
        return self.check(component)()

    def wait_ready(self, component: str) -> None:
        """Wait until it serves, however often it has to be restarted for that."""
        if not until(self.check(component), READY_SECONDS):
            advice = self.waiting(component) or f"quicksand logs {component}"
            raise StackError(f"{component} is not ready after {READY_SECONDS:.0f} s: {advice}")

    def waiting(self, component: str) -> str:
        """Why an instance of a service runs and cannot start yet, in its own words. Empty if it does not wait."""
        return ""

    def cut(self, instance: str, servers: Iterable[str]) -> AbstractContextManager[None]:
        """Inside, no packet passes between a service's instance and these components, and neither side is told.

        Where that cannot be, this raises at once.
        """

    def post_internal(self, instance: str, path: str, token: str, body: str) -> str:
        """POST to the internal port of a service's instance. Returns the response's body, or raises `StackError`."""
        return internal.post(self.places[f"{instance} (internal)"], path, token, body)

    def start_extra(self, service: str, http_port: int, internal_port: int, settings: Mapping[str, str]) -> Extra:
        """Start one more instance, with settings of its own. Does not wait for it."""

    def configured(self, service: str, settings: Mapping[str, str]) -> AbstractContextManager[None]:
        """Inside, all instances of the service run with these settings beside their own.

        They are started anew at its begin and its end. Where that cannot be, and in production, this raises at once.
        """

    def _find(self, component: str, running: Mapping[str, T]) -> T:
        """The one of this name. Raises `StackError` listing those there are."""
        if not running:
            raise StackError(f"'{self.name}' does not run: start it with: quicksand up --stack {self.name}")
        if component not in running:
            raise StackError(f"there is no component '{component}': choose one of {', '.join(running)}")
        return running[component]

    # -- what is known of it

    def components(self) -> list[Component]:
        """All that is there or should be, without jobs."""

    def names(self) -> list[str]:
        """Of all components, however they are."""
        return [one.name for one in self.components()]

    def instances(self, service: str) -> list[str]:
        """Return the names of a service's instances, such as `slot` and `slot-2`."""

    @property
    def settings(self) -> Settings:
        """What `up` was given."""
        return {}

    @property
    def environments(self) -> Settings:
        """By service, at least those of its variables that differ from its service.toml, as far as they are known."""
        return self.settings

    @property
    def https(self) -> str:
        """Where the edge serves HTTPS, as `host:port`. Empty if it does not, or if that is unknown."""
        return ""

    @property
    def published(self) -> Mapping[str, int]:
        """The ports on this machine of all that runs, by their names in quicksand.base.ports."""

    @property
    def places(self) -> Mapping[str, str]:
        """Where all that runs answers, as `host:port`, by the same names."""
        return {name: f"{HOST}:{port}" for name, port in self.published.items()}

    def url(self, component: str) -> str:
        """Return a component's HTTP base URL. For `rabbitmq`, that is its management API."""
        return f"http://{self.places['rabbitmq-management' if component == 'rabbitmq' else component]}"

    @property
    def addresses(self) -> dict[str, str]:
        """Where it answers, by the variables that tools and shells read; never a password."""
        places = self.places
        primary, replica = (places[node] for node in self.nodes)
        own = {"QUICKSAND_STACK": self.name, "QUICKSAND_SECRETS": str(self.secrets)}
        return own | addresses.variables(places) | {"POSTGRES_PRIMARY": primary, "POSTGRES_REPLICA": replica}

    @property
    def load_port(self) -> int | None:
        """Where its Prometheus asks a load generator that runs on this machine; `None` where it asks nobody here."""
        return None

    def variables(self, component: str) -> dict[str, str]:
        """What a component is started with, to start one by hand."""

    def show_log(self, component: str | None, *, lines: int, follow: bool) -> None:
        """The last lines of one component's log, or of all, on this terminal."""

    def cpu_seconds(self) -> dict[str, float]:
        """What each component has used since it was started."""

    def footprint(self) -> tuple[dict[str, float], dict[str, float]]:
        """Bytes of memory, and bytes written to disk so far, by component, as far as they can be seen."""
        return {}, {}

    def disks(self) -> dict[str, Disk]:
        """By Postgres node, as far as the runtime can measure them."""
        return {}

    def client(self, server: str, *words: str, terminal: bool) -> Client | None:
        """The client of `control`, for a caller that attaches its own streams. `None` if it cannot be started here."""
        return None

    def control(self, server: str, *words: str, stdin: str = "") -> str:
        """What a server's own client answers, asked as administrator.

        `control("rabbitmq", "list_queues")`, `control("redis", "INFO")`, `control("postgres-2", "-c", "SELECT 1")`.
        """

    # -- secrets

    @property
    def secrets(self) -> Path:
        """The directory of its passwords and keys."""

    @property
    def own_secrets(self) -> Path:
        """The same, to be changed. Raises `StackError` where they are not this stack's alone, or it is not whole."""
        return self.secrets

    def secret(self, user: str) -> str:
        """The password of a database role, a broker user (a service, `topology`, `monitor`), `redis` or `patroni`."""
        return passwords.read(self.secrets, user)

    @property
    def signing_key(self) -> Path:
        """The private key that bearer tokens are signed with; the services have the public one only."""
        return self.secrets / "tokens" / "signing_key.json"

    def rotate_key(self, tell_services: Callable[[], None] | None = None) -> None:
        """Sign with a new key from now on. Tokens of the one before stay valid until the next rotation.

        `tell_services` is called before the first token is signed with it, instead of the method of this name.
        """

    def tell_services(self) -> None:
        """Let every service that runs read its passwords again, as they are in `secrets` now."""

    def tell_servers(self, kinds: Collection[str]) -> None:
        """Let the servers use these kinds of passwords from now on, and when they start again."""

    def tell_exporters(self, kinds: Collection[str]) -> None:
        """Let those who watch these servers read their passwords again."""

    # -- Postgres

    @property
    def nodes(self) -> tuple[str, str]:
        """Both Postgres nodes, the one that leads now first."""

    @property
    def primary(self) -> str:
        """The Postgres node that leads now, with or without a standby."""
        return self.nodes[0]

    @property
    def postgres_nodes(self) -> tuple[str, ...]:
        """All Postgres nodes, however they are."""
        return self.nodes

    def failover(self) -> None:
        """Let the synchronous standby lead, and wait until the old primary follows it synchronously."""

    def execute(self, program: str, *arguments: str, stdin: str = "") -> str:
        """What one of PostgreSQL's programs prints, run as superuser on the node that leads now."""

    def sql(self, statement: str, database: str = "postgres") -> str:
        """What psql answers, unaligned, likewise."""
        return self.execute("psql", "-X", "-v", "ON_ERROR_STOP=1", "-d", database, "-Atc", statement).strip()

    def dsn(self, role: str, database: str) -> str:
        """A PostgreSQL URL of the node that leads now.

        It says what else PGSSLMODE and others of the caller's shell would decide. Raises `StackError` if that node's
        container is down.
        """
        node = self.nodes[0]
        if (place := self.places.get(node)) is None:
            raise StackError(f"{node} is down, and no other Postgres node is the primary: see quicksand status")
        address = f"{role}:{self.secret(role)}@{place}/{database}"
        return f"postgresql://{address}?sslmode=disable&target_session_attrs=any"

    # -- backups

    def archive(self, node: str, command: str) -> list[str]:
        """The words that run a command of `quicksand.archive` on a Postgres node."""
        raise StackError(f"the backups of '{self.name}' are reached where it was started, by the command quicksand")

    def reopening(self) -> Callable[[], None]:
        """What starts as many instances of all services as there are now, and waits until they serve."""
        return partial(_at_once, self.start, [name for service in SERVICES for name in self.instances(service)])

    def close(self) -> Callable[[], None]:
        """Stop all instances of all services. Returns `reopening`, as it was before."""
        reopen = self.reopening()
        _at_once(self.stop, [name for service in SERVICES for name in self.instances(service)])
        return reopen

    def migrate(self, service: str) -> None:
        """Run the service's migration job again, natively with the checkout's code. Raises `StackError` if it fails."""
        raise StackError(f"the migrations of {service} cannot be started from here")

    def stop_node(self, node: str) -> None:
        """Stop a Postgres node gracefully."""
        self.stop(node)

    def start_node(self, node: str) -> None:
        """Start a Postgres node, and wait until it leads or follows. It may have to copy the databases first."""
        self.launch(node)
        query = f"SELECT count(*) FROM pg_stat_replication WHERE application_name = '{node}' AND state = 'streaming'"  # noqa: S608  our own name

        def serves() -> bool:
            with suppress(StackError):
                return self.control(node, "-Atc", "SELECT pg_is_in_recovery()").strip() == "f" or self.sql(query) == "1"
            return False

        if not until(serves, COPY_SECONDS, poll_seconds=1.0):
            raise StackError(f"{node} does not serve after {COPY_SECONDS:.0f} s: quicksand logs {node}")

    def up_from(self, cluster: IO[bytes]) -> None:
        """Start a new stack's Postgres nodes, and nothing else, with a cluster that `quicksand.archive` exports."""
        raise StackError(f"'{self.name}' cannot begin with a restored cluster: use the Compose or the native runtime")


def _at_once(action: Callable[[str], None], components: Collection[str]) -> None:
    with ThreadPoolExecutor(max(1, len(components))) as pool:
        list(pool.map(action, components))
