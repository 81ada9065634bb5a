"""The progress of several pytest processes. Each appends lines of the form `OUTCOME test` to one file."""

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


class Writer:
    """A pytest plugin. Each test has one outcome, whether its setup, its call or its teardown fails."""

    def __init__(self, file: Path) -> None:
        self._file = file
        self._outcome = "passed"

    def pytest_collection_finish(self, session: "pytest.Session") -> None:
        self._append(f"selected {len(session.items)}")

    def pytest_runtest_logreport(self, report: "pytest.TestReport") -> None:
        if not report.passed and self._outcome != "failed":
            self._outcome = report.outcome
        if report.when == "teardown":
            self._append(f"{self._outcome} {report.nodeid}")
            self._outcome = "passed"

    def _append(self, line: str) -> None:
        with self._file.open("a", encoding="utf-8") as file:
            file.write(f"{line}\n")


class Display:
    """Prints each failure at once, and the counts so far."""

    def __init__(self, name: str, file: Path) -> None:
        file.touch()
        self._name, self._file = name, file
        self._offset = self._selected = 0
        self._outcomes = Counter(passed=0)
        self._started = self._logged = time.monotonic()

    def update(self) -> None:
        with self._file.open("rb") as file:
            file.seek(self._offset)
            lines = [line for line in file if line.endswith(b"\n")]
        for line in lines:
            self._offset += len(line)
            outcome, _, rest = line.decode().rstrip().partition(" ")
            if outcome == "selected":
                self._selected += int(rest)
            else:
                self._outcomes[outcome] += 1
            if outcome == "failed":
                self.print(f"FAILED {rest}")
        if sys.stdout.isatty():
            self.print(self.total(), end="")
        elif time.monotonic() - self._logged >= LOG_INTERVAL_SECONDS:
            self._logged = time.monotonic()
            self.print(self.total())

    def total(self) -> str:
        counts = ", ".join(f"{count} {outcome}" for outcome, count in self._outcomes.items())
        return f"{self._name}: {counts} of {self._selected} tests in {time.monotonic() - self._started:.0f} s"

    def print(self, text: str, end: str = "\n") -> None:
        print(CLEAR_LINE + text if sys.stdout.isatty() else text, end=end, flush=True)
