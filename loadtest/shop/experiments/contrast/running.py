"""Runs a baseline (a shop without the chassis) as local processes: three services, a provider and a mail server.

The provider and the mail server are separate instances of the stack's simulators. If the baseline shared the stack's
instances, `verify` would find charges and emails that belong to no order.
"""

import subprocess
import time
from abc import ABC, abstractmethod
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Self
from urllib.parse import quote

from quicksand import stack
from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.base.ports import HOST, SPARE_BASE
from quicksand.base.waiting import attempts, until
from quicksand.runtimes import native
from quicksand.runtimes.native import free_base, jobs, processes, usage
from quicksand.runtimes.native.program import installed
from quicksand.stack import READY_SECONDS, StackError, probes
from quicksand.topology.management import ManagementError
from shop.experiments.contrast import workspace

SERVERS = ("postgres", "rabbitmq")  # the baseline uses the stack's instances of these servers
POLL_SECONDS = 0.05
QUIET_SECONDS = 5.0  # the queues must stay empty this long, which exceeds the broker's statistics interval
SETTLE_SECONDS = 180.0


@cache
def _ports() -> dict[str, int]:
    """Reserve ports until this process ends. The baselines run one at a time, so they all use the same ports."""
    names = (*workspace.SERVICES, "provider", "mailsink", "smtp")
    return {name: port for port, name in enumerate(names, free_base(SPARE_BASE))}


class Baseline(ABC):
    """The processes of a shop without the chassis. `variables` holds each service's environment variables."""

    title: str

    @classmethod
    @contextmanager
    def running(cls, host: stack.Stack, name: str = "contrast") -> Iterator[Self]:
        """Run the baseline on a native stack's servers, then delete all but its logs. Raises `StackError`."""
        if not isinstance(host, native.NativeStack):
            raise StackError(
                f"'{host.name}' runs in containers, and the {cls.title} needs the native runtime: start another"
                f" stack with: quicksand up --runtime native --stack {name} --base-port 9080"
            )
        with TemporaryDirectory(prefix="quicksand-contrast-") as data, workspace.prepared(host, name) as variables:
            baseline = cls(host, name, Path(data), variables)
            try:
                baseline.start()
                yield baseline
            finally:
                baseline.end()

    def __init__(self, host: native.NativeStack, name: str, data: Path, variables: dict[str, dict[str, str]]) -> None:
        self.name = name
        self._stack = host
        self._running: dict[str, subprocess.Popen[bytes]] = {}
        self._ports = _ports()
        provider, mailsink, smtp = (self._ports[each] for each in ("provider", "mailsink", "smtp"))
        names = {"EDGE_URL": "order", "PROVIDER_URL": "provider", "MAILSINK_URL": "mailsink"}
        self.addresses = {variable: self.url(component) for variable, component in names.items()}
        self._variables = variables | {
            "provider": {"QS_HTTP_PORT": str(provider), "QS_DATA_DIR": str(data / "provider")},
            "mailsink": {
                "QS_HTTP_PORT": str(mailsink),
                "QS_SMTP_PORT": str(smtp),
                "QS_DATA_DIR": str(data / "mailsink"),
            },
        }
        self._variables["payment"]["PROVIDER_URL"] = self.addresses["PROVIDER_URL"]
        self._variables["notification"]["SMTP_PORT"] = str(smtp)

    def start(self) -> None:
        for component in self._variables:
            self._start(component)
        self.supervise()

    def supervise(self) -> None:
        """Restart the processes that have ended, and wait until all are ready."""
        for component in self._variables:
            self.wait_ready(component)

    def end(self) -> None:
        for process in self._running.values():
            processes.kill(process.pid)
            process.wait()

    def url(self, component: str) -> str:
        return f"http://{HOST}:{self._ports[component]}"

    def pid(self, component: str) -> int:
        return self._running[component].pid

    def log(self, component: str) -> Path:
        return self._stack.layout.log(f"{self.name}-{component}")

    def database(self, service: str) -> str:
        return workspace.database(self.name, service)

    def sql(self, service: str, statement: str) -> str:
        return self._stack.sql(statement, self.database(service))

    def stock(self, units: Mapping[str, int], price_cents: int) -> None:
        rows = ", ".join(f"('{sku}', {price_cents}, {count})" for sku, count in units.items())
        self.sql("order", f"INSERT INTO products (sku, price_cents, available) VALUES {rows}")  # noqa: S608  our own names

    def kill(self, component: str) -> None:
        """Kill a component with SIGKILL, and restart it immediately, as a supervisor would."""
        if component in SERVERS:
            self._stack.kill(component)
            return
        processes.kill(self._running[component].pid)
        self._running[component].wait()
        self._start(component)

    def wait_ready(self, component: str) -> None:
        if component in SERVERS:
            self._stack.wait_ready(component)
            return
        for _ in attempts(READY_SECONDS, POLL_SECONDS):
            if self._running[component].poll() is not None:
                self._start(component)
            elif self._ready(component):
                return
        raise StackError(f"the {self.title}'s {component} does not start: see {self.log(component)}")

    @abstractmethod
    def settle(self) -> None:
        """Wait until no order will make further progress."""

    def cpu_seconds(self) -> dict[str, float]:
        """Return the CPU seconds that the baseline's processes and the stack's servers have used, by component."""
        own = usage.cpu_seconds({name: process.pid for name, process in self._running.items()})
        return own | {name: used for name, used in self._stack.cpu_seconds().items() if name.startswith(SERVERS)}

    def _start(self, component: str) -> None:
        with self.log(component).open("ab") as output:
            self._running[component] = subprocess.Popen(  # noqa: S603  our own programs
                self._command(component),
                env=jobs.environment(self._stack.layout) | self._variables[component],
                stdout=output,
                stderr=output,
                start_new_session=True,  # Ctrl-C must reach only the parent, which then ends its children
            )

    def _command(self, component: str) -> list[str | Path]:
        return [PYTHON, "-m", component]

    def _uvicorn(self, package: str, service: str) -> list[str | Path]:
        port = str(self._ports[service])
        return [PYTHON, "-m", "uvicorn", f"{package}.{service}:app", "--port", port, "--no-access-log"]

    def _ready(self, component: str) -> bool:
        if component == "provider":
            return probes.http_ok(self._ports[component], "/healthz")
        return probes.listens(self._ports[component])


