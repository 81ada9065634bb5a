"""Readiness probes for local ports. Each sends one request with a short timeout, and never raises."""

import json
import socket
from typing import NamedTuple

from quicksand.base import http
from quicksand.base.ports import HOST

TIMEOUT_SECONDS = 1.0


def http_ok(port: int, path: str, *, user: str = "", password: str = "") -> bool:
    return http_status(port, path, user=user, password=password) == 200


def http_status(port: int, path: str, *, user: str = "", password: str = "") -> int | None:
    """Return the status of GET `path`, or `None` without a response."""
    response = http_get(port, path, user=user, password=password)
    return response[0] if response else None


def http_get(port: int, path: str, *, user: str = "", password: str = "") -> tuple[int, bytes] | None:
    """Return the status and body of GET `path`, or `None` without a response."""
    url, headers = f"http://{HOST}:{port}{path}", http.basic(user, password) if user else {}
    try:
        response = http.request("GET", url, headers=headers, timeout_seconds=TIMEOUT_SECONDS)
    except OSError:
        return None
    return response.status, response.body


class Waiting(NamedTuple):
    """The reason why a service's instance cannot start yet, and how long it has waited."""

    reason: str = ""
    seconds: float = 0.0


def parse_waiting(text: str) -> Waiting:
    """Parse a `/readyz` response, skipping any text before its JSON. Other input gives an empty `Waiting`."""
    try:
        found = json.loads(text[text.index("{") :])["waiting"]
        return Waiting(found["reason"], found["seconds"])
    except ValueError, KeyError:
        return Waiting()


def fetch_waiting(port: int) -> Waiting:
    """Request `/readyz` on an instance's internal port, and return what the instance waits for."""
    response = http_get(port, "/readyz")
    return parse_waiting(response[1].decode(errors="replace") if response else "")


def replies(port: int, request: bytes, reply: bytes) -> bool:
    """Send `request` over TCP, and return whether `reply` comes back. An empty request checks a server's greeting."""
    try:
        with socket.create_connection((HOST, port), timeout=TIMEOUT_SECONDS) as connection:
            connection.sendall(request)
            return connection.recv(len(reply)) == reply
    except OSError:
        return False


def listens(port: int) -> bool:
    return replies(port, b"", b"")
