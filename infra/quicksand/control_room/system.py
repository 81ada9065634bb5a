"""Describes the project's declared services, simulators and subscriptions, from which the page draws its map."""

from collections import defaultdict
from typing import Any

from quicksand.base.addresses import DASHBOARDS
from quicksand.base.project import PROJECT
from quicksand.base.services import DECLARED, ROOM
from quicksand.base.simulators import SIMULATORS
from quicksand.clients.broker import subscriptions


def describe() -> dict[str, Any]:
    """Return the description as JSON data. `lanes` has the event types, keyed by "publisher>subscriber"."""
    lanes: defaultdict[str, list[str]] = defaultdict(list)
    for publisher, types in subscriptions(DECLARED).items():
        for type_, subscribers in types.items():
            for subscriber in sorted(subscribers):
                lanes[f"{publisher}>{subscriber}"].append(type_.removesuffix(".v1"))
    return {
        "name": PROJECT.name,
        "subject": PROJECT.subject,
        "subjects": PROJECT.subjects,
        "component": ROOM,
        "dashboards": DASHBOARDS,
        "services": {
            name: {
                "external": service.external,
                "vhost": service.vhost,
                "paths": service.paths,
                "simulators": [one.name for one in SIMULATORS.values() if one.container in service.depends_on],
            }
            for name, service in DECLARED.items()
        },
        "simulators": {name: one.description for name, one in SIMULATORS.items()},
        "lanes": lanes,
    }
