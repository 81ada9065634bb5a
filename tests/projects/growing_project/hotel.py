"""The starter project with its running stack, as its developers use it while customers book."""

import json
import re
import threading
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from datetime import UTC, datetime
from http.client import HTTPConnection
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit
from uuid import uuid4

from outside.checkout import run
from outside.project import quicksand
from quicksand.base.tokens import Signer
from quicksand.base.waiting import until
from quicksand.runtimes.native import NativeStack
from quicksand.runtimes.select import implementation
from quicksand.topology.management import Management

CUSTOMERS = 2
PAUSE_SECONDS = 0.3
TIMEOUT_SECONDS = 120


class Hotel:
    """Paths are below `services/`."""

    def __init__(self, root: Path) -> None:
        self.root, self.services, self.stack = root, root / "services", NativeStack(root.name)

    def run(self, *words: str, status: int = 0) -> str:
        return quicksand(self.root, *words, status=status)

    def git(self, *words: str) -> str:
        return run(self.root, "git", "-c", "user.name=test", "-c", "user.email=test@quicksand.example", *words)

    def edit(self, path: str, old: str, new: str) -> None:
        """Replace the first occurrence."""
        text = (self.services / path).read_text()
        assert old in text, f"{path} lacks {old!r}"
        (self.services / path).write_text(text.replace(old, new, 1))

    def add(self, path: str, after: str, lines: str) -> None:
        self.edit(path, f"{after}\n", f"{after}\n{lines}\n")

    def commit(self) -> None:
        self.git("add", "--all")
        self.git("commit", "--allow-empty", "--message", "next")

    def discard(self) -> None:
        self.git("checkout", ".")
        self.git("clean", "--force", "services")

    def deploy(self) -> None:
        self.run("generate")
        self.commit()
        self.run("up")

    def stopped(self, *words: str) -> str:
        """The output of a command that must fail, and leave the old instances running."""
        before = self._instances()
        said = self.run(*words, status=1)
        assert self._instances() == before
        assert "Traceback" not in said, said
        return said

    def _instances(self) -> list[tuple[str, str]]:
        found = re.findall(r"^(booking|slot) +ready +(\d+)", self.run("status"), re.MULTILINE)
        assert len(found) == 2
        return found

    def bindings(self) -> set[tuple[str, str]]:
        broker = Management(self.stack.url("rabbitmq"), "topology", self.stack.secret("topology"))
        return {(row["destination"], row["routing_key"]) for row in broker.get("bindings")}

    def count(self, database: str, rows: str) -> int:
        return int(self.stack.sql(f"SELECT count(*) FROM {rows}", database))  # noqa: S608  the test's own text

    def wait_for(self, database: str, rows: str, more: int = 3) -> None:
        """Wait until there are so many more of these rows."""
        wanted = self.count(database, rows) + more
        assert until(lambda: self.count(database, rows) >= wanted, TIMEOUT_SECONDS, poll_seconds=0.5), rows

    @contextmanager
    def under_load(self, *, reads_slots: bool = True) -> Iterator[None]:
        """Inside, customers book. No request and no booking may fail, and `verify` must pass afterwards."""
        over = threading.Event()
        with ThreadPoolExecutor(CUSTOMERS) as pool:
            customers = [pool.submit(self._book, over, reads_slots=reads_slots) for _ in range(CUSTOMERS)]
            try:
                self.wait_for("slots", "holds")
                yield
                self.wait_for("slots", "holds")
            finally:
                over.set()
                statuses = sum((each.result() for each in customers), Counter[int]())  # raises a customer's error
                print(f"responses by status: {dict(statuses)}")
        assert statuses.keys() == {200, 202}, statuses
        self.run("verify", "--wait", str(TIMEOUT_SECONDS))
        assert self.count("bookings", "bookings WHERE status NOT IN ('confirmed', 'cancelled')") == 0
        assert self.count("bookings", "parked") == self.count("slots", "parked") == 0

    def request(self, user: str, method: str, path: str, body: object = None) -> tuple[int, Any]:
        """The status, and the JSON of a successful response."""
        token = Signer(self.stack.signing_key).header(user)
        headers = {**token, "Idempotency-Key": uuid4().hex, "Content-Type": "application/json"}
        with closing(HTTPConnection(urlsplit(self.stack.url("edge")).netloc, timeout=TIMEOUT_SECONDS)) as connection:
            connection.request(method, path, json.dumps(body) if body else None, headers)
            response = connection.getresponse()
            if response.status < 300:
                return response.status, json.loads(response.read())
            print(f"{datetime.now(UTC):%T} {method} {path}: {response.status} {response.read().decode()}")
            return response.status, None

    def _book(self, over: threading.Event, *, reads_slots: bool) -> Counter[int]:
        """Book free slots, and cancel every third booking. No request is retried."""
        statuses = Counter[int]()

        def request(*arguments: Any) -> Any:
            status, document = self.request(*arguments)
            statuses[status] += 1
            return document

        while not over.wait(PAUSE_SECONDS):
            name = uuid4().hex
            if reads_slots:
                request(name, "GET", f"/slots/{name}")
            booking = request(name, "POST", "/bookings", {"slot": name, "hours": "0.25"})
            if booking and statuses[202] % 3 == 0:
                request(name, "POST", f"/bookings/{booking['id']}/cancel")
        return statuses


class Project(Hotel):
    """The same on a chosen runtime."""

    def __init__(self, root, runtime):
        super().__init__(root)
        self.stack = implementation(runtime)(root.name)
        self.variables = {"RUNTIME": runtime, "STACK": root.name, "PYTHONDONTWRITEBYTECODE": ""}

    def run(self, *words, status=0):
        return run(self.root, ".venv/bin/quicksand", *words, status=status, variables=self.variables)

    def edit_handler(self, service="booking"):
        with (self.services / service / service / "handlers.py").open("a") as file:
            file.write(f"EDIT = {uuid4().hex!r}\n")
