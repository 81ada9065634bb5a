"""What customers and owners notice. A symptom is reported whether or not a finding explains it."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass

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


@dataclass(frozen=True)
class Symptom:
    """`cause` is set if the measurement has revealed it.

    Otherwise it is looked for among the findings that have one of the `runbooks`, and are about one of the `suspects`
    or a shared server.
    """

    where: str
    what: str
    runbook: str
    cause: str = ""
    suspects: Collection[str] = ()
    runbooks: Collection[str] = ()

    def explained(self, findings: Iterable[Finding]) -> Finding:
        """The symptom with its cause, and the cause's runbook. `findings` has causes before their consequences."""
        if self.cause:
            return broken(self.where, f"{self.what}; cause: {self.cause.splitlines()[0]}", self.runbook)
        if cause := next(filter(self._may_follow_from, findings), None):
            return broken(self.where, f"{self.what}; likely cause: {cause.where}: {cause.what}", cause.runbook)
        return broken(self.where, f"{self.what}; the cause is unknown", self.runbook)

    def _may_follow_from(self, finding: Finding) -> bool:
        if finding.hint or finding.runbook not in self.runbooks:
            return False
        if finding.where == "alert":  # the others outlast their fault, and have a finding while it lasts
            return finding.runbook in ONLY_ALERTS
        component = finding.service or kind_of(finding.where)
        return component in self.suspects or (component in SHARED and finding.runbook != "TargetDown")
