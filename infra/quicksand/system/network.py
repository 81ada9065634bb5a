"""Keeps the services from connecting to anything but their Postgres, by an audit hook on Python's sockets."""

import socket
import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from contextvars import Context, ContextVar
from functools import cache
from pathlib import Path
from typing import Any

NOWHERE = "nowhere.invalid"  # the host name given for Redis and the broker; the services treat its failure as an outage

Guard = tuple[set[str], Callable[[str], None]]  # the permitted addresses, and a callback for each blocked address

_guards: list[Guard] = []
_inherited: ContextVar[Guard | None] = ContextVar("guard", default=None)


@contextmanager
def closed(postgres: Iterable[tuple[str, int]], report: Callable[[str], None]) -> Iterator[None]:
    """Within the block, make connections and DNS lookups for anything but Postgres raise `OSError`.

    Each blocked address is passed to `report`. The guard applies to all threads. A task that is created in the block
    stays guarded afterwards.
    """
    _install()
    guard, outer = ({each for node in postgres for each in _addresses(*node)}, report), _inherited.get()
    _guards.append(guard)
    _inherited.set(guard)
    try:
        yield
    finally:
        _inherited.set(outer)
        _guards.pop()


def guarded(context: Context) -> Context:
    """Give the context the caller's network guard, and return it."""
    context.run(_inherited.set, _inherited.get())
    return context


@cache
def _addresses(host: str, port: int) -> list[str]:
    if host.startswith("/"):
        return [str(Path(host, f".s.PGSQL.{port}"))]
    return [f"{host}:{port}", *(f"{found[4][0]}:{port}" for found in socket.getaddrinfo(host, port))]


@cache
def _install() -> None:
    sys.addaudithook(_audit)  # installed only once, because an audit hook cannot be removed


def _audit(event: str, arguments: tuple[Any, ...]) -> None:
    if event not in {"socket.getaddrinfo", "socket.connect", "socket.sendto"}:
        return
    target = arguments if event == "socket.getaddrinfo" else arguments[1]
    address = f"{target[0]}:{target[1]}" if isinstance(target, tuple) else str(target)
    if address.startswith(NOWHERE):  # fail even without a guard: the lookup runs in a thread, and may outlast the block
        raise OSError("the in-process system has no such server")
    for permitted, report in filter(None, [_inherited.get(), *reversed(_guards)]):
        if address not in permitted:
            report(address)
            raise OSError("the in-process system has no network")
