"""Lists, runs and repairs the page's drills, through the subprocess `quicksand.drill.controlled`."""

import asyncio
import json
import time
from collections.abc import Collection
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from quicksand.base.errors import StackError
from quicksand.base.failures import Failures
from quicksand.control_room.children import Process, failure, run_for_json, run_module
from quicksand.control_room.snapshot import Alert
from quicksand.control_room.verification import VerifyResult

RETRY_SECONDS = 5.0
INTERRUPTED_SECONDS = 60.0  # how long the page reports the repair of an interrupted drill
REPAIRING = "Repairing the fault of an interrupted drill"
SLO_MARK = "Burning"  # part of the names of SLO alerts, which may also fire merely because the host is busy
Step = dict[str, Any]  # a `Step` of quicksand.drill.progress
Offer = dict[str, Any]  # an `Offer` of quicksand.drill.offers
Point = tuple[float, int, float | None]  # a UNIX time, the number of waiting sagas, and the symptom's value


@dataclass
class Run:
    """The progress of one drill. The drill is `over` once its fault is undone and the services have recovered."""

    name: str
    began: float = field(default_factory=time.time)
    facts: list[Step] = field(default_factory=list)  # the steps that the subprocess has reported
    curve: list[Point] = field(default_factory=list)
    alerts: dict[str, float] = field(default_factory=dict)  # alert name -> UNIX time at which it was first seen firing
    alerts_ended: float | None = None
    repairing: bool = False  # a viewer has asked for the repair
    over: bool = False
    verdict: VerifyResult | None = None
    refusal: str = ""  # why the drill could not run

    def happened(self, what: str) -> Step | None:
        return next((step for step in self.facts if step["what"] == what), None)

    @property
    def at_work(self) -> bool:
        """Whether the fault is active: injected, and its repair has not begun."""
        return self.happened("fault in") is not None and not (self.happened("repairing") or self.happened("fault out"))

    def record_alerts(self, firing: Collection[Alert], expected: Collection[str]) -> None:
        """Record the alerts that the fault has caused, and when they resolve. SLO alerts count only if expected."""
        if (fault := self.happened("fault in")) is None or self.alerts_ended:
            return
        new = {alert.name for alert in firing if alert.since >= fault["at"]}
        caused = {name for name in new if name in expected or SLO_MARK not in name}
        if self.verdict is None:
            self.alerts |= dict.fromkeys(sorted(caused - self.alerts.keys()), time.time())
        if not self.alerts and (reported := self.happened("alerts")) and reported["seconds"] is not None:
            # Our polls saw no alert, so take the drill's report. The drill also notices alerts that resolved between
            # two polls, or that were already firing because of an earlier fault.
            self.alerts = {name: reported["at"] for name in expected if name in reported["words"]}
        if self.over and self.alerts and not any(alert.name in self.alerts for alert in firing):
            self.alerts_ended = time.time()


@dataclass
class Interrupted:
    """A drill whose process was killed while its fault was active."""

    name: str
    repaired: float | None = None  # UNIX time


class Drills:
    """The page's drills. `offered` has them by name, once they have been listed for this stack.

    `journal` is the file in which a running drill records its fault, so that the fault can be repaired after a kill.
    """

    def __init__(self, failures: Failures, journal: Path | None) -> None:
        self._failures = failures
        self._journal = journal
        self._interrupted: Interrupted | None = None
        self.offered: dict[str, Offer] = {}
        self._provisional = False  # listed during the stack's start, when some instances may have been missing
        self._listing_lock = asyncio.Lock()
        self._process: Process | None = None

    @property
    def interrupted(self) -> Interrupted | None:
        """The interrupted drill, during its repair and for a minute afterwards."""
        found = self._interrupted
        return None if found and found.repaired and time.time() > found.repaired + INTERRUPTED_SECONDS else found

    async def recover(self) -> None:
        """Repair the fault that a killed drill has left, if there is one.

        If the repair fails, the page shows the error.
        """
        if self._journal is None or not self._journal.exists():
            return
        self._interrupted = None
        with self._failures.attempt(REPAIRING):
            with suppress(OSError, ValueError, LookupError, TypeError):  # the repair below reports a damaged journal
                self._interrupted = Interrupted(json.loads(self._journal.read_text())["name"])
            async with run_module("quicksand.drill.controlled", "--repair") as process:
                _, errors = await process.communicate()
            self._journal.unlink(missing_ok=True)  # do not retry a failed repair; leave it to an operator
            if process.returncode:
                self._interrupted = None
                raise failure(errors, process.returncode)
            if self._interrupted:
                self._interrupted.repaired = time.time()

    async def prefetch(self) -> None:
        """List the drills provisionally, before a page is open.

        Errors are ignored: `list_once` lists the drills again.
        """
        async with self._listing_lock:
            if not self.offered:
                with suppress(StackError):
                    await self._list(provisional=True)

    @property
    def listed(self) -> bool:
        return bool(self.offered) and not self._provisional

    async def list_once(self) -> None:
        """List the drills once, which takes some seconds. A failure is shown on the page, and retried."""
        async with self._listing_lock:
            while not self.listed:
                with self._failures.attempt("Listing the drills"):
                    await self._list(provisional=False)
                if not self.listed:
                    await asyncio.sleep(RETRY_SECONDS)

    async def _list(self, *, provisional: bool) -> None:
        self.offered |= {each["name"]: each for each in await run_for_json("quicksand.drill.controlled")}
        self._provisional = provisional

    async def play(self, run: Run, history: Path) -> None:
        """Run a drill until its alerts resolve. A cancellation undoes the fault first. Raises `StackError`."""
        self._interrupted = None
        self._failures.clear(REPAIRING)
        async with run_module("quicksand.drill.controlled", run.name, str(history)) as process:
            assert process.stdout is not None
            assert process.stderr is not None
            self._process = process
            async for line in process.stdout:
                if line.startswith(b"{"):  # the other lines are meant for a terminal
                    run.facts.append(json.loads(line))
                    run.over = run.happened("recovered") is not None
            errors = await process.stderr.read()
            if await process.wait():
                raise failure(errors, process.returncode)

    async def repair(self) -> None:
        """Undo the fault now, without waiting for its symptom or alerts. Raises `StackError` if no drill is running."""
        if self._process is None or self._process.stdin is None or self._process.returncode is not None:
            raise StackError("the control room has no active fault")
        with suppress(ConnectionError):  # the drill has just ended
            self._process.stdin.write(b"repair\n")
            await self._process.stdin.drain()
