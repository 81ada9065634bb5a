"""Whether the broker takes messages, and is as it was declared."""

from collections.abc import Mapping

from quicksand.doctor import drift
from quicksand.doctor.findings import Finding, broken
from quicksand.stack.alarms import alarm_of
from quicksand.topology.management import Management

NAMED = 3  # differences


def troubles(management: Management, vhosts: Mapping[str, str] | None = None) -> list[Finding]:
    """Raises `ManagementError`."""
    alarm = alarm_of(management.get("nodes")).removeprefix("rabbitmq ").partition(", then:")[0]
    lines = drift.differences(management, vhosts)
    if len(lines) > NAMED:
        lines[NAMED:] = [f"{len(lines) - NAMED} more differences from its declaration"]
    alarms = [broken("rabbitmq", alarm, "BrokerAlarm")] if alarm else []
    return alarms + [broken("rabbitmq", line, "BrokerDrift") for line in lines]
