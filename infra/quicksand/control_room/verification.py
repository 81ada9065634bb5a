"""Runs `verify` for the control room, and condenses its report for the page."""

import math
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from quicksand.base.errors import StackError
from quicksand.base.failures import Failures
from quicksand.base.project import PROJECT
from quicksand.control_room.children import run_for_json

WAIT_SECONDS = "90"
MAX_NAMES = 5
ACTIVITY = "Verifying"
SUBJECTS = PROJECT.subjects.capitalize()
QUIESCENCE = 0  # the number of the invariant "no work is in flight", which all other checks require


@dataclass
class VerifyResult:
    """The result of `verify`, as the page shows it."""

    at: float = 0.0  # UNIX time; 0 before the first check
    seconds: float = 0.0
    broken: dict[int, list[str]] = field(default_factory=dict)  # the number of each violated invariant -> findings
    unasked: list[int] = field(default_factory=list)  # invariants that had no data to check
    refusal: str = ""  # why `verify` could not run
    names: dict[int, str] = field(default_factory=dict)  # number -> name, for all invariants
    partial: dict[int, list[str]] = field(default_factory=dict)  # number -> the parts that were not checked
    warnings: dict[int, str] = field(default_factory=dict)  # number -> the line of `verify`, if that is a warning
    notes: list[str] = field(default_factory=list)  # an outage during the check, and what else it could not see


async def check(history: Path, failures: Failures) -> VerifyResult:
    """Run `verify` on the databases and the client history of the page's traffic."""
    try:
        report = await run_for_json("quicksand.verify", "--json", "--wait", WAIT_SECONDS, "--told", str(history))
    except StackError as error:
        failures.report(ACTIVITY, error, grace_seconds=math.inf)  # only log; the page shows `refusal`
        return VerifyResult(time.time(), refusal=str(error))
    failures.clear(ACTIVITY)
    found: list[dict[str, Any]] = report["invariants"]
    broken = {each["number"]: [_describe(finding) for finding in each["findings"]] for each in found if not each["ok"]}
    if QUIESCENCE in broken:
        return VerifyResult(
            time.time(), refusal=f"{SUBJECTS} are still in flight, so nothing was verified: {broken[QUIESCENCE][0]}"
        )
    unasked = [each["number"] for each in found if not each["checked"]]
    names = {each["number"]: each["name"] for each in found}
    partial = {each["number"]: each["unchecked"] for each in found if each["unchecked"]}
    warnings = {each["number"]: each["warning"] for each in found if "warning" in each}
    notes = [note for note in (report["closed"], *report.get("unseen", ())) if note]
    return VerifyResult(
        time.time(), report["seconds"], broken, unasked, names=names, partial=partial, warnings=warnings, notes=notes
    )


def _describe(finding: dict[str, Any]) -> str:
    names = finding["names"]
    more = f" and {len(names) - MAX_NAMES:,} more" if len(names) > MAX_NAMES else ""
    return f"{finding['words']}: {', '.join(names[:MAX_NAMES])}{more}"
