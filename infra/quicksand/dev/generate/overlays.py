"""A project's Compose files that switch its engines from their simulators to real systems.

Quicksand's own repository has these files beside each engine, where they name the service that uses it there.
"""

import re

from quicksand.base import engines
from quicksand.base.checkout import CHECKOUT, KIT
from quicksand.base.services import ROOM

PATTERNS = ["infra/compose/*.compose.yml"]


def files() -> dict[str, str]:
    found = {}
    for service, folder in engines.in_use().items() if KIT != CHECKOUT else ():
        source = engines.pinned()[folder.name].parent
        names = {source.name: service, "room": ROOM}
        for file in source.glob("*.compose.yml"):
            text = file.read_text(encoding="utf-8")
            parts = re.split(rf"(?m)(?<=^  )({'|'.join(names)})(?=:)", text)
            found[f"infra/compose/{file.name}"] = "".join(names.get(part, part) for part in parts)
    return found
