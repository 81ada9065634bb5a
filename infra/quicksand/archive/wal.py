"""Finds a transaction's end in the archived WAL."""

import re
import subprocess
import tempfile
from collections.abc import Iterable
from datetime import datetime
from pathlib import Path

from quicksand.archive import node, pgbackrest

END = re.compile(r"lsn: (\w+/\w+),.* desc: (?:COMMIT|ABORT)\w* (?:\d+: )?([\d-]+ [\d:.]+) UTC")


def find(stanza: str, cluster: Path, segments: Iterable[str], ended: datetime) -> str | None:
    """Return the LSN of the last commit or abort at the time `ended`, in the first segment that has such a record.

    A record that continues in the next segment is not found. Raises `ArchiveError` if a segment cannot be fetched.
    """
    for segment in segments:
        with tempfile.TemporaryDirectory() as directory:
            file = Path(directory, segment)
            pgbackrest.run(f"--stanza={stanza}", f"--pg1-path={cluster}", "archive-get", segment, str(file))
            command = [node.program("pg_waldump"), "--rmgr=Transaction", str(file)]
            # Ignore the exit status, because pg_waldump reports the end of the WAL as an error.
            dump = subprocess.run(command, env={"TZ": "UTC"}, capture_output=True, errors="replace", check=False)  # noqa: S603  no shell
        if found := [lsn for lsn, time in END.findall(dump.stdout) if datetime.fromisoformat(f"{time}Z") == ended]:
            return str(found[-1])
    return None


def position(lsn: str) -> tuple[int, ...]:
    """Convert an LSN into a comparable tuple."""
    return tuple(int(half, 16) for half in lsn.split("/"))
