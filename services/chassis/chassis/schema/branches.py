"""Finds migrations that Alembic would skip after an edit, a merge or a change of branch: it compares only numbers.

`applied_migrations` records each file's name and fingerprint. A file may be renamed or reformatted. A migration without
a fingerprint gets that of its file at the next migration job. `checksum` is what release 1.5 records and compares.
"""

import ast
import hashlib
from collections.abc import Collection, Iterable, Mapping, Sequence
from pathlib import Path

from alembic.script import Script
from alembic.util import to_tuple
from sqlalchemy import Connection, text

# The row is read as JSON, because the columns do not exist until the migration job has run.
FILES = text("""
    SELECT revision, ARRAY[fields ->> 'file', fields ->> 'checksum', fields ->> 'fingerprint']
    FROM public.applied_migrations AS applied, to_jsonb(applied) AS fields WHERE fields ->> 'file' IS NOT NULL
""")
RECORD = text("""
    UPDATE applied_migrations SET file = :file, checksum = :checksum, fingerprint = :fingerprint
    WHERE revision = :revision AND fingerprint IS NULL
""")
HARMLESS = "harmless_edits"  # a migration's list of edits that need not be applied
RENUMBER = "give the one that is not deployed the next free number, and set its `down_revision` to the last migration"

Files = Mapping[str, list[str]]  # maps a revision to its file's name, checksum and fingerprint


def duplicate(scripts: Iterable[Script]) -> str | None:
    """Return an error message if two files have the same revision."""
    first: dict[str, Script] = {}
    for script in sorted(scripts, key=_name):
        if (other := first.setdefault(script.revision, script)) is not script:
            return f"{_name(other)} and {_name(script)} are both migration {script.revision}: {RENUMBER}"
    return None


def parents(script: Script) -> set[str]:
    return {*to_tuple(script.down_revision, default=())}


def heads(scripts: Sequence[Script]) -> list[str]:
    """Return the revisions that no other of these migrations follows."""
    followed = {revision for each in scripts for revision in parents(each)}
    return [each.revision for each in scripts if each.revision not in followed]


def fork(scripts: Sequence[Script]) -> str | None:
    """Return an error message if the migrations are no single line, as after a git merge."""
    if len(ends := sorted(heads(scripts))) < 2:
        return None
    return (
        f"the migrations {' and '.join(ends)} end two branches: in the first file of the branch that your"
        " databases do not have yet, set `down_revision` to the last migration of the other"
    )


def conflict(service: str, scripts: Iterable[Script], applied: Collection[str], files: Files) -> str | None:
    """Return an error message if one of the code's migrations would count as applied although it never ran."""
    known = {*applied, *files}  # a migration job may have committed between the two reads
    for script in (each for each in scripts if each.revision in files):
        name, checksum, recorded = files[script.revision]
        edit = _edit(script, recorded) if recorded else None
        if name != _name(script) and (edit if recorded else checksum != _checksum(script)):
            return (
                f"migration {script.revision} of '{service}' is {name} in the database, but {_name(script)} in this"
                f" code: keep both files, {RENUMBER}"
            )
        if skipped := sorted(parents(script) - known):
            return (
                f"the database of '{service}' has migration {script.revision}, but not {skipped[0]}, which this code"
                f" puts before it: change their `down_revision` so that {skipped[0]} comes last"
            )
        if edit:
            return (
                f"{name} of '{service}' has changed since it was applied, and would not be applied again: undo the"
                " edit, and put the change into a new migration. If the edit changes nothing in a database, add"
                f' `{HARMLESS} = ["{edit}"]` to the file, or to its list'
            )
    return None


def record(connection: Connection, scripts: Iterable[Script]) -> None:
    """Record the files of the applied migrations that have no fingerprint yet."""
    for script in scripts:
        file = {"file": _name(script), "checksum": _checksum(script), "fingerprint": fingerprint(_source(script))}
        connection.execute(RECORD, {"revision": script.revision, **file})


def fingerprint(source: bytes) -> str:
    """A hash of the code, without what formatters and linters change. Unlike `ast.dump`, the same on every Python."""
    return hashlib.sha256(_spelled(ast.parse(source)).encode()).hexdigest()


def _spelled(node: object) -> str:
    """Spell a syntax tree. Empty fields are left out, because new versions of Python add some."""
    match node:
        case ast.Import() | ast.ImportFrom() | ast.Expr(value=ast.Constant()) | None:
            return ""
        case ast.Assign(targets=[ast.Name(id=name)]) if name == HARMLESS:
            return ""
        case ast.JoinedStr(values=parts):  # Python 3.12 adds empty strings
            return f"f({_spelled([each for each in parts if getattr(each, 'value', None) != ''])})"
        case ast.AST():
            fields = ((name, _spelled(value)) for name, value in ast.iter_fields(node) if name != "returns")
            return f"{type(node).__name__}({','.join(f'{name}={value}' for name, value in fields if value)})"
        case list():
            return ",".join(filter(None, map(_spelled, node)))
    return ascii(node)


def _edit(script: Script, recorded: str) -> str | None:
    """Return an id of the change from the recorded code to the file's, unless there is none, or it is harmless."""
    current = fingerprint(_source(script))
    edit = f"{recorded[:8]}-{current[:8]}"
    return None if current == recorded or edit in getattr(script.module, HARMLESS, ()) else edit


def _source(script: Script) -> bytes:
    return Path(script.path).read_bytes()


def _name(script: Script) -> str:
    return Path(script.path).name


def _checksum(script: Script) -> str:
    code = ast.unparse(ast.parse(_source(script)))  # without comments and formatting
    return hashlib.sha256(code.encode()).hexdigest()
