"""`Finding`, one line of the doctor's report, and its constructors."""

from dataclasses import dataclass, field
from enum import StrEnum


class Severity(StrEnum):
    """The severities, worst first."""

    BROKEN = "broken"  # a symptom or a cause
    WARNING = "warning"  # a consequence, or a hint


@dataclass(frozen=True)
class Finding:
    """One problem. `where` is a component, a service, `machine`, or what a symptom affects.

    `what` describes the problem. `runbook` is the name of a page in docs/runbooks, or empty. `service` names the
    service when `where` is an instance, which may be just an address. `hint` marks a finding that is vague or about the
    past. Hints are listed last, and are never named as a cause.
    """

    severity: Severity
    where: str
    what: str
    runbook: str = ""
    service: str = field(default="", compare=False)
    hint: bool = field(default=False, compare=False)


def broken(where: str, what: str, runbook: str) -> Finding:
    return Finding(Severity.BROKEN, where, what, runbook)


def hint(where: str, what: str, runbook: str = "") -> Finding:
    return Finding(Severity.WARNING, where, what, runbook, hint=True)


def warning(where: str, what: str, runbook: str = "") -> Finding:
    return Finding(Severity.WARNING, where, what, runbook)
