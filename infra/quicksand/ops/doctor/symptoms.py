"""What customers and owners notice. A symptom is reported whether or not a finding explains it."""

import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from typing import NamedTuple

from quicksand.ops.doctor.components import kind_of
from quicksand.ops.doctor.findings import Finding, broken

# The runbooks of the findings that can explain a symptom. Others, such as a stopped cache, fail nothing.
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
SHARED = frozenset({"postgres", "rabbitmq"})  # what every service depends on
ONLY_ALERTS = frozenset({"RelayHung", "QueueWithoutConsumer", "PartitionWithoutHolder", "TimersOverdue"})
# The log's messages whose exception can explain a symptom. Others, such as one about the cache, fail nothing.
REQUEST_FAILED = re.compile(r"a request failed")
WORK_FAILED = re.compile(r"(an event|an effect|an outcome|a timer|relay|effects?|timers)\b.* failed, .*|parked")


class Logged(NamedTuple):
    """The class of an exception in a service's recent log, and the message of its lines."""

    service: str
    event: str
    error: str


@dataclass(frozen=True)
class Symptom:
    """`cause` is set if the measurement has revealed it.

    Otherwise it is looked for among the findings that have one of the `runbooks`, and are about one of the `suspects`
    or a shared server, and then among the suspects' log lines that match `events`.
    """

    where: str
    what: str
    runbook: str
    cause: str = ""
    suspects: Collection[str] = ()
    runbooks: Collection[str] = ()
    events: re.Pattern[str] = WORK_FAILED

    def explained(self, findings: Iterable[Finding], log: Iterable[Logged] = ()) -> Finding:
        """The symptom with its cause, and the cause's runbook. `findings` has causes before their consequences."""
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
        if finding.where == "alert":  # the others outlast their fault, and have a finding while it lasts
            return finding.runbook in ONLY_ALERTS
        component = finding.service or kind_of(finding.where)
        return component in self.suspects or (component in SHARED and finding.runbook != "TargetDown")
