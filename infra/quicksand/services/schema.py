"""What each field of a `service.toml` may hold. Without pydantic: every command reads it, and must start fast."""

import re
from collections.abc import Callable
from typing import Any, NamedTuple

from quicksand.services.names import EDGE_PATHS, RESERVED_DATABASES, is_the_edges

PORT_OFFSETS = (20, 30, 40, 60, 70, 80, 90)  # of ten free ports each: quicksand.stack.ports
NAME = r"\w[\w.-]*"
PATH = r"(/[\w.~-]+)+"
SIZE = r"(?i)\d+(\.\d+)? ?[kmg]i?b?|\d{7,}b?"


class Rule(NamedTuple):
    """`expected` completes the sentence "The field must be .."."""

    expected: str
    accepts: Callable[[Any], bool]


def _matches(pattern: str, value: object) -> bool:
    return isinstance(value, str) and re.fullmatch(pattern, value, re.ASCII) is not None


def _are_paths(value: object) -> bool:
    return isinstance(value, list) and all(_matches(PATH, path) and not is_the_edges(path) for path in value)


FIELDS = {
    "vhost": Rule('a name such as "orders"', lambda value: _matches(NAME, value)),
    "database": Rule(
        f'a name such as "orders" (but none of {", ".join(RESERVED_DATABASES)})',
        lambda value: _matches(NAME, value) and value not in RESERVED_DATABASES,
    ),
    "paths": Rule(f'a list such as ["/orders"] (without a final /, and outside {", ".join(EDGE_PATHS)})', _are_paths),
    "port_offset": Rule(
        f"one of {', '.join(map(str, PORT_OFFSETS))}", lambda value: type(value) is int and value in PORT_OFFSETS
    ),
    "depends_on": Rule(
        'a list such as ["mail"]', lambda value: isinstance(value, list) and all(_matches(NAME, one) for one in value)
    ),
    "replicas": Rule("a whole number such as 2", lambda value: type(value) is int and value >= 0),
    "memory": Rule('a size such as "256m"', lambda value: _matches(SIZE, str(value))),
    "cpus": Rule("a number such as 0.5", lambda value: type(value) in {int, float} and value >= 0),
    "environment": Rule("a table, below the line [environment]", lambda value: isinstance(value, dict)),
}
