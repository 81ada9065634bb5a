"""Reads the edge's (HAProxy's) statistics: the state of each service's instances, and the request rate."""

import csv
import io
import time
from collections.abc import Collection, Iterable

import aiohttp

from quicksand.base.services import SERVICES
from quicksand.control_room.snapshot import Instance, State

PATH = "/;csv;norefresh"
NOT_INSTANCES = ("FRONTEND", "BACKEND", "any")  # rows with totals, and the fallback server on Kubernetes
RATE_SECONDS = 5.0  # the window over which the request rate is averaged
# The state of an instance that is not up, keyed by the result of HAProxy's last health check: connection refused, a
# timeout, or an error status. A frozen process times out, and so does one that is starting.
STATES: dict[str, State] = {"L4CON": "gone", "L4TOUT": "silent", "L7TOUT": "silent", "L7STS": "waiting"}

Row = dict[str, str]


class EdgePoller:
    def __init__(self, http: aiohttp.ClientSession, url: str, stand_ins: Collection[str]) -> None:
        self._http = http
        self._url = url
        self._stand_ins = stand_ins  # temporary instances of a rolling deployment; listed only while they are ready
        self._totals: list[tuple[float, int]] = []  # each poll's time, and the total of requests until then

    async def look(self) -> tuple[dict[str, list[Instance]], float]:
        """Return each service's instances, and the requests per second. Raises aiohttp's errors."""
        async with self._http.get(self._url + PATH) as response:
            rows = list(csv.DictReader(io.StringIO((await response.text()).removeprefix("# "))))
        found = {service: instances(rows, service) for service in SERVICES}
        for service, known in found.items():
            found[service] = [one for one in known if one.state == "ready" or one.name not in self._stand_ins]
        return found, self._rate(rows)

    def _rate(self, rows: Iterable[Row]) -> float:
        total = next(int(row["req_tot"]) for row in rows if (row["pxname"], row["svname"]) == ("edge", "FRONTEND"))
        now = time.monotonic()
        self._totals = [(at, count) for at, count in self._totals if now - at < RATE_SECONDS and count <= total]
        self._totals.append((now, total))
        at, count = self._totals[0]
        return (total - count) / max(now - at, 1.0)


def instances(rows: Iterable[Row], service: str) -> list[Instance]:
    """Return a service's current and recent instances. A server slot without an address (MAINT) is left out."""
    return [
        Instance(row["svname"], state(row), int(row["lastchg"] or 0))
        for row in rows
        if row["pxname"] == service and row["svname"] not in NOT_INSTANCES and not row["status"].startswith("MAINT")
    ]


def state(row: Row) -> State:
    if row["status"].startswith("UP"):
        return "ready"
    return STATES.get(row["check_status"].removeprefix("* "), "gone")
