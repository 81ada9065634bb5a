"""Asking a process whether it serves: one question, a short timeout, yes or no."""

import json
import socket
from typing import NamedTuple

from quicksand.base import http
from quicksand.base.ports import HOST

TIMEOUT_SECONDS = 1.0


def http_ok(port: int, path: str, *, user: str = "", password: str = "") -> bool:
    return http_status(port, path, user=user, password=password) == 200


def http_status(port: int, path: str, *, user: str = "", password: str = "") -> int | None:
    """What GET `path` answers, if anything."""
    answer = http_answer(port, path, user=user, password=password)
    return answer[0] if answer else None


def http_answer(port: int, path: str, *, user: str = "", password: str = "") -> tuple[int, bytes] | None:
    """The same, with the body."""
    url, headers = f"http://{HOST}:{port}{path}", {"Authorization": http.basic(user, password)} if user else {}
    try:
        response = http.request("GET", url, headers=headers, timeout_seconds=TIMEOUT_SECONDS)
    except OSError:
        return None
    return response.status, response.body


class Waiting(NamedTuple):
    """Why an instance of a service cannot start yet, and for how long it has waited for that."""

    reason: str = ""
    seconds: float = 0.0


def waiting_in(text: str) -> Waiting:
    """What a response of `/readyz` says, also at the end of a health check's output. Empty for any other text."""
    try:
        found = json.loads(text[text.index("{") :])["waiting"]
        return Waiting(found["reason"], found["seconds"])
    except (ValueError, KeyError):
        return Waiting()


def waiting_at(port: int) -> Waiting:
    """The same, from an instance's internal port."""
    answer = http_answer(port, "/readyz")
    return waiting_in(answer[1].decode(errors="replace") if answer else "")


def says(port: int, question: bytes, answer: bytes) -> bool:
    """Whether the line sent is answered with these bytes first. An empty question waits for a greeting."""
    try:
        with socket.create_connection((HOST, port), timeout=TIMEOUT_SECONDS) as connection:
            connection.sendall(question)
            return connection.recv(len(answer)) == answer
    except OSError:
        return False


def listens(port: int) -> bool:
    return says(port, b"", b"")
