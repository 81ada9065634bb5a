"""The progress of several pytest processes. Each appends JSON lines to one file."""

import json
import sys
import time
from collections import Counter
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    import pytest

VARIABLE = "TEST_PROGRESS"  # the file's path
LOG_INTERVAL_SECONDS = 30  # where the output is no terminal
CLEAR_LINE = "\r\033[K"


def failure(report: pytest.TestReport | pytest.CollectReport) -> str:
    """The test's name and its traceback. The captured output is left to pytest's summary."""
    return f"FAILED {report.nodeid}\n{report.longreprtext}"


class Writer:
    """A pytest plugin. Each test has one outcome, whether its setup, its call or its teardown fails."""

    def __init__(self, file: Path) -> None:
        self._file = file
        self._outcome = "passed"

    def pytest_collection_finish(self, session: pytest.Session) -> None:
        # By arguments and file, so that processes which share their tests count them once.
        arguments = session.config.invocation_params.args
        self._append("selected", Counter(f"{arguments} {item.path}" for item in session.items))

    def pytest_collectreport(self, report: pytest.CollectReport) -> None:
        if report.failed:
            self._append("failure", failure(report))

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.failed:
            self._append("failure", failure(report))
        if not report.passed and self._outcome != "failed":
            self._outcome = report.outcome
        if report.when == "teardown":
            self._append("outcome", self._outcome)
            self._outcome = "passed"

    def _append(self, kind: str, value: object) -> None:
        with self._file.open("ab", buffering=0) as file:  # one write, so that lines do not interleave
            file.write(f"{json.dumps([kind, value])}\n".encode())


class Display:
    """Prints each failure at once, and the counts so far."""

    def __init__(self, name: str, file: Path) -> None:
        file.touch()
        self._name, self._file = name, file
        self._offset = 0
        self._selected: dict[str, int] = {}
        self._outcomes = Counter(passed=0)
        self._started = self._logged = time.monotonic()

    def update(self) -> None:
        with self._file.open("rb") as file:
            file.seek(self._offset)
            lines = file.read().split(b"\n")[:-1]  # the last one is empty, or still being written
        for line in lines:
            self._offset += len(line) + 1
            match json.loads(line):
                case "selected", counts:
                    self._selected |= counts
                case "outcome", outcome:
                    self._outcomes[outcome] += 1
                case "failure", text:
                    self.print(text.encode(errors="backslashreplace").decode())
        if sys.stdout.isatty():
            self.print(self.total(), end="")
        elif time.monotonic() - self._logged >= LOG_INTERVAL_SECONDS:
            self._logged = time.monotonic()
            self.print(self.total())

    def total(self) -> str:
        counts = ", ".join(f"{count} {outcome}" for outcome, count in self._outcomes.items())
        selected = sum(self._selected.values())
        return f"{self._name}: {counts} of {selected} tests in {time.monotonic() - self._started:.0f} s"

    def print(self, text: str, end: str = "\n") -> None:
        print(CLEAR_LINE + text if sys.stdout.isatty() else text, end=end, flush=True)
