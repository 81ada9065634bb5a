"""The Postgres nodes of a stack that is reached over the network: POSTGRES_NODES, host names with commas."""

import re
from collections.abc import Mapping

from quicksand.base.errors import StackError

VARIABLE = "POSTGRES_NODES"
DEFAULT = ("postgres-1", "postgres-2")
COUNTS = range(2, 6)
PORT = 5432
HOST = re.compile(r"[A-Za-z0-9][\w.-]*", re.ASCII)


def names(given: Mapping[str, str]) -> tuple[str, ...]:
    """Their host names. Raises `StackError` if the variable is malformed."""
    if not (value := given.get(VARIABLE)):
        return DEFAULT
    found = tuple(name.strip() for name in value.split(","))
    if len(found) not in COUNTS or len({*found}) < len(found) or not all(map(HOST.fullmatch, found)):
        raise StackError(f"{VARIABLE} is {value!r}: give 2 to 5 different host names, such as {','.join(DEFAULT)}")
    return found


def addresses(given: Mapping[str, str]) -> dict[str, str]:
    """`host:port` by name; empty if the variable is not set. Raises `StackError` if it is malformed."""
    return {name: f"{name}:{PORT}" for name in names(given)} if given.get(VARIABLE) else {}