class DualWrite(Baseline):
    """The services in the package `usual`, which commit and then publish."""

    title = "baseline"
    package = "shop.experiments.contrast.usual"
    consumers = ("payment", "notification")  # the services without an HTTP port

    def settle(self) -> None:
        """Wait until the queues have been empty for a while. An order that is unfinished by then will never finish."""
        deadline, quiet_since = time.monotonic() + SETTLE_SECONDS, time.monotonic()
        while (now := time.monotonic()) - quiet_since < QUIET_SECONDS:
            if now > deadline:
                raise StackError(f"the baseline still has messages {SETTLE_SECONDS:.0f} s after the last order")
            if self._has_messages():
                quiet_since = time.monotonic()
            time.sleep(POLL_SECONDS)

    def _has_messages(self) -> bool:
        """Whether the baseline's queues hold messages, according to statistics that may be seconds old."""
        try:
            queues = workspace.management(self._stack).get("queues", self.name)
        except ManagementError:  # the broker is not back yet
            return True
        return any(queue.get("messages") for queue in queues)

    def _command(self, component: str) -> list[str | Path]:
        if component == "order":
            return self._uvicorn(self.package, component)
        if component in self.consumers:
            return [PYTHON, "-m", f"{self.package}.{component}"]
        return super()._command(component)

    def _ready(self, component: str) -> bool:
        if component not in self.consumers:
            return super()._ready(component)
        try:
            return bool(workspace.management(self._stack).get("queues", self.name, component).get("consumers"))
        except ManagementError:  # the consumer has not declared its queue yet
            return False


class Minimal(Baseline):
    """The minimal saga. It gets a separate Redis, because the stack's Redis admits only the stack's services."""

    title = "minimal saga"
    source = CHECKOUT / "docs" / "minimal"

    def __init__(self, host: native.NativeStack, name: str, data: Path, variables: dict[str, dict[str, str]]) -> None:
        super().__init__(host, name, data, variables | {"redis": {}})
        self._socket = data / "redis"
        self._variables["order"]["REDIS_URL"] = f"unix://{quote(str(self._socket))}"

    def settle(self) -> None:
        """Wait until every order has its email. An order that has none by the deadline counts as a violation."""
        until(self._all_emailed, SETTLE_SECONDS, poll_seconds=1)

    def _all_emailed(self) -> bool:
        emailed = self.sql("notification", "SELECT count(*) FROM inbox")
        return emailed == self.sql("order", "SELECT count(*) FROM orders")

    def _command(self, component: str) -> list[str | Path]:
        if component in workspace.SERVICES:
            return [*self._uvicorn(self.source.name, component), "--app-dir", self.source.parent]
        if component == "redis":
            files: list[str | Path] = ["--dir", self._socket.parent, "--unixsocket", self._socket]
            return [installed("redis-server"), "--port", "0", "--save", "", *files]
        return super()._command(component)

    def _ready(self, component: str) -> bool:
        return self._socket.exists() if component == "redis" else super()._ready(component)
