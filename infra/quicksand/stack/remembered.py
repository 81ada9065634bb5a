"""Remembers the stacks that this clone has started, so that commands need no stack name, runtime or port.

The record is `.stacks.json`, which git ignores. The most recently started stack is its last entry.
"""

import json
import os
from contextlib import suppress

from quicksand.base.checkout import CHECKOUT
from quicksand.base.files import write_atomically
from quicksand.stack.stack import DEFAULT_STACK

FILE = CHECKOUT / ".stacks.json"
Starts = dict[str, tuple[str, int | None]]  # maps a stack's name to its runtime and the base port that the user gave


def name() -> str | None:
    """Return the stack named by STACK, or else the last one that this clone has started."""
    return os.environ.get("STACK") or next(reversed(_read()), None)


def is_claimed() -> bool:
    """Whether the default stack is ours: STACK names it, or this clone started it and has not deleted it."""
    return bool(os.environ.get("STACK") or runtime(name_or_default()))


def name_or_default() -> str:
    return name() or DEFAULT_STACK


def runtime(stack: str) -> str:
    """Return the runtime that the stack last ran on, or "" if that is unknown or the stack's data was deleted."""
    return _read().get(stack, ("", None))[0]


def base_port(stack: str) -> int | None:
    """Return the base port that the user gave for the stack, if any."""
    return _read().get(stack, ("", None))[1]


def started(stack: str, runtime: str, base_port: int | None) -> None:
    """Record that a stack was started, which makes it the default stack."""
    known = _read()
    known.pop(stack, None)
    _write({**known, stack: (runtime, base_port)})


def deleted(stack: str, *, named: bool) -> None:
    """Record that a stack's data was deleted. Unless the user `named` the stack, it stays the default one."""
    known = _read()
    if stack in known:
        known[stack] = "", known[stack][1]
    if named:
        known.pop(stack, None)
    _write(known)


def _read() -> Starts:
    """Read the record. An unreadable file counts as empty, because command-line options can replace the record."""
    try:
        return {name: (str(runtime), port) for name, (runtime, port) in json.loads(FILE.read_text()).items()}
    except OSError, ValueError, TypeError, AttributeError:
        return {}


def _write(starts: Starts) -> None:
    with suppress(OSError):  # the clone may be read-only, or belong to another user
        write_atomically(FILE, json.dumps(starts, indent=2) + "\n")
