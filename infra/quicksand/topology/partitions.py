"""Extends the definitions with the partitions that `quicksand partitions` adds to a running stack."""

import json
from itertools import count

from quicksand.topology.files import Definitions, Row, is_marker, vhosts_of
from quicksand.topology.management import Management

FIRST = "p00"


def declared(definitions: Definitions) -> int:
    """Return the number of partitions in the definitions."""
    return len({name.partition(".")[2] for name in _names(definitions["queues"]) if not name.endswith(".dead")})


def extended(definitions: Definitions, partitions: int) -> Definitions:
    """Return the definitions with this many partitions. Each added partition is a copy of the first partition."""
    return definitions | {
        section: [
            *definitions[section],
            *(
                json.loads(json.dumps(row).replace(FIRST, f"p{number:02d}"))
                for number in range(declared(definitions), partitions)
                for row in definitions[section]
                if FIRST in json.dumps(row)
            ),
        ]
        for section in ("queues", "bindings")
    }


def with_live_partitions(definitions: Definitions, management: Management) -> Definitions:
    """Extend the definitions to the number of partitions that the broker has. Raises `ManagementError`."""
    queues = management.get("queues", columns="vhost,name", disable_stats="true")
    own = [row for row in queues if row["vhost"] in vhosts_of(definitions)]
    existing = {name.partition(".")[2] for name in _names(own)}
    return extended(definitions, next(n for n in count(declared(definitions)) if f"p{n:02d}" not in existing))


def _names(queues: list[Row]) -> list[str]:
    return [row["name"] for row in queues if not is_marker(row["name"])]
