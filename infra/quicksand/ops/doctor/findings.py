"""`Finding`, one line of the doctor's report, and its constructors."""

from dataclasses import dataclass, field
from enum import StrEnum


class Severity(StrEnum):
    """The severities, worst first."""

    BROKEN = "broken"  # a symptom or a cause
    WARNING = "warning"  # a consequence, or a hint


@dataclass(frozen=True)
class Finding:
    """One problem. `what` describes it, and `where` is a component, a service, `machine`, or what a symptom affects.

    `runbook` is the name of a page in docs/runbooks, or empty. `service` is set if `where` may be only an address. A
    `hint` is unspecific, or about the past: it is listed last, and is never named as a cause.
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
