"""A client for one node's Patroni REST API: https://patroni.readthedocs.io/en/latest/rest_api.html"""

import base64
import http.client
import json
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

USER = "patroni"
TIMEOUT_SECONDS = 2.0


class FailoverError(Exception):
    """A switchover has failed or is impossible. The message is shown to the user."""


@dataclass(frozen=True)
class Node:
    """A Postgres node. `url` is the address of its Patroni, such as http://127.0.0.1:8008."""

    url: str

    def leads(self) -> bool:
        """Whether this node is the only primary: it accepts writes and holds the leader lock."""
        return self._ok("/primary")

    def follows_synchronously(self) -> bool:
        """Whether this node is a synchronous standby, and may therefore take over."""
        return self._ok("/sync")

    def is_standby(self) -> bool:
        """Whether this node runs as a standby, synchronous or not."""
        return self._ok("/replica")

    def name(self) -> str:
        """Return the node's name in Patroni. Raises `FailoverError` if Patroni does not respond."""
        try:
            _, body = self._call("GET", "/patroni")
            return str(json.loads(body)["patroni"]["name"])
        except (OSError, http.client.HTTPException, ValueError, KeyError):
            raise FailoverError(f"no Patroni responds at {self.url}: is the stack up?") from None

    def synchronous_standby(self) -> "Node | None":
        """Return the cluster's recorded synchronous standby. `None` if there is none, or this node is down."""
        try:
            members = json.loads(self._call("GET", "/cluster")[1])["members"]
            named = (urlsplit(member["api_url"]) for member in members if member["role"] == "sync_standby")
            return next((Node(f"{url.scheme}://{url.netloc}") for url in named), None)
        except (OSError, http.client.HTTPException, ValueError, KeyError):
            return None

    def switch_over(self, leader: str, candidate: str, password: str, timeout_seconds: float) -> str:
        """Request a switchover, and wait for Patroni's response. Returns an error message, or an empty string."""
        request = {"leader": leader, "candidate": candidate}
        try:
            status, body = self._call("POST", "/switchover", request, password, timeout_seconds)
        except (OSError, http.client.HTTPException) as error:
            return f"{leader} did not respond ({error})"
        return "" if status == 200 else f"{body} (HTTP {status})"

    def _ok(self, path: str) -> bool:
        try:
            return self._call("GET", path)[0] == 200
        except (OSError, http.client.HTTPException):
            return False

    def _call(
        self, method: str, path: str, content: Any = None, password: str = "", timeout_seconds: float = TIMEOUT_SECONDS
    ) -> tuple[int, str]:
        credentials = base64.b64encode(f"{USER}:{password}".encode()).decode()
        headers = {"Authorization": f"Basic {credentials}"} if password else {}
        connection = http.client.HTTPConnection(urlsplit(self.url).netloc, timeout=timeout_seconds)
        try:
            connection.request(method, path, json.dumps(content) if content else None, headers)
            response = connection.getresponse()
            return response.status, response.read().decode(errors="replace").strip()
        finally:
            connection.close()
