"""Finds migrations that Alembic would skip after a merge or a change of branch, because Alembic compares only numbers.

`applied_migrations` records each file's name and checksum. A file counts as the applied migration if the name or the
checksum matches, so a file may be renamed or reformatted. Migrations that were applied without this record are not
compared.
"""

import ast
import hashlib
from collections.abc import Collection, Iterable, Mapping
from pathlib import Path

from alembic.script import Script
from alembic.util import to_tuple
from sqlalchemy import Connection, text

# The row is read as JSON, because the columns `file` and `checksum` do not exist until the migration job has run.
FILES = text("""
    SELECT revision, ARRAY[fields ->> 'file', fields ->> 'checksum']
    FROM public.applied_migrations AS applied, to_jsonb(applied) AS fields WHERE fields ->> 'file' IS NOT NULL
""")
RECORD = text("UPDATE applied_migrations SET file = :file, checksum = :checksum WHERE revision = :revision")
RENUMBER = "give the one that is not deployed the next free number, and set its `down_revision` to the last migration"

Files = Mapping[str, list[str]]  # maps a revision to its file's name and checksum


def duplicate(scripts: Iterable[Script]) -> str | None:
    """Return an error message if two files have the same revision."""
    first: dict[str, Script] = {}
    for script in sorted(scripts, key=_name):
        if (other := first.setdefault(script.revision, script)) is not script:
            return f"{_name(other)} and {_name(script)} are both migration {script.revision}: {RENUMBER}"
    return None


def conflict(service: str, scripts: Iterable[Script], applied: Collection[str], files: Files) -> str | None:
    """Return an error message if one of the code's migrations would count as applied although it never ran."""
    known = {*applied, *files}  # a migration job may have committed between the two reads
    for script in (each for each in scripts if each.revision in files):
        name, checksum = files[script.revision]
        if name != _name(script) and checksum != _checksum(script):
            return (
                f"migration {script.revision} of '{service}' is {name} in the database, but {_name(script)} in this"
                f" code: keep both files, {RENUMBER}"
            )
        if skipped := [each for each in to_tuple(script.down_revision, default=()) if each not in known]:
            return (
                f"the database of '{service}' has migration {script.revision}, but not {skipped[0]}, which this code"
                f" puts before it: change their `down_revision` so that {skipped[0]} comes last"
            )
    return None


def edited(scripts: Iterable[Script], files: Files) -> list[str]:
    """Return a warning for each file that has changed since it was applied. The edit may be harmless."""
    return [
        f"{_name(each)} has changed since it was applied, and is not applied again: move the change to a new migration"
        for each in scripts
        if each.revision in files and files[each.revision][1] != _checksum(each)
    ]


def record(connection: Connection, scripts: Iterable[Script]) -> None:
    """Record the files of migrations that this transaction has applied."""
    for script in scripts:
        connection.execute(RECORD, {"revision": script.revision, "file": _name(script), "checksum": _checksum(script)})


def _name(script: Script) -> str:
    return Path(script.path).name


def _checksum(script: Script) -> str:
    code = ast.unparse(ast.parse(Path(script.path).read_bytes()))  # without comments and formatting
    return hashlib.sha256(code.encode()).hexdigest()
