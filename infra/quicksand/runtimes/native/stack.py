"""The `Stack` implementation for processes on this host, supervised by supervisord. For example:

stack = NativeStack("mine", base_port=12000)
stack.up(replicas=2, settings={"booking": {"QS_LOG_LEVEL": "debug"}})
stack.kill("slot")
stack.wait_ready("slot")
stack.down(volumes=True)
"""

import os
import shutil
import subprocess
from collections.abc import Callable, Collection, Iterable, Mapping
from contextlib import AbstractContextManager, suppress
from pathlib import Path
from typing import IO

from quicksand import stack
from quicksand.base import backup_settings, login
from quicksand.base.checkout import KIT
from quicksand.base.ports import DEFAULT_BASE, HOST, Ports, split_instance
from quicksand.base.services import SERVICES
from quicksand.failover import FailoverError, Node, switch_over
from quicksand.runtimes.native import (
    components,
    firewall,
    jobs,
    lifecycle,
    passwords,
    patroni,
    postgres,
    processes,
    rabbitmq,
    redis,
    services,
    tokens,
    usage,
)
from quicksand.runtimes.native import plan as plans
from quicksand.runtimes.native.extra import Extra
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.native.program import Program, installed
from quicksand.runtimes.native.supervisor import UNKNOWN, Supervisor
from quicksand.stack import DEFAULT_STACK, Client, Component, Disk, Report, Settings, StackError
from quicksand.stack.settings import require_development, with_login, with_otlp_endpoints
from quicksand.stack.stack import LockSite

TERMINAL_VARIABLES = {"TERM", "TERMINFO", "PAGER", "PSQL_PAGER", "LESS", "EDITOR", "VISUAL"}


