"""Names the directory of a load test or drill, and ensures that only one run uses a stack at a time."""

import os
import re
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path

from quicksand.base import checkout
from quicksand.base.errors import StackError
from quicksand.base.locks import try_lock

RUNS = checkout.RUNS


def new_directory(wanted: str | None, profile: str) -> Path:
    """Return the path for a new run, without creating it. Raises `StackError` if the name is invalid or taken."""
    name = wanted or re.sub(r"[^A-Za-z0-9.]+", "-", f"{datetime.now(UTC):%Y%m%d-%H%M%S}-{profile}")[:40]
    if not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9.-]{0,39}", name):
        raise StackError(f"'{name}' is no name for a run: use up to 40 of A-Z, a-z, 0-9, '.' and '-'")
    if (RUNS / name).exists():
        raise StackError(f"there is a run '{name}' already: choose another ID, or delete {RUNS / name}")
    return RUNS / name


@contextmanager
def exclusive_run(stack: str) -> Iterator[None]:
    """Hold the stack's load test lock, which is per OS user. Raises `StackError` if another process has the lock."""
    user = os.getuid() if os.name == "posix" else ""  # Windows has a temporary directory for each user
    with try_lock(Path(tempfile.gettempdir()) / f"quicksand-load-{stack}-{user}.lock") as held:
        if not held:
            raise StackError(f"another load test of '{stack}' is running: wait until it has ended")
        yield
