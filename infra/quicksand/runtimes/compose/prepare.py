"""The first job of the Compose stack: check every file that containers read, then write what the broker loads at boot.

It has no network, and is the only container that sees all passwords. Raises `SystemExit` with one sentence that names
the file which is closed, or the secret which is missing, empty, unreadable, or a development secret in production.
"""

import os
from pathlib import Path
from typing import NoReturn

from quicksand.topology.environment import read_secret, secrets_directory
from quicksand.topology.files import dump_definitions, read_definitions
from quicksand.topology.users import boot_definitions

SOURCES = Path("/sources")  # the bind sources of all containers, in the places they have in the checkout
RENDERED = Path("/rendered/users.json")
ENVIRONMENTS = ("development", "production")


def check_environment() -> None:
    """The services know no other."""
    if (value := os.environ.get("ENVIRONMENT")) not in ENVIRONMENTS:
        raise SystemExit(f"ENVIRONMENT={value} is invalid: choose {' or '.join(ENVIRONMENTS)}, or unset it")


def check_readable(sources: Path) -> None:
    """What the containers see of the checkout. Each runs as a user of its own, and so does this one."""
    for directory, names, files in os.walk(sources, onerror=_refuse):
        names[:] = [name for name in names if name != "__pycache__"]
        for name in (*names, *files):
            path = Path(directory, name)
            if name.startswith(".#"):  # an editor's lock: a link that points nowhere
                continue
            if not os.access(path, os.R_OK | (os.X_OK if name in names else 0)):
                _refuse(PermissionError(0, "", str(path)))


def _refuse(error: OSError) -> NoReturn:
    file = Path(str(error.filename)).relative_to(SOURCES)
    raise SystemExit(
        f"the checkout's {file} is not readable by the containers' users: chmod -R go+rX infra grafana services,"
        " and clone under umask 022 the next time"
    )


def main() -> None:
    check_environment()
    check_readable(SOURCES)
    files = sorted(secrets_directory().iterdir())
    for file in files:
        read_secret(file)
    RENDERED.write_text(dump_definitions(boot_definitions(read_definitions())))
    print(f"{len(files)} passwords are in place; the broker's users are rendered")


if __name__ == "__main__":
    main()
