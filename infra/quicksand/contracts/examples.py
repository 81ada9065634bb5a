"""Recognizes a service that is still the example of `new-service`. Its schemas are no history for `generate`.

If a stack has run the example, `up` and the migration job still check against what they have deployed.
"""

import re
from collections.abc import Callable, Collection, Iterable
from dataclasses import replace
from hashlib import sha256
from pathlib import Path

from chassis.contracts.snapshot import Snapshot

RECORD = ".copier-answers.yml"
MARK = re.compile(rb"^example: (\w+)", re.MULTILINE)


def mark(folder: Path) -> None:
    """Record a hash of the service's code, as the template has written it."""
    files = sorted(folder.glob(f"{folder.name}/**/*.py"), key=Path.as_posix)
    with (folder / RECORD).open("a", encoding="utf-8") as record:
        record.write(f"example: {_hash(file.read_bytes() for file in files)}  # of its code at first\n")


def is_example(service: str, commit: str, git: Callable[..., bytes]) -> bool:
    """Whether the service's code in this commit is what the template wrote. `git` returns git's output."""
    folder = f"services/{service}"
    names = git("ls-tree", "-r", "-z", "--name-only", commit, "--", folder).decode(errors="replace").split("\0")
    if f"{folder}/{RECORD}" not in names:
        return False
    code = [name for name in sorted(names) if name.startswith(f"{folder}/{service}/") and name.endswith(".py")]
    record, *files = (git("cat-file", "blob", f"{commit}:./{name}") for name in (f"{folder}/{RECORD}", *code))
    return MARK.findall(record) == [_hash(files).encode()]


def without(snapshot: Snapshot, services: Collection[str]) -> Snapshot:
    """Drop what these services read, and what they write for no other service."""
    payloads = {}
    for name, payload in snapshot.payloads.items():
        readers = {reader: schema for reader, schema in payload.readers.items() if reader not in services}
        if readers or payload.writer not in services:
            payloads[name] = replace(payload, readers=readers)
    return replace(snapshot, payloads=payloads)


def _hash(files: Iterable[bytes]) -> str:
    return sha256(b"".join(files)).hexdigest()[:16]
