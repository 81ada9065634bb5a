"""A minimal client for RabbitMQ's management API, using only the standard library."""

import base64
import http.client
import json
import ssl
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Callable
from contextlib import suppress
from functools import lru_cache, partial
from typing import Any
from urllib.parse import quote, urlencode

REQUEST_TIMEOUT_SECONDS = 60.0  # importing a few dozen quorum queues takes seconds on a small machine
POLL_SECONDS = 0.25
CHECK_FAILED = 503  # the status of a failed health check
CRASHED = 500  # the status that a statistics request can get while connections or queues are created or deleted
READ_BACKOFF_SECONDS = (0.25, 0.5, 1.0)


class ManagementError(Exception):
    """The API was unreachable, or rejected the request. The message says which, and why."""


class _CrashedError(ManagementError):
    """The request's handler in the broker has crashed."""


class Management:
    """A client for one broker's management API, authenticated as one user."""

    def __init__(self, url: str, user: str, password: str, tls: ssl.SSLContext | None = None) -> None:
        self.url = url
        self.timeout_seconds = REQUEST_TIMEOUT_SECONDS
        self.user = user
        token = base64.b64encode(f"{user}:{password}".encode()).decode()
        self._headers = {"Authorization": f"Basic {token}", "Content-Type": "application/json"}
        self._opener = _opener(tls)

    def get(self, *path: str, **query: str) -> Any:
        """Get a resource, escaping the path segments and the query. A 500 is retried. Raises `ManagementError`."""
        read = partial(self._request, "GET", path, query=urlencode(query))
        for seconds in READ_BACKOFF_SECONDS:
            with suppress(_CrashedError):
                return _parsed(read())
            time.sleep(seconds)
        return _parsed(read())

    def alarms(self) -> set[str]:
        """Return the resources for which any node has an alarm now, such as "disk space" and "memory".

        This uses the health check, because the flags in `get("nodes")` are several seconds late. Raises
        `ManagementError`.
        """
        check = _parsed(self._request("GET", ("health", "checks", "alarms"), accepted_error=CHECK_FAILED))
        match check:
            case {"status": "ok"}:
                return set()
            case {"alarms": [*alarms]}:
                return {alarm["resource"] for alarm in alarms}
        raise ManagementError("its health check has an unknown response")

    def post(self, *path: str, body: object) -> None:
        self._request("POST", path, body)

    def delete(self, *path: str) -> None:
        self._request("DELETE", path)

    def put(self, *path: str, body: object) -> None:
        self._request("PUT", path, body)

    def _request(
        self, method: str, path: tuple[str, ...], body: object = None, query: str = "", accepted_error: int = 0
    ) -> bytes:
        target = "/".join([self.url.rstrip("/"), "api", *(quote(segment, safe="") for segment in path)])
        target += query and f"?{query}"
        try:
            data = json.dumps(body).encode() if body is not None else None
            request = urllib.request.Request(target, data, self._headers, method=method)  # noqa: S310  the broker's
            with self._opener.open(request, timeout=self.timeout_seconds) as response:
                content: bytes = response.read()
                return content
        except urllib.error.HTTPError as error:
            with error:
                content = error.read()
            if error.code == accepted_error:
                return content
            if error.code == 401:
                raise ManagementError(f"it rejects user '{self.user}' with this password") from None
            kind = _CrashedError if error.code == CRASHED else ManagementError
            raise kind(f"{method} {target} was rejected with {error.code}: {reason(content)}") from None
        except (OSError, ValueError, http.client.HTTPException) as error:
            raise ManagementError(f"it does not respond ({getattr(error, 'reason', error)})") from None

    def wait(self, problem: Callable[[Management], str], seconds: float) -> None:
        """Poll until `problem` returns "". Prints the first problem, and raises `SystemExit` after `seconds`."""
        deadline = time.monotonic() + seconds
        reported = False
        while True:
            self.timeout_seconds = max(1.0, deadline - time.monotonic())  # a frozen broker must not extend the wait
            try:
                fault = problem(self)
            except ManagementError as error:
                fault = str(error)
            if not fault:
                self.timeout_seconds = REQUEST_TIMEOUT_SECONDS
                return
            if time.monotonic() >= deadline:
                raise SystemExit(f"the broker's management API at {self.url} was not ready in {seconds:g} s: {fault}")
            if not reported:
                print(f"waiting up to {seconds:g} s for the broker at {self.url}: {fault}", file=sys.stderr)
                reported = True
            time.sleep(POLL_SECONDS)


@lru_cache(maxsize=2)
def _opener(tls: ssl.SSLContext | None) -> urllib.request.OpenerDirector:
    """Return a shared opener. A new one would hold a copy of the system's certificates until a garbage collection."""
    return urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=tls))


def _parsed(content: bytes) -> Any:
    try:
        return json.loads(content)
    except ValueError:
        raise ManagementError("the server there is not RabbitMQ's management API") from None


def reason(content: bytes) -> str:
    """Extract the reason from the body of an error response."""
    try:
        document = json.loads(content)
    except ValueError:
        return content[:200].decode(errors="replace")
    return " ".join(_erlang_text(document.get("reason", document) if isinstance(document, dict) else document).split())


def _erlang_text(value: object) -> str:
    """Convert a JSON-encoded Erlang term to text. A string may arrive as a list of character codes."""
    if isinstance(value, list):
        if value and all(isinstance(item, int) for item in value):
            return "".join(map(chr, value))
        return " ".join(_erlang_text(item) for item in value)
    return str(value)
