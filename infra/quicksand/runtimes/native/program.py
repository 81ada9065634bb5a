"""What a component is to the supervisor: a program with a command, an environment and a test for being ready."""

import shutil
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from hashlib import sha256
from pathlib import Path

from quicksand.base.scripts import script
from quicksand.stack import StackError
from quicksand.stack.probes import Waiting

Check = Callable[[], bool]
PLACES = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin"  # whatever the caller's PATH has


def installed(binary: str) -> str:
    """Where a server's program is. Raises `StackError` if it is missing."""
    found = shutil.which(binary, path=PLACES)
    if found is None:
        raise StackError(f"{binary} is not installed: run {script('infra/native/bootstrap')}")
    return found


# For servers written in Go. With more threads, each timer wakes several of them, which then look for work.
ONE_THREAD = {"GOMAXPROCS": "1"}


@dataclass(frozen=True)
class Program:
    """One supervised process. `ready` tells, without waiting, whether it serves; `waits_for` says that in words.

    `trouble` is a sentence where waiting does not help. `waiting` is what a service says that it lacks for its start.
    """

    name: str
    command: tuple[str, ...]
    waits_for: str
    ready: Check
    ports: Mapping[str, int]
    environment: Mapping[str, str] = field(default_factory=dict)
    user: str | None = None
    stop_signal: str = "TERM"
    stop_seconds: int = 30
    trouble: Callable[[], str] = str
    waiting: Callable[[], Waiting] = Waiting
    files: tuple[Path, ...] = ()  # configuration and code; a change of them restarts the component at the next `up`
    reload: Callable[[int], None] | None = None  # has the process with this id read changed `files`, without a restart

    def fingerprint(self) -> str:
        """Changes when one of `files` does."""
        return fingerprint(self.files)


def fingerprint(places: Iterable[Path]) -> str:
    """A digest of these files, and of those in these directories."""
    digest = sha256()
    for place in places:
        for file in sorted(place.rglob("*.*")) if place.is_dir() else [place]:
            if file.is_file() and "__pycache__" not in file.parts:
                digest.update(file.read_bytes())
    return digest.hexdigest()[:16]
