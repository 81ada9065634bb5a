"""The topology job: applies definitions.json to the broker, and reports the remaining differences.

The job adds and overwrites, but deletes only a marker (`losses`): an undeclared queue may hold messages, so only an
operator may delete it.
"""

import os
from collections.abc import Container, Sequence

from chassis.runtime import crash_points
from quicksand.topology import leftovers, losses, members
from quicksand.topology.drift import contains, differences
from quicksand.topology.environment import reject_unknown_settings, secret
from quicksand.topology.files import Definitions, Row, is_marker, users_of
from quicksand.topology.management import Management, ManagementError
from quicksand.topology.partitions import with_live_partitions

USER = "topology"
QUEUES_PER_REQUEST = 50  # each queue starts a Raft cluster, so importing hundreds at once would time out


def run(
    definitions: Definitions,
    *,
    change: bool,
    wait_seconds: float,
    brokers: int = 1,
    rendered: Sequence[Row] = (),
    while_serving: bool = False,
) -> int:
    """Apply the definitions if `change` is true, then compare. Prints each difference, and returns 1 if there is any.

    Leftovers of removed services only cause warnings. `rendered` lists users to create if the broker lacks them.
    `while_serving` is for the start of an upgrade, before new services have passwords: it omits their permissions.
    """
    reject_unknown_settings()
    if not (url := os.environ.get("QS_MANAGEMENT_URL")):
        raise SystemExit("QS_MANAGEMENT_URL is not set: quicksand env topology prints it")
    management = Management(url, USER, secret(USER))

    def problem(api: Management) -> str:
        if change:
            add_new_users(rendered, api)
        return ("" if while_serving else missing_users(definitions, api)) or members.missing(brokers, api)

    management.wait(problem, wait_seconds)
    lines = []
    try:
        definitions = with_live_partitions(definitions, management)
        if while_serving:
            definitions = of_users(definitions, {row["name"] for row in management.get("users")})
        if change:
            losses.announce(definitions, management)
            lines = import_definitions(definitions, management)
            losses.record(definitions, management)
        lines += differences(definitions, management)
        gone = leftovers.removed_services(definitions, management.get("definitions"))
        if brokers > 1:
            lines += members.under_replicated(definitions, brokers, management)
            members.rebalance_leaders(brokers, management)
    except ManagementError as error:
        raise SystemExit(f"cannot compare with the broker at {management.url}: {error}") from None
    for line in [*map(leftovers.warning, gone), *lines]:
        print(line)
    if not lines:
        print(f"the broker has exactly this topology: {summary(definitions)}")
    return 1 if lines else 0


def import_definitions(definitions: Definitions, management: Management) -> list[str]:
    """Import the definitions, section by section, so that a job that dies half-way has left no partial bindings.

    A rejected import is returned as one line; the differences printed after that line show the cause. The bindings of
    the marker queues come last, because after a data loss publishers take them as the sign that all subscribers are
    bound. Sections that the broker already has are skipped, because each import triggers a garbage collection in the
    broker, which delays publisher confirms.
    """
    last = [row for row in definitions["bindings"] if is_marker(row["destination"])]
    first = definitions | {"bindings": [row for row in definitions["bindings"] if row not in last]}
    try:
        live: Definitions = management.get("definitions")
        for section, rows in (*first.items(), ("bindings", last)):
            if not contains(live, section, rows):
                batch_size = QUEUES_PER_REQUEST if section == "queues" else max(1, len(rows))
                for start in range(0, len(rows), batch_size):
                    management.post("definitions", body={section: rows[start : start + batch_size]})
            crash_points.reach("topology.after_first")
    except ManagementError as error:
        return [f"could not apply everything: {error}"]
    return []


def of_users(definitions: Definitions, users: Container[str]) -> Definitions:
    """Return the definitions without the permissions of other users."""
    return {
        key: [row for row in rows if "user" not in row or row["user"] in users] for key, rows in definitions.items()
    }


def add_new_users(rendered: Sequence[Row], management: Management) -> None:
    """Add the users that the broker lacks. Existing users keep their passwords."""
    existing = {row["name"] for row in management.get("users")}
    if new := [row for row in rendered if row["name"] not in existing]:
        management.post("definitions", body={"users": new})


def missing_users(definitions: Definitions, management: Management) -> str:
    """Describe the users that the broker lacks, if any. A booting broker responds before it has loaded its users."""
    existing = {row["name"] for row in management.get("users")}
    missing = [user for user in users_of(definitions) if user not in existing]
    if not missing:
        return ""
    return (
        f"it has no user {', '.join(missing)}; let it load the output of python -m quicksand.topology users at boot"
        " (load_definitions)"
    )


def summary(definitions: Definitions) -> str:
    return ", ".join(f"{len(rows)} {section}" for section, rows in definitions.items())
