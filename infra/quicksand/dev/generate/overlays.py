"""A project's Compose files that switch its engines from their simulators to real systems.

Quicksand's own repository has these files beside each engine, where they name the service that uses it there.
"""

import re

from quicksand.base import engines
from quicksand.base.services import ROOM

PATTERNS = ["infra/compose/*.compose.yml"]


def files() -> dict[str, str]:
    found = {}
    for path, (service, source) in engines.overlays().items():
        names = {source.parent.name: service, "room": ROOM}
        parts = re.split(rf"(?m)(?<=^  )({'|'.join(names)})(?=:)", source.read_text(encoding="utf-8"))
        found[path] = "".join(names.get(part, part) for part in parts)
    return found
