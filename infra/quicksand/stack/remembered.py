"""Which stacks this clone has started, and how: what commands go by where nobody types a name or a port.

Kept in a file of the clone that git ignores, the last one started last.
"""

import json
import os
from contextlib import suppress

from quicksand.base.checkout import CHECKOUT
from quicksand.base.files import write_atomically
from quicksand.stack.stack import DEFAULT_STACK

FILE = CHECKOUT / ".stacks.json"
Starts = dict[str, tuple[str, int | None]]  # by name: the runtime, and the first port where one was typed


def name() -> str | None:
    """The stack that is meant: the one in STACK, or the last one that this clone has started."""
    return os.environ.get("STACK") or next(reversed(_read()), None)


def is_claimed() -> bool:
    """Whether STACK names a stack, or this clone has started one and not deleted it. Else it may be another clone's."""
    return bool(os.environ.get("STACK") or runtime(name_or_default()))


def name_or_default() -> str:
    return name() or DEFAULT_STACK


def runtime(stack: str) -> str:
    """Where it ran last; empty where its data was deleted, or nobody knows."""
    return _read().get(stack, ("", None))[0]


def base_port(stack: str) -> int | None:
    """What was typed for it."""
    return _read().get(stack, ("", None))[1]


def started(stack: str, runtime: str, base_port: int | None) -> None:
    known = _read()
    known.pop(stack, None)
    _write({**known, stack: (runtime, base_port)})


def deleted(stack: str, *, named: bool) -> None:
    """Its data is gone. Somebody who named it is done with it; somebody who did not begins anew."""
    known = _read()
    if stack in known:
        known[stack] = "", known[stack][1]
    if named:
        known.pop(stack, None)
    _write(known)


def _read() -> Starts:
    """None where the file cannot be read: everything can be typed, too."""
    try:
        return {name: (str(runtime), port) for name, (runtime, port) in json.loads(FILE.read_text()).items()}
    except (OSError, ValueError, TypeError, AttributeError):
        return {}


def _write(starts: Starts) -> None:
    with suppress(OSError):  # somebody else's clone, or one that is read-only
        write_atomically(FILE, json.dumps(starts, indent=2) + "\n")
