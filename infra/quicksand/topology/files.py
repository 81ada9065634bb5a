"""Reads, queries and writes RabbitMQ's definitions.json. The file has one object per line, for readable diffs."""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

KIT = Path(__file__).resolve().parents[3]  # Quicksand's root directory; in a user's project, that is `.quicksand`
# The project's root. This repeats `quicksand.base.checkout`, because the topology job's container lacks that module.
CHECKOUT = KIT.parent if KIT.name == ".quicksand" else KIT
DEFINITIONS = CHECKOUT / "infra" / "rabbitmq" / "definitions.json"

Row = dict[str, Any]
Definitions = dict[str, list[Row]]


def read_definitions() -> Definitions:
    definitions: Definitions = json.loads(DEFINITIONS.read_text())
    return definitions


def is_marker(queue: str) -> bool:
    """Whether this queue holds a publisher's marker: a message that is never consumed, and so reveals a data loss."""
    return queue.endswith(".marker")


def vhosts_of(definitions: Definitions) -> list[str]:
    """Return the names of the vhosts in the definitions."""
    return [row["name"] for row in definitions["vhosts"]]


def users_of(definitions: Definitions) -> list[str]:
    """Return every user with a permission, plus `monitor` and `topology`, which exist even without any vhost."""
    return sorted({"monitor", "topology", *(row["user"] for row in definitions["permissions"])})


def renamed(definitions: Definitions, theirs: Mapping[str, str]) -> Definitions:
    """Return the definitions with each vhost renamed as `theirs` maps it."""
    fields = {section: "name" if section == "vhosts" else "vhost" for section in definitions}
    return {
        section: [row | {field: theirs[row[field]]} for row in definitions[section]]
        for section, field in fields.items()
    }


def dump_definitions(definitions: Definitions) -> str:
    """Serialize in RabbitMQ's definitions format, with one object per line."""
    sections = []
    for name, rows in definitions.items():
        lines = ",\n".join(f"    {json.dumps(row)}" for row in rows)
        sections.append(f"  {json.dumps(name)}: [\n{lines}\n  ]")
    return "{\n" + ",\n".join(sections) + "\n}\n"
