"""Injects faults into one Compose project's containers, through https://docs.docker.com/reference/api/engine/"""

import asyncio
import json
from collections import Counter
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack
from typing import Any, Literal

import aiohttp

from quicksand.base.errors import StackError
from quicksand.base.failures import Failures
from quicksand.base.ports import instance
from quicksand.base.services import ROOM
from quicksand.runtimes.docker.containers import JOBS, LABEL

Verb = Literal["kill", "stop", "start", "pause", "unpause"]
Row = dict[str, Any]
UNDONE_BY: dict[Verb, Verb] = {"kill": "start", "stop": "start", "pause": "unpause"}
# Never inject faults into the agent itself (`hands`), the control room or one-off jobs: they could not be undone.
EXEMPT = {"hands", ROOM, *JOBS}


class Engine:
    """A Docker API client. Methods raise `StackError` for another project's container, or if the engine fails.

    A fault that the caller does not undo within `deadline_seconds` is undone automatically.
    """

    deadline_seconds = 600.0  # longer than the 300 s for which a drill waits for its alerts

    def __init__(self, http: aiohttp.ClientSession, project: str) -> None:
        self._http = http
        self._project = project
        self._cuts: dict[str, AsyncExitStack] = {}
        # Keyed by container and by the verb that undoes.
        self._deadlines: dict[tuple[str, str], asyncio.Task[None]] = {}

    async def states(self) -> dict[str, str]:
        """Return each container's state: `ready`, `frozen`, or the engine's own state."""
        return {name: _state(row) for name, row in (await self._containers()).items()}

    async def apply(self, name: str, verb: Verb) -> None:
        await self._request("POST", f"/containers/{await self._id(name)}/{verb}")
        if undo := UNDONE_BY.get(verb):
            self._set_deadline(name, undo, lambda: self.apply(name, undo))
        else:
            self._clear_deadline(name, verb)

    async def cut(self, name: str, server: str) -> None:
        """Disconnect a container from the networks that it shares with the container `server`, until `join`."""
        own = await self._id(name)
        networks, others = await self._networks(own), await self._networks(await self._id(server))
        undoing = self._cuts.setdefault(name, AsyncExitStack())
        self._set_deadline(name, "join", lambda: self.join(name))
        for network in networks.keys() & others.keys():
            again = {"Container": own, "EndpointConfig": {"Aliases": networks[network]["Aliases"]}}
            await self._request("POST", f"/networks/{network}/disconnect", {"Container": own})
            undoing.push_async_callback(self._request, "POST", f"/networks/{network}/connect", again)

    async def join(self, name: str) -> None:
        """Reconnect a container to the networks that `cut` removed it from, if any."""
        self._clear_deadline(name, "join")
        if undoing := self._cuts.pop(name, None):
            await undoing.aclose()

    async def join_all(self) -> None:
        for name in list(self._cuts):
            await self.join(name)

    def _set_deadline(self, name: str, verb: str, undo: Callable[[], Awaitable[None]]) -> None:
        async def expire() -> None:
            await asyncio.sleep(self.deadline_seconds)
            del self._deadlines[name, verb]
            with Failures().attempt(f"Ending the fault of {name}"):
                await undo()

        self._clear_deadline(name, verb)
        self._deadlines[name, verb] = asyncio.create_task(expire())

    def _clear_deadline(self, name: str, verb: str) -> None:
        if task := self._deadlines.pop((name, verb), None):
            task.cancel()

    async def _containers(self) -> dict[str, Row]:
        labels = [f"{LABEL}.project={self._project}", f"{LABEL}.oneoff=False"]
        rows = await self._request("GET", "/containers/json", all="true", filters=json.dumps({"label": labels}))
        found: dict[str, Row] = {}
        # Number the instances here, because Compose's numbers grow with each replacement.
        counted: Counter[str] = Counter()
        for row in sorted(rows, key=lambda row: int(row["Labels"][f"{LABEL}.container-number"])):
            if (service := row["Labels"][f"{LABEL}.service"]) not in EXEMPT:
                counted[service] += 1
                found[instance(service, counted[service])] = row
        return found

    async def _id(self, name: str) -> str:
        if row := (await self._containers()).get(name):
            return str(row["Id"])
        raise StackError(f"'{self._project}' has no container '{name}' that may be broken")

    async def _networks(self, container: str) -> dict[str, Row]:
        details = await self._request("GET", f"/containers/{container}/json")
        found: dict[str, Row] = details["NetworkSettings"]["Networks"]
        return found

    async def _request(self, method: str, path: str, body: object = None, **query: str) -> Any:
        try:
            async with self._http.request(method, f"http://engine{path}", params=query, json=body) as response:
                document = await response.json(content_type=None)
        except (aiohttp.ClientError, TimeoutError, ValueError) as error:
            raise StackError(
                f"the container engine does not respond ({error}): HANDS_SOCKET names its socket, HANDS_GROUP its group"
            ) from None
        if response.status >= 400:
            raise StackError(f"the container engine refused: {document['message']}")
        return document


def _state(row: Row) -> str:
    """Derive a container's state. `Status` reads "Up 2 minutes (healthy)", or "Up 2 minutes" without a health check."""
    if row["State"] == "running" and ("(healthy)" in row["Status"] or "(" not in row["Status"]):
        return "ready"
    return "frozen" if row["State"] == "paused" else str(row["State"])
