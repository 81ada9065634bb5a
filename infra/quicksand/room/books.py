"""The books: what `verify` says, run from the page."""

import math
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from quicksand.errors import StackError
from quicksand.failures import Failures
from quicksand.room.children import document

WAIT_SECONDS = "90"
NAMES_SHOWN = 5
ACTIVITY = "Verifying"
REST = 0  # the rule without which no other can be judged


@dataclass
class Verdict:
    """`broken` says by rule what was found, and whom it concerns. `refusal`: why nobody could look."""

    at: float = 0.0  # UNIX time; 0 where nobody has looked yet
    seconds: float = 0.0
    broken: dict[int, list[str]] = field(default_factory=dict)
    unasked: list[int] = field(default_factory=list)  # rules for which there was nothing to look at
    refusal: str = ""


async def check(told: Path, failures: Failures) -> Verdict:
    """Hold everything against each other, and against what the page's visitors were told."""
    try:
        report = await document("quicksand.verify", "--json", "--wait", WAIT_SECONDS, "--told", str(told))
    except StackError as error:
        failures.report(ACTIVITY, error, grace_seconds=math.inf)  # the page shows it as the verdict
        return Verdict(time.time(), refusal=str(error))
    failures.clear(ACTIVITY)
    found: list[dict[str, Any]] = report["invariants"]
    broken = {each["number"]: [_said(finding) for finding in each["findings"]] for each in found if not each["ok"]}
    if REST in broken:
        return Verdict(
            time.time(), refusal=f"Orders are still on their way, so nothing can be judged: {broken[REST][0]}"
        )
    return Verdict(time.time(), report["seconds"], broken, [each["number"] for each in found if not each["checked"]])


def _said(finding: dict[str, Any]) -> str:
    names = finding["names"]
    more = f" and {len(names) - NAMES_SHOWN:,} more" if len(names) > NAMES_SHOWN else ""
    return f"{finding['words']}: {', '.join(names[:NAMES_SHOWN])}{more}"
