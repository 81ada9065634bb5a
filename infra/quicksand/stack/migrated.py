"""Reads from the databases which services have no migration to apply, so that `up` can skip their jobs."""

import ast
from collections.abc import Callable, Iterable, Mapping
from hashlib import sha256
from pathlib import Path

from quicksand.base.checkout import CHASSIS
from quicksand.base.errors import StackError
from quicksand.base.services import HOSTED

APPLIED = """
    \\connect "{database}"
    SELECT '{service}', file, checksum FROM applied_migrations;
    SELECT '{service}', name || '.py', '' FROM chassis_migrations;
    SELECT '{service}', 'contracts', digest FROM chassis_contracts ORDER BY deployed_at DESC LIMIT 1;
    SELECT '{service}', field, '' FROM chassis_new_fields WHERE field = 'unfinished';
"""


def services(execute: Callable[..., str], candidates: Iterable[str], digests: Mapping[str, str]) -> frozenset[str]:
    """Return the candidates whose database has exactly the checkout's migrations, and the contracts in `digests`.

    `execute` is `Stack.execute`. A sidecar is never returned, because its job does more. If a database or a file
    cannot be read, no service is returned: the jobs then report the cause.
    """
    names = sorted(HOSTED.keys() & digests.keys() & {*candidates})
    script = "".join(APPLIED.format(service=name, database=HOSTED[name].database) for name in names)
    of_chassis = [f"{file.name}|" for file in (CHASSIS / "chassis" / "schema" / "versions").glob("[0-9]*.py")]
    try:
        rows = execute("psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-f", "-", stdin=script).splitlines() if names else []
        return frozenset(
            name
            for name in names
            if {row.partition("|")[2] for row in rows if row.startswith(f"{name}|")}
            == {*of_chassis, *_files(name), f"contracts|{digests[name]}"}
        )
    except StackError, OSError, SyntaxError, ValueError:
        return frozenset()


def _files(service: str) -> list[str]:
    files = (file for folder in HOSTED[service].code for file in folder.glob("migrations/[!.]*.py"))
    return [f"{file.name}|{_checksum(file)}" for file in files if file.stem != "__init__"]


def _checksum(file: Path) -> str:
    """The checksum of `chassis.schema.branches`, whose import would take a second."""
    return sha256(ast.unparse(ast.parse(file.read_bytes())).encode()).hexdigest()
