"""Compares a live broker with the definitions. Each difference is reported as one line, with the remedy.

RabbitMQ exports definitions in its import format, so the two are compared row by row. Only the declared vhosts are
checked. Within those vhosts, an undeclared object is a difference too.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple

from quicksand.topology import sink
from quicksand.topology.files import Definitions, Row, users_of, vhosts_of
from quicksand.topology.leftovers import owner, removed_services
from quicksand.topology.management import Management
from quicksand.topology.users import TAGS

APPLY = "run python -m quicksand.topology apply"
DEFAULTS = {"internal": False}  # values for fields that an export may omit, as RabbitMQ 4.3 does


class Kind(NamedTuple):
    """Format strings for a section's rows: a row's display name, and the instruction to remove it."""

    name: str
    remove: str
    fixed: bool = False  # true if an existing object cannot be changed in place


KINDS = {
    "exchanges": Kind("exchange {name}", "delete it on the management page of the vhost", fixed=True),
    "queues": Kind("queue {name}", "when it is empty, rabbitmqctl delete_queue --vhost {vhost} {name}", fixed=True),
    "bindings": Kind(
        "binding {source} -> {destination_type} {destination} with key {routing_key}",
        "unbind it on the management page of {source}",
        fixed=True,
    ),
    "policies": Kind("policy {name}", "rabbitmqctl clear_policy --vhost {vhost} {name}"),
    "permissions": Kind("permission of user {user}", "rabbitmqctl clear_permissions --vhost {vhost} {user}"),
    "topic_permissions": Kind(
        "topic permission of user {user} on {exchange}",
        "rabbitmqctl clear_topic_permissions --vhost {vhost} {user} {exchange}",
    ),
    "parameters": Kind(  # this section includes operator policies
        "parameter {component} {name}", "rabbitmqctl clear_parameter --vhost {vhost} {component} {name}"
    ),
}


def differences(definitions: Definitions, management: Management) -> list[str]:
    """Return a line for each difference, ignoring leftovers of removed services. Raises `ManagementError`."""
    live: Definitions = management.get("definitions")
    lines = list(tags(users_of(definitions), live["users"]))
    removed = removed_services(definitions, live)
    for vhost in vhosts_of(definitions):
        if vhost not in vhosts_of(live):
            lines.append(f"missing vhost {vhost}: {APPLY}")
            continue
        for section, kind in KINDS.items():
            here = [row for row in live.get(section, []) if owner(row) not in removed and not sink.has(row)]
            expected, found = (named(kind, vhost, rows) for rows in (definitions.get(section, []), here))
            lines += compare(kind, vhost, expected, found)
    return lines


def contains(live: Definitions, section: str, rows: list[Row]) -> bool:
    """Whether the broker's export has all these rows of a section, with the same values."""
    key = f"{{vhost}} {KINDS[section].name}" if section in KINDS else "{name}"
    found = {key.format_map(row): row for row in live.get(section, [])}
    return not any(deviations(row, found.get(key.format_map(row), {})) for row in rows)


def named(kind: Kind, vhost: str, rows: list[Row]) -> dict[str, Row]:
    """Index a vhost's rows by display name, skipping the empty parameter that a cleared limit leaves behind."""
    here = [row for row in rows if row["vhost"] == vhost and row.get("value", True)]
    return {kind.name.format_map(row): row for row in here}


def compare(kind: Kind, vhost: str, expected: dict[str, Row], found: dict[str, Row]) -> Iterator[str]:
    """Yield a line for each difference among the objects of one kind in one vhost."""
    for name in sorted(expected.keys() - found.keys()):
        yield f"missing {name} in vhost {vhost}: {APPLY}"
    for name, row in found.items():
        remove = kind.remove.format_map(row)
        if name not in expected:
            yield f"unexpected {name} in vhost {vhost}: nothing declares it; {remove}"
        elif differs := deviations(expected[name], row):
            repair = f"it cannot be changed in place: {remove}, then {APPLY}" if kind.fixed else APPLY
            yield f"different {name} in vhost {vhost}: {differs}; {repair}"


def deviations(expected: Row, found: Row) -> str:
    """Describe the fields that differ between two rows. Empty if there are none."""
    wanted, actual = flat(expected), flat({field: found.get(field, DEFAULTS.get(field)) for field in expected})
    absent = "absent"
    return ", ".join(
        f"{name} is {actual.get(name, absent)} and should be {wanted.get(name, absent)}"
        for name in sorted(wanted.keys() | actual.keys())
        if wanted.get(name, absent) != actual.get(name, absent)
    )


def flat(row: Row) -> dict[str, Any]:
    """Flatten nested dictionaries into keys such as `definition.delivery-limit`."""
    found: dict[str, Any] = {}
    for field, value in row.items():
        found |= {f"{field}.{key}": each for key, each in value.items()} if isinstance(value, dict) else {field: value}
    return found


def tags(users: list[str], live: list[Row]) -> Iterator[str]:
    """Yield a line for each user with wrong tags. Tags matter because they grant access to the management API."""
    found = {row["name"]: row["tags"] for row in live}
    for user in users:
        wanted = TAGS.get(user, [])
        if user in found and sorted(found[user]) != wanted:
            actual_tags, expected_tags = (" ".join(tags) or "none" for tags in (found[user], wanted))
            command = f"rabbitmqctl set_user_tags {user} {' '.join(wanted)}".rstrip()
            yield f"different tags of user {user}: they are {actual_tags} and should be {expected_tags}; {command}"
