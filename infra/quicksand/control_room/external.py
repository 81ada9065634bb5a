"""Polls RabbitMQ for the state and queue depths of services outside the stack, whose databases we cannot read."""

import math
from collections import Counter, defaultdict
from typing import Any

import aiohttp

from quicksand.base.failures import Failures
from quicksand.base.services import DECLARED, EXTERNAL
from quicksand.control_room.lanes import by_partition
from quicksand.control_room.outside import FAILURES, MONITOR
from quicksand.control_room.places import Places
from quicksand.control_room.snapshot import Outside


class ExternalPoller:
    def __init__(self, http: aiohttp.ClientSession, places: Places, failures: Failures) -> None:
        self._failures = failures
        self._http = http
        self._url = f"{places.broker}/api/queues?columns=vhost,name,messages,consumers"
        self._auth_headers = {"Authorization": aiohttp.encode_basic_auth(MONITOR, places.password(MONITOR))}
        self._publishers = {service.vhost: name for name, service in DECLARED.items()}

    async def look(self) -> tuple[dict[str, Outside], dict[str, list[int]]]:
        """Return each external service's state, and the queue depths per partition, keyed by "publisher>subscriber".

        A service counts as ready while it has a consumer. Its state is unknown if it has no queues, or if the broker is
        down. The depths count messages, and a message may hold several events.
        """
        consumers: Counter[str] = Counter()
        depths: defaultdict[str, list[tuple[int, int]]] = defaultdict(list)
        for row in await self._rows():
            subscriber, _, partition = row["name"].rpartition(".p")
            publisher = self._publishers.get(row["vhost"])
            if partition.isdigit() and (publisher in EXTERNAL or subscriber in EXTERNAL):
                consumers[subscriber] += row.get("consumers", 0)
                depths[f"{publisher}>{subscriber}"].append((int(partition), row.get("messages", 0)))
        states = {name: Outside("ready" if number else "gone") for name, number in consumers.items()}
        lanes = {lane: by_partition(numbers) for lane, numbers in depths.items()}
        return {name: states.get(name, Outside()) for name in EXTERNAL}, lanes

    async def _rows(self) -> list[dict[str, Any]]:
        rows: list[dict[str, Any]] = []
        if EXTERNAL:
            # A failure is only logged, because the page already shows the broker's state.
            with self._failures.attempt("Reading the queues", *FAILURES, grace_seconds=math.inf):
                async with self._http.get(self._url, headers=self._auth_headers, raise_for_status=True) as response:
                    rows = await response.json()
        return rows
