"""Symptoms, the failures that users notice, and the search for their cause. The cause may remain unknown."""

import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from typing import NamedTuple

from quicksand.ops.doctor.components import kind_of
from quicksand.ops.doctor.findings import Finding, broken

# The runbooks of the findings that can explain a symptom. Other findings, such as a stopped cache, cause no failure.
STOPS_A_SERVICE = frozenset(
    {
        "DatabaseDiskLow",
        "NoPrimary",
        "TargetDown",
        "InstanceGone",
        "SystemicFault",
        "ConnectionLimitLow",
        "PoolExhausted",
        "RowLocked",
        "BackendWithoutServer",
        "CircuitBreakerOpen",
    }
)
FAILS_REQUESTS = STOPS_A_SERVICE | {"InstanceFailing", "LoadShed"}
STOPS_EVENTS = STOPS_A_SERVICE | {
    "BrokerAlarm",
    "BrokerConnectionDown",
    "BrokerDataLost",
    "BrokerDrift",
    "RelayHung",
    "QueueWithoutConsumer",
    "PartitionWithoutHolder",
}
STOPS_SAGAS = STOPS_EVENTS | {"OutboxBlocked", "EventsFailing", "EffectsStalled", "ParkedMessages", "TimersOverdue"}
SHARED = frozenset({"postgres", "rabbitmq"})  # the servers that every service depends on
# Causes that only an alert detects. Other alerts never count as a cause, because they keep firing after the fault.
ONLY_ALERTS = frozenset({"RelayHung", "QueueWithoutConsumer", "PartitionWithoutHolder", "TimersOverdue"})
# The log messages whose exception can explain a symptom. Others, such as one about the cache, cause no failure.
REQUEST_FAILED = re.compile(r"a request failed")
WORK_FAILED = re.compile(r"(an event|an effect|an outcome|a timer|relay|effects?|timers)\b.* failed, .*|parked")


class LoggedException(NamedTuple):
    """An exception in a service's recent log: `event` is the log message, and `error` the exception's class."""

    service: str
    event: str
    error: str


@dataclass(frozen=True)
class Symptom:
    """A failure that users notice. `cause` is set if the measurement itself has revealed the cause.

    Otherwise `explained` searches the findings that have one of the `runbooks` and concern one of the `suspects` or a
    shared server. Failing that, `explained` searches the suspects' log lines that match `events`.
    """

    where: str
    what: str
    runbook: str
    cause: str = ""
    suspects: Collection[str] = ()
    runbooks: Collection[str] = ()
    events: re.Pattern[str] = WORK_FAILED

    def explained(self, findings: Iterable[Finding], log: Iterable[LoggedException] = ()) -> Finding:
        """Return the symptom as a finding with its cause and that cause's runbook. The first match wins."""
        if self.cause:
            return broken(self.where, f"{self.what}; cause: {self.cause.splitlines()[0]}", self.runbook)
        logged = next((one for one in log if one.service in self.suspects and self.events.fullmatch(one.event)), None)
        exception = logged and f"{logged.error} ('{logged.event}' in quicksand logs {logged.service})"
        if cause := next(filter(self._may_follow_from, findings), None):
            named = f": {exception}" if exception and cause.runbook == "InstanceFailing" else ""
            return broken(self.where, f"{self.what}; likely cause: {cause.where}: {cause.what}{named}", cause.runbook)
        if exception:
            return broken(self.where, f"{self.what}; likely cause: {exception}", self.runbook)
        return broken(self.where, f"{self.what}; the cause is unknown", self.runbook)

    def _may_follow_from(self, finding: Finding) -> bool:
        if finding.hint or finding.runbook not in self.runbooks:
            return False
        if finding.where == "alert":
            return finding.runbook in ONLY_ALERTS
        component = finding.service or kind_of(finding.where)
        return component in self.suspects or (component in SHARED and finding.runbook != "TargetDown")
