"""The usual way as running processes: its three services, and a provider and a mail server that are only its own.

The provider and the mail server are the same programs as the stack's. In the stack's own, `verify` would find charges
and mails that belong to no order.
"""

import subprocess
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from quicksand import stack
from quicksand.base.checkout import PYTHON
from quicksand.base.ports import ASIDE, HOST
from quicksand.runtimes import native
from quicksand.runtimes.native import free_base, jobs, processes, usage
from quicksand.stack import READY_SECONDS, StackError, probes
from quicksand.topology.management import ManagementError
from shop.experiments.contrast import workspace

SERVERS = ("postgres", "rabbitmq")  # the stack's
POLL_SECONDS = 0.05
QUIET_SECONDS = 5.0  # longer than the broker's statistics are old
SETTLE_SECONDS = 60.0


@contextmanager
def usual_way(beside: stack.Stack) -> Iterator["UsualWay"]:
    """It runs inside the block, beside a native stack, and leaves nothing there. Raises `StackError`."""
    if not isinstance(beside, native.NativeStack):
        raise StackError(
            f"'{beside.name}' runs in containers, and the baseline needs the native runtime: start another"
            " stack with: quicksand up --runtime native --stack contrast --base-port 9080"
        )
    with TemporaryDirectory(prefix="quicksand-contrast-") as data, workspace.prepared(beside) as variables:
        usual = UsualWay(beside, Path(data), variables)
        try:
            usual.start()
            yield usual
        finally:
            usual.end()


class UsualWay:
    """Its processes. `variables` are those of the three services."""

    def __init__(self, beside: native.NativeStack, data: Path, variables: dict[str, dict[str, str]]) -> None:
        self._stack = beside
        self._running: dict[str, subprocess.Popen[bytes]] = {}
        http, provider, mailsink, smtp = range(base := free_base(ASIDE), base + 4)
        self._ports = {"order": http, "provider": provider, "mailsink": mailsink, "smtp": smtp}
        names = {"EDGE_URL": "order", "PROVIDER_URL": "provider", "MAILSINK_URL": "mailsink"}
        self.addresses = {name: f"http://{HOST}:{self._ports[component]}" for name, component in names.items()}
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
        for component in self._variables:
            self.wait_ready(component)

    def end(self) -> None:
        for process in self._running.values():
            processes.kill(process.pid)
            process.wait()

    def stock(self, pieces: Mapping[str, int], price_cents: int) -> None:
        rows = ", ".join(f"('{sku}', {price_cents}, {count})" for sku, count in pieces.items())
        self._stack.sql(f"INSERT INTO products (sku, price_cents, available) VALUES {rows}", workspace.ORDERS)  # noqa: S608  our own names

    def kill(self, component: str) -> None:
        """SIGKILL it; it is started again at once, as a supervisor does."""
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
        deadline = time.monotonic() + READY_SECONDS
        while not self._ready(component):
            if time.monotonic() > deadline:
                raise StackError(f"the baseline's {component} does not start: see {self._log(component)}")
            if self._running[component].poll() is not None:
                self._start(component)
            time.sleep(POLL_SECONDS)

    def settle(self) -> None:
        """Wait until its queues have been empty for a while: what has not ended by then never will."""
        deadline, quiet_since = time.monotonic() + SETTLE_SECONDS, time.monotonic()
        while (now := time.monotonic()) - quiet_since < QUIET_SECONDS:
            if now > deadline:
                raise StackError(f"the baseline still has messages {SETTLE_SECONDS:.0f} s after the last order")
            if self._waiting():
                quiet_since = time.monotonic()
            time.sleep(POLL_SECONDS)

    def cpu_seconds(self) -> dict[str, float]:
        """What its processes and the stack's servers have used, by component."""
        own = usage.cpu_seconds({name: process.pid for name, process in self._running.items()})
        return own | {name: used for name, used in self._stack.cpu_seconds().items() if name.startswith(SERVERS)}

    def _waiting(self) -> bool:
        """Whether there are messages in its queues, by statistics that may be seconds old."""
        try:
            queues = workspace.management(self._stack).get("queues", workspace.VHOST)
        except ManagementError:  # the broker is not back yet
            return True
        return any(queue.get("messages") for queue in queues)

    def _start(self, component: str) -> None:
        usual = "shop.experiments.contrast.usual"
        serve = ["uvicorn", f"{usual}.order:app", "--port", str(self._ports["order"]), "--no-access-log"]
        module = {"order": serve, "payment": [f"{usual}.payment"], "notification": [f"{usual}.notification"]}
        with self._log(component).open("ab") as output:
            self._running[component] = subprocess.Popen(  # noqa: S603  our own programs
                [PYTHON, "-m", *module.get(component, [component])],
                env=jobs.environment(self._stack.layout) | self._variables[component],
                stdout=output,
                stderr=output,
                start_new_session=True,  # Ctrl-C is for this process, which then ends them
            )

    def _ready(self, component: str) -> bool:
        if component == "provider":
            return probes.http_ok(self._ports[component], "/healthz")
        if component in self._ports:
            return probes.listens(self._ports[component])
        try:
            return bool(workspace.management(self._stack).get("queues", workspace.VHOST, component).get("consumers"))
        except ManagementError:  # it has not declared its queue yet
            return False

    def _log(self, component: str) -> Path:
        return self._stack.layout.log(f"contrast-{component}")
