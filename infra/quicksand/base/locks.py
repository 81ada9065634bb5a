"""A cross-platform file lock between processes. It is released when its holder exits."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

if sys.platform == "win32":
    import msvcrt

    def _lock(descriptor: int) -> None:
        msvcrt.locking(descriptor, msvcrt.LK_NBLCK, 1)

else:
    import fcntl

    def _lock(descriptor: int) -> None:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)


@contextmanager
def try_lock(file: Path) -> Iterator[bool]:
    """Try to lock the file for the duration of the block, without waiting. Yields whether that succeeded."""
    with file.open("a") as opened:
        try:
            _lock(opened.fileno())
        except BlockingIOError, PermissionError:
            held = False
        else:
            held = True
        yield held