class NativeStack(stack.Stack):
    runtime = "native"

    def __init__(
        self, name: str = DEFAULT_STACK, *, base_port: int | None = None, report: Report = lambda _: None
    ) -> None:
        super().__init__(name, base_port=base_port, report=report)
        self.layout = Layout.of(name)
        self.supervisor = Supervisor(self.layout)

    # -- up and down

    def check_requirements(self) -> str:
        _require_development_shell()
        if login.is_production():
            raise StackError("the native runtime is for development, and .env has ENVIRONMENT=production")
        return "the native runtime runs anywhere"

    def prepare(self) -> None:
        """Install the distribution's packages and the Python environment, unless they are present."""
        if subprocess.run([KIT / "infra" / "native" / "bootstrap"], check=False).returncode:  # noqa: S603  our own program
            raise StackError("this host is not ready: see above")

    def up(self, *, replicas: int | None = None, settings: Settings | None = None, patroni: bool = True) -> bool:
        """Start or update the stack. Without `patroni`, the Postgres nodes have fixed roles and other names."""
        _require_development_shell()
        self.layout.require_stack_directory()
        with lifecycle.locked(self.layout, self._report), lifecycle.diagnose_full_disk(self.layout):
            last = plans.read(self.layout)
            base = self._base_port or (last.base_port if last else DEFAULT_BASE)
            chosen = with_otlp_endpoints(
                settings or {}, os.environ.get("OTLP_ENDPOINT"), os.environ.get("OTLP_LOGS_ENDPOINT")
            )
            backup_settings.reject_forgotten(last.backup_conf if last else "")
            plan = Plan(base, replicas, with_login(chosen), patroni=patroni, backup_conf=str(backup_settings.file()))
            return lifecycle.up(self.layout, plan, self._report, self.rollout)

    def down(self, *, volumes: bool = False) -> None:
        if volumes:
            self.layout.require_stack_directory()
        else:
            lifecycle.end_drill(self.layout)
        with lifecycle.locked(self.layout, self._report):
            lifecycle.down(self.layout, volumes=volumes)

    @property
    def running(self) -> bool:
        return self.supervisor.pid() is not None

    @property
    def exists(self) -> bool:
        return self.layout.root.exists()

    @property
    def has_data(self) -> bool:
        return postgres.has_data(self.layout)

    @property
    def checkout(self) -> Path:
        return Path(self.plan.checkout)

    def lock_sites(self, *, exclusive: bool) -> list[LockSite]:
        return [LockSite(["/bin/sh"], str(self.layout.root))] if self.exists else []

    # -- one component

    def kill(self, component: str) -> None:
        processes.kill(self.pid(component))

    def lose(self, component: str) -> None:
        if pid := self._pid(component):
            processes.freeze(pid)  # frozen, the process cannot react to the stop signal
            self.supervisor.request("stopProcess", component)  # keeps supervisord from restarting the process
            processes.kill(pid)
        self.supervisor.stop([component])

    def freeze(self, component: str) -> None:
        processes.freeze(self.pid(component))

    def resume(self, component: str) -> None:
        processes.resume(self.pid(component))

    def stop(self, component: str) -> None:
        if pid := self._pid(component):
            processes.resume(pid)
        self.supervisor.stop([component])

    def start(self, component: str) -> None:
        self.launch(component)
        self.wait_ready(component)

    def launch(self, component: str) -> None:
        self._program(component)  # raises for an unknown component
        self.supervisor.start(component)

    def restart(self, component: str) -> None:
        """Restart a component. To avoid downtime, the edge only reloads, and a single instance gets a substitute."""
        service, _ = split_instance(component)
        stand_in = self.plan.stand_in(service) if service in SERVICES else None
        if self._pid(component) and stand_in in self.supervisor.processes():
            self.resume(component)
            lifecycle.restart(self.layout, self.plan, component)
        elif component == "edge" and (reload := self._program(component).reload):
            reload(self.pid(component))
        else:
            super().restart(component)

    def check(self, component: str) -> Callable[[], bool]:
        return self._program(component).ready

    def waiting(self, component: str) -> str:
        return self._program(component).waiting().reason

    def pid(self, component: str) -> int:
        """Return the pid of a component's main process. Raises `StackError` if the component is not running."""
        if pid := self._pid(component):
            return pid
        raise StackError(f"{component} does not run: start it with: quicksand start {component}")

    def _pid(self, component: str) -> int:
        """Like `pid`, but return 0 if the component is not running. Raises `StackError` for an unknown name."""
        self._program(component)
        return int(self.supervisor.process(component)["pid"])

    def cut(self, instance: str, servers: Iterable[str]) -> AbstractContextManager[None]:
        ports = [port for server in servers for port in self._program(server).ports.values()]
        return firewall.cut(self.ports[instance], ports)

    def start_extra(self, service: str, http_port: int, internal_port: int, settings: Mapping[str, str]) -> Extra:
        ports = {"QS_HTTP_PORT": str(http_port), "QS_INTERNAL_PORT": str(internal_port)}
        variables = {**jobs.environment(self.layout), **self.variables(service), **ports, **settings}
        return Extra(service, variables, self.layout.log(f"{service}-extra"))

    def configured(self, service: str, settings: Mapping[str, str]) -> AbstractContextManager[None]:
        require_development(in_production=self.variables(service).get("ENVIRONMENT") == "production")
        return lifecycle.configured(self.layout, self.plan, service, settings)

    # -- inspection

    @property
    def plan(self) -> Plan:
        """The plan of the last `up`."""
        if (plan := plans.read(self.layout)) is None:
            raise StackError(f"there is no stack '{self.name}': start it with: quicksand up --stack {self.name}")
        return plan

    @property
    def programs(self) -> dict[str, Program]:
        return components.programs(self.layout, self.plan)

    def components(self) -> list[Component]:
        known, found = self.supervisor.processes(), []
        for name, program in self.programs.items():
            info = known.get(name, UNKNOWN)
            state = "ready" if program.ready() else str(info["statename"]).lower()
            if info["pid"] and processes.is_frozen(info["pid"]):
                state = "frozen"
            found.append(Component(name, state, info["pid"], info["start"], tuple(program.ports.values())))
        return found

    def names(self) -> list[str]:
        return list(self.programs)

    def instances(self, service: str) -> list[str]:
        return self.plan.instances(service)

    @property
    def settings(self) -> Settings:
        return self.plan.settings

    @property
    def ports(self) -> Ports:
        """The stack's ports, as in `stack.ports["rabbitmq-management"]` or `stack.ports.internal("slot-2")`."""
        return self.plan.ports

    @property
    def published(self) -> dict[str, int]:
        return {name: port for program in self.programs.values() for name, port in program.ports.items()}

    @property
    def addresses(self) -> dict[str, str]:
        """The stack's address variables, plus the variables that connect psql to the primary as superuser."""
        primary = self.nodes[0]
        socket = {"PGHOST": str(self.layout.postgres_socket(primary)), "PGPORT": str(self.ports[primary])}
        return super().addresses | {"QUICKSAND_DIRECTORY": str(self.layout.root), **socket, "PGUSER": "postgres"}

    @property
    def load_port(self) -> int:
        return self.ports["load"]

    def variables(self, component: str) -> dict[str, str]:
        return components.environment(self.layout, self.plan, component)

    def show_log(self, component: str | None, *, lines: int, follow: bool) -> None:
        """Replace this process with `tail` of one component's log, or of all logs."""
        names = [component] if component else list(self.programs)
        files = [str(file) for name in names if (file := self.layout.log(name)).exists()]
        if not files:
            raise StackError(f"there is no log of '{', '.join(names)}': {self.layout.logs} has what there is")
        os.execv("/usr/bin/tail", ["tail", "-n", str(lines), *(["-F"] if follow else []), *files])  # noqa: S606  needs no shell

    def cpu_seconds(self) -> dict[str, float]:
        return usage.cpu_seconds(self.supervisor.pids())

    def footprint(self) -> tuple[dict[str, float], dict[str, float]]:
        return usage.footprint(self.supervisor.pids())

    def disks(self) -> dict[str, Disk]:
        found = {}
        for node in postgres.nodes(self.plan):
            volume = postgres.cluster(self.layout, node).parent
            with suppress(OSError):
                found[node] = Disk(str(volume), shutil.disk_usage(volume).free)
        return found

    def client(self, server: str, *args: str, terminal: bool) -> Client:
        layout, plan = self.layout, self.plan
        if server in postgres.nodes(plan):
            own = Client(postgres.client(layout, plan, server))
        elif server == "rabbitmq":
            own = Client([rabbitmq.CONTROL], rabbitmq.environment(layout, plan))
        elif server == "redis":
            own = redis.client(layout, plan)
        elif server == patroni.ETCD:
            own = Client([installed("etcdctl"), f"--endpoints={HOST}:{plan.ports[server]}"])
        else:
            known = ", ".join(["rabbitmq", "redis", patroni.ETCD, *postgres.nodes(plan)])
            raise StackError(f"{server} has no client of its own: choose one of {known}")
        inherited = {name: value for name, value in os.environ.items() if terminal and name in TERMINAL_VARIABLES}
        return Client([*own.command, *args], {**jobs.environment(layout), **inherited, **(own.environment or {})})

    def control(self, server: str, *args: str, stdin: str = "") -> str:
        if server in self.nodes:
            return postgres.execute(self.layout, self.plan, "psql", *args, node=server, stdin=stdin)
        clients = {"rabbitmq": rabbitmq.control, "redis": redis.control}
        if server not in clients:
            raise StackError(f"{server} has no client of its own: choose one of {', '.join([*clients, *self.nodes])}")
        return clients[server](self.layout, self.plan, *args, stdin=stdin)

    @property
    def secrets(self) -> Path:
        return self.layout.secrets

    def rotate_key(self, tell_services: Callable[[], None] | None = None) -> None:
        tokens.rotate(self.layout, tell_services or self.tell_services)

    def tell_services(self) -> None:
        """Copy the current passwords to where the services reread them."""
        passwords.distribute(self.layout)

    def tell_servers(self, kinds: Collection[str]) -> None:
        """Rewrite the servers' configuration with the current passwords, and make the Postgres nodes reload it."""
        with lifecycle.locked(self.layout):
            components.configure(self.layout, self.plan, self.programs)
            rabbitmq.render_users(self.layout)
            if self.plan.patroni and {"postgres", "patroni"} & {*kinds}:
                for node in postgres.NODES:
                    patroni.reload(self.layout, self.plan, node, self.pid(node))

    def tell_exporters(self, kinds: Collection[str]) -> None:
        if "redis" in kinds:
            self.restart("redis-exporter")

    # -- Postgres

    @property
    def nodes(self) -> tuple[str, str]:
        return postgres.primary_first(self.plan)

    @property
    def primary(self) -> str:
        """The current Postgres primary. Raises `StackError` if there is none."""
        return postgres.primary(self.plan)

    def execute(self, program: str, *arguments: str, stdin: str = "") -> str:
        return postgres.execute(self.layout, self.plan, program, *arguments, stdin=stdin)

    def failover(self) -> None:
        if not self.plan.patroni:
            raise StackError(f"'{self.name}' has a plain pair of Postgres nodes, of which only one can be the primary")
        nodes = [Node(self.url(f"{node}-api")) for node in postgres.NODES]
        try:
            switch_over(nodes, self.secret("patroni"), self._report)
        except FailoverError as error:
            raise StackError(str(error)) from None

    # -- backups

    def archive(self, node: str, command: str) -> list[str]:
        if not self.plan.patroni:
            raise StackError(f"'{self.name}' has a plain pair of Postgres nodes, which keep no backups")
        return patroni.archive(self.layout, self.plan, node, command)

    def migrate(self, service: str) -> None:
        services.migrate(self.layout, self.plan, service)

    def up_from(self, cluster: IO[bytes]) -> None:
        """Start only the Postgres nodes of a new stack, from an exported data directory."""
        with lifecycle.locked(self.layout):
            plan = Plan(self._base_port or DEFAULT_BASE)
            components.configure(self.layout, plan, components.programs(self.layout, plan))
            receive = patroni.archive(self.layout, plan, postgres.NODES[0], "receive")
            if subprocess.run(receive, stdin=cluster, check=False).returncode:  # noqa: S603  no shell
                raise StackError(f"'{self.name}' has not got the cluster: see above")
            lifecycle.supervise(self.layout, plan)  # only now, because the cluster decides PostgreSQL's version
            self.start(patroni.ETCD)
            for node in postgres.NODES:
                self.start_node(node)

    def _program(self, component: str) -> Program:
        return self._find(component, self.programs if self.running else {})


def _require_development_shell() -> None:
    """Raise `StackError` in production, because the control room lets any visitor inject faults."""
    if os.environ.get("ENVIRONMENT") == "production":
        raise StackError(
            "the native runtime is for development, and ENVIRONMENT=production: start an engine for containers"
            " (quicksand up --runtime compose says what it needs), or unset ENVIRONMENT"
        )
