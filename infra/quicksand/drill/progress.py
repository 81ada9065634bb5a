"""Reports a drill's steps as they happen: as text for the terminal, or as JSON for the control room."""

import json
import time
from collections.abc import Callable
from dataclasses import asdict, dataclass, field
from typing import Literal

Kind = Literal[
    "load on",
    "waiting",
    "fault in",
    "symptom",
    "alerts",
    "doctor",
    "repairing",
    "fault out",
    "recovered",
    "alerts ended",
]
Outcomes = dict[str, int] | None  # the number of sagas by outcome, if known
INJECTING, ENDED = "injecting the fault", "the fault has ended"


@dataclass(frozen=True)
class Step:
    """One step of a drill. `words` is the message. `seconds` is how long the step took, if measured and finite."""

    drill: str
    what: Kind
    words: str
    seconds: float | None = None
    outcomes: Outcomes = None  # only with the step `recovered`
    at: float = field(default_factory=time.time)  # UNIX time


Reporter = Callable[[Step], None]


def print_json(step: Step) -> None:
    print(json.dumps(asdict(step)), flush=True)


def terminal_reporter() -> Reporter:
    """Return a reporter that prints each step with the seconds since the first one."""
    began = 0.0

    def report(step: Step) -> None:
        nonlocal began
        began = began or step.at
        print(f"{step.at - began:6.1f} s  {step.drill and f'{step.drill}: '}{step.words}", flush=True)

    return report
