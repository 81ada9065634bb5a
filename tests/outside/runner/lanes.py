"""Runs a suite's pytest processes side by side. Each gets all the time that it needs to stop its stack."""

import asyncio
import os
import re
import shlex
import signal
import sys
import tempfile
from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from outside.runner import ROOT, progress
from repo_tools.repository.manifest import Suite

INTERRUPTED = 130
REFRESH_SECONDS = 1
CLAIMS = "TEST_CLAIMS"  # in a shared step: the name of its directory of claims, beside the progress file


class Step(NamedTuple):
    """One pytest process."""

    variables: dict[str, str]
    arguments: list[str]
    wrapper: str

    @property
    def command(self) -> list[str]:
        """A wrapper may run it in a copy of the checkout, so it gets a relative path."""
        python = [str(ROOT / self.wrapper), ".venv/bin/python"] if self.wrapper else [sys.executable]
        return [*python, "-m", "pytest", *self.arguments]


def plan(suite: Suite) -> tuple[list[list[Step]], list[Step]]:
    """The steps of each lane, and those that run alone afterwards."""
    untimed = "not timed" if suite.timed else ""
    shared = [f"{CLAIMS}=claims-{number} {step}" for number, step in enumerate(suite.shared)]
    lanes = [
        [_parse(suite, step, suite.markers, untimed) for step in (*lane, *shared)]
        for lane in suite.lanes or [suite.folders]
    ]
    return lanes, [_parse(suite, suite.timed, suite.markers, "timed")] if suite.timed else []


def steps(suite: Suite) -> list[Step]:
    """All processes of the suite. A shared one is there once for each lane."""
    lanes, alone = plan(suite)
    return [step for lane in (*lanes, alone) for step in lane]


def only(suite: Suite, arguments: str) -> Suite:
    """The suite with one process, which selects its tests by these arguments alone."""
    return suite.model_copy(update={"lanes": [[arguments]], "shared": (), "timed": "", "markers": ""})


def _parse(suite: Suite, step: str, *markers: str) -> Step:
    """A process of the suite, as tests/suites.toml writes it, which selects only tests with these markers."""
    words, variables = shlex.split(step), {}
    while words and re.match(r"[A-Z_]+=", words[0]):
        name, _, value = words.pop(0).partition("=")
        variables[name] = value
    if words[:1] == ["-m"]:
        markers, words = (words[1], *markers), words[2:]
    expression = " and ".join(f"({each})" for each in markers if each)
    return Step(variables, ["-m", expression, *shlex.split(suite.options), *words], suite.wrapper)


def run(name: str, suite: Suite, lane_variables: Mapping[str, str]) -> int:
    """Prints the progress, each process' output and one total. Returns 0, 1 if a process failed, or `INTERRUPTED`."""
    with tempfile.TemporaryDirectory(prefix="quicksand-suite-") as directory:
        (file := Path(directory, "progress")).touch()
        return asyncio.run(_Run(name, file).complete(suite, lane_variables))


class _Run:
    def __init__(self, name: str, file: Path) -> None:
        self._display = progress.Display(name, file)
        self._environment = {**os.environ, progress.VARIABLE: str(file)}
        # Tests start hundreds of processes, and each would compile the same files.
        self._environment.pop("PYTHONDONTWRITEBYTECODE", None)
        self._groups: set[int] = set()
        self._outputs: list[tuple[bool, str]] = []  # whether a process failed, and what it printed
        self._signals: set[int] = set()

    async def complete(self, suite: Suite, lane_variables: Mapping[str, str]) -> int:
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            if number != signal.SIGHUP or signal.getsignal(number) != signal.SIG_IGN:  # as under nohup
                asyncio.get_running_loop().add_signal_handler(number, self._interrupt, number)
        lanes, alone = plan(suite)
        refreshing = asyncio.create_task(self._refresh())
        await asyncio.gather(*(self._lane(steps, lane_variables) for steps in lanes))
        await self._lane(alone, {})
        refreshing.cancel()
        self._display.update()
        for _, output in sorted(self._outputs):
            self._display.print(output)
        failed = any(failed for failed, _ in self._outputs)
        result = "INTERRUPTED" if self._signals else "FAILED" if failed else "ok"
        self._display.print(f"{self._display.total()}: {result}")
        return INTERRUPTED if self._signals else int(failed)

    async def _refresh(self) -> None:
        while True:
            self._display.update()
            await asyncio.sleep(REFRESH_SECONDS)

    async def _lane(self, steps: Iterable[Step], variables: Mapping[str, str]) -> None:
        for step in steps:
            if self._signals:
                return
            with tempfile.TemporaryFile("w+", errors="replace") as log:  # no pipe: a kept stack would hold it open
                process = await asyncio.create_subprocess_exec(
                    *step.command,
                    "--quiet",
                    env={**self._environment, **variables, **step.variables},
                    stdin=asyncio.subprocess.DEVNULL,
                    stdout=log,
                    stderr=log,
                    process_group=0,
                )
                self._groups.add(process.pid)
                status = await process.wait()
                self._groups.remove(process.pid)
                log.seek(0)
                heading = f"pytest {shlex.join(step.arguments)}: exit status {status}"
                if status:
                    self._display.update()
                    self._display.print(heading)
                self._outputs.append((status != 0, f"{heading}\n{log.read()}"))

    def _interrupt(self, number: int) -> None:
        """Sends SIGINT, on which pytest tears its fixtures down.

        Every Ctrl-C is passed on, because Python drops one that arrives in a finalizer. Other signals count once: make
        repeats a SIGTERM, and a second interrupt would abort the teardown.
        """
        if number == signal.SIGINT or not self._signals:
            for group in self._groups:
                with suppress(ProcessLookupError):
                    os.killpg(group, signal.SIGINT)
        self._signals.add(number)
