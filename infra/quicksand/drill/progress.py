"""A drill's steps as they happen, for the terminal and for the control room."""

import json
import time
from collections.abc import Callable
from dataclasses import asdict, dataclass, field
from typing import Literal

Kind = Literal[
    "load on", "waiting", "fault in", "symptom", "alerts", "doctor", "fault out", "recovered", "alerts ended"
]
INJECTING, ENDED = "injecting the fault", "the fault has ended"


@dataclass(frozen=True)
class Step:
    """`words` is the message. `seconds` is how long the step was waited for; `None` after a timeout."""

    drill: str
    what: Kind
    words: str
    seconds: float | None = None
    at: float = field(default_factory=time.time)  # UNIX time


Reporter = Callable[[Step], None]


def print_json(step: Step) -> None:
    print(json.dumps(asdict(step)), flush=True)


def terminal_reporter() -> Reporter:
    """Prints each step with the seconds since the first one."""
    began = 0.0

    def report(step: Step) -> None:
        nonlocal began
        began = began or step.at
        print(f"{step.at - began:6.1f} s  {step.drill and f'{step.drill}: '}{step.words}", flush=True)

    return report
