"""Parses POSTGRES_NODES, the comma-separated host names of a remote stack's Postgres nodes."""

import re
from collections.abc import Mapping

from quicksand.base.errors import StackError

VARIABLE = "POSTGRES_NODES"
DEFAULT = ("postgres-1", "postgres-2")
COUNTS = range(2, 6)
PORT = 5432
HOST = re.compile(r"[A-Za-z0-9][\w.-]*", re.ASCII)


def names(given: Mapping[str, str]) -> tuple[str, ...]:
    """Return the nodes' host names. Raises `StackError` if the variable is malformed."""
    if not (value := given.get(VARIABLE)):
        return DEFAULT
    found = tuple(name.strip() for name in value.split(","))
    if len(found) not in COUNTS or len({*found}) < len(found) or not all(map(HOST.fullmatch, found)):
        raise StackError(f"{VARIABLE} is {value!r}: give 2 to 5 different host names, such as {','.join(DEFAULT)}")
    return found


def addresses(given: Mapping[str, str]) -> dict[str, str]:
    """Return `host:port` by node; empty if the variable is unset. Raises `StackError` if it is malformed."""
    return {name: f"{name}:{PORT}" for name in names(given)} if given.get(VARIABLE) else {}
