"""Checks that RabbitMQ accepts messages and matches its topology definition."""

from collections.abc import Mapping

from quicksand.clients.addresses import Addresses
from quicksand.ops.doctor import drift
from quicksand.ops.doctor.findings import Finding, broken
from quicksand.ops.doctor.losses import RUNBOOK
from quicksand.stack.alarms import first_alarm
from quicksand.topology.management import Management, ManagementError

MAX_LISTED = 3  # how many differences are listed
BLOCKING = {"disk space": "disk", "memory": "memory"}  # the alarms that block publishers


def findings(management: Management, vhosts: Mapping[str, str] | None = None) -> list[Finding]:
    """Return the findings about alarms, lost data and topology drift. Raises `ManagementError`."""
    alarm = _alarm(management)
    lines = drift.differences(management, vhosts)
    if lines and not management.get("queues"):
        repair = drift.IMPORT_ADVICE if vhosts else "run quicksand up"
        return [broken("rabbitmq", f"has no queues, so it is new or has lost its data: {repair}", RUNBOOK)]
    if len(lines) > MAX_LISTED:
        lines[MAX_LISTED:] = [f"{len(lines) - MAX_LISTED} more differences from its topology definition"]
    alarms = [broken("rabbitmq", alarm, "BrokerAlarm")] if alarm else []
    return alarms + [broken("rabbitmq", line, "BrokerDrift") for line in lines]


def _alarm(management: Management) -> str:
    """Return why the broker blocks publishers, or "". Amounts are included once the node statistics show the alarm."""
    sampled = first_alarm(management.get("nodes")).removeprefix("rabbitmq ").partition(", then:")[0]
    try:
        full = [BLOCKING[resource] for resource in sorted(management.alarms() & BLOCKING.keys())]
    except ManagementError:  # a proxy may replace the body of a 503
        return sampled
    if not full:
        return ""
    now = f"takes no messages, because its {full[0]} is full"
    return sampled if sampled.startswith(now) else now


def empty_queues(addresses: Addresses) -> set[tuple[str, str]]:
    """Return (vhost, queue) for each queue known to be empty. An external broker's vhosts get their declared names."""
    if not addresses.management:
        return set()
    ours = {theirs: vhost for vhost, theirs in addresses.own.vhosts.items()} if addresses.own else {}
    try:
        with drift.connect_management(addresses) as management:
            queues = management.get("queues")
    except ManagementError:
        return set()  # another finding reports the unreachable API
    empty = [row for row in queues if row.get("state") == "running" and row.get("messages") == 0]
    return {(ours.get(row["vhost"], row["vhost"]), row["name"]) for row in empty}
