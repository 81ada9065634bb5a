"""Keeps the services from connecting to anything but their Postgres, by an audit hook on Python's sockets."""

import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import cache
from typing import Any

NOWHERE = "nowhere.invalid"  # the host of Redis and the broker; the services go on as during an outage of Redis

_guards: list[tuple[int, Callable[[str], None]]] = []


@contextmanager
def closed(postgres_port: int, report: Callable[[str], None]) -> Iterator[None]:
    """Inside, a connection or a lookup for another port raises `OSError`, and `report` gets its address."""
    _install()
    _guards.append((postgres_port, report))
    try:
        yield
    finally:
        _guards.pop()


@cache
def _install() -> None:
    sys.addaudithook(_audit)  # a hook cannot be removed


def _audit(event: str, arguments: tuple[Any, ...]) -> None:
    if event not in {"socket.getaddrinfo", "socket.connect", "socket.sendto"}:
        return
    target = arguments if event == "socket.getaddrinfo" else arguments[1]
    address = f"{target[0]}:{target[1]}" if isinstance(target, tuple) else str(target)
    if address.startswith(NOWHERE):  # also after the step: its lookup runs in a thread
        raise OSError("the in-process system has no such server")
    for port, report in _guards:
        if not address.endswith((f":{port}", f"/.s.PGSQL.{port}")):
            report(address)
            raise OSError("the in-process system has no network")
