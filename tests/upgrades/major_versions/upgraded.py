"""The commands of docs/how-to/server-upgrades.md, and what must hold after them on any runtime."""

import json
import os
import re
import signal
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from urllib.request import Request, urlopen

from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.base.waiting import until
from quicksand.clients.history import TOKEN
from quicksand.clients.tokens import Tokens
from quicksand.stack import Stack

PAGE = (CHECKOUT / "docs" / "how-to" / "server-upgrades.md").read_text()
ORDERS = "SELECT count(*), md5(string_agg(id::text, '' ORDER BY id)) FROM orders"
PENDING = "SELECT count(*) FROM orders WHERE status = 'pending'"
WAIT_SECONDS = 600


def commands(heading: str) -> list[str]:
    """The lines of the first block below the heading that begins so."""
    (block,) = re.findall(rf"^## {heading}.*?```sh\n(.*?)```", PAGE, re.MULTILINE | re.DOTALL)
    return [line for line in block.splitlines() if not line.startswith("#")]


@dataclass
class Operator:
    """Types commands for a stack. `orders`, `requests` and `moment` are from before the upgrade."""

    stack: Stack
    variables: dict[str, str]
    orders: str = ""
    requests: list[dict] = field(default_factory=list)
    moment: str = ""

    def _start(self, command: str, **options) -> subprocess.Popen[str]:
        path = os.pathsep.join([str(PYTHON.parent), os.environ["PATH"]])
        variables = {**os.environ, "PATH": path, "STACK": self.stack.name, **self.variables}
        print(f"\n{time.strftime('%X')} $ {command}", flush=True)
        options |= {"cwd": CHECKOUT, "env": variables, "stdin": subprocess.DEVNULL, "start_new_session": True}
        return subprocess.Popen(["bash", "-ec", command], text=True, **options)

    def types(self, command: str, status: int = 0) -> str:
        with self._start(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
            output, _ = process.communicate()
        print(output[-5000:], flush=True)
        assert process.returncode == status
        return output

    def is_killed(self, command: str, when: Callable[[], object]) -> None:
        with self._start(command) as process:
            assert until(lambda: process.poll() is not None or bool(when()), WAIT_SECONDS)
            assert process.poll() is None, "the command has ended before its kill"
            os.killpg(process.pid, signal.SIGKILL)

    def version(self) -> str:
        return self.stack.sql("SHOW server_version_num")[:2]

    def ask(self, method: str, path: str, customer: str, body: object = None, **headers: str) -> tuple[dict, str]:
        """The response's document and consistency token."""
        headers |= {"Content-Type": "application/json", **Tokens.load(self.stack.name).header(customer)}
        content = None if body is None else json.dumps(body).encode()
        with urlopen(Request(self.stack.url("edge") + path, content, headers, method=method), timeout=60) as response:  # noqa: S310  our own
            return json.load(response), response.headers.get(TOKEN, "")

    def places(self, request: dict) -> tuple[dict, str]:
        return self.ask("POST", "/orders", request["customer"], request["body"], **{"Idempotency-Key": request["key"]})

    def replays_old_keys(self) -> None:
        assert self.requests
        for request in self.requests:
            assert self.places(request)[0]["id"] == request["id"]
        assert self.stack.sql(ORDERS, "orders") == self.orders

    def fails_over(self) -> None:
        before = self.stack.primary
        self.types("quicksand failover")
        assert self.stack.primary != before
        assert self.stack.sql(ORDERS, "orders") == self.orders

    def restores(self) -> None:
        """To a time after the upgrade. An earlier one is rejected."""
        restore = f"quicksand restore --in-place --confirm {self.stack.name} --to"
        assert re.search(r"not running, needs PostgreSQL 1\d\nrestorable", self.types("quicksand backup list"))
        assert "need PostgreSQL" in self.types(f"{restore} '{self.moment}'", status=1)
        moment = self.stack.sql("SELECT clock_timestamp()")
        self.stack.sql("CREATE TABLE mistake ()")
        self.types(f"{restore} '{moment}'")
        assert self.stack.sql("SELECT to_regclass('mistake') IS NULL") == "t"
        assert self.stack.sql(ORDERS, "orders") == self.orders

    def undoes(self, version: str) -> None:
        """The sagas that were in flight are so again, and their messages are gone from the broker."""
        (undo,) = commands("Undoing")
        assert f"--confirm {self.stack.name}" in self.types(undo, status=1)
        self.types(f"{undo} --confirm {self.stack.name}")
        assert self.version() == version
        assert self.stack.sql(ORDERS, "orders") == self.orders
        assert until(lambda: self.stack.sql(f"{PENDING} AND customer <> 'parked'", "orders") == "0", WAIT_SECONDS, 1)
