"""The Compose stack's first job: checks every file that containers read, then writes the broker's boot definitions.

The job has no network, and is the only container that sees all passwords. The job fails with a message naming any
unreadable file, and any secret that is missing, empty, or a development secret in production.
"""

import os
from pathlib import Path
from typing import NoReturn

from quicksand.topology.environment import read_secret, secrets_directory
from quicksand.topology.files import dump_definitions, read_definitions
from quicksand.topology.users import boot_definitions

SOURCES = Path("/sources")  # the bind mounts of all containers, laid out as in the checkout
RENDERED = Path("/rendered/users.json")
ENVIRONMENTS = ("development", "production")


def check_environment() -> None:
    """Exit unless ENVIRONMENT has a value that the services accept."""
    if (value := os.environ.get("ENVIRONMENT")) not in ENVIRONMENTS:
        raise SystemExit(f"ENVIRONMENT={value} is invalid: choose {' or '.join(ENVIRONMENTS)}, or unset it")


def check_readable(sources: Path) -> None:
    """Exit if a mounted file is unreadable. Like the other containers, this job does not run as the files' owner."""
    for directory, names, files in os.walk(sources, onerror=_exit_unreadable):
        names[:] = [name for name in names if name != "__pycache__"]
        for name in (*names, *files):
            path = Path(directory, name)
            if name.startswith(".#"):  # an editor's lock file, which is a dangling link
                continue
            if not os.access(path, os.R_OK | (os.X_OK if name in names else 0)):
                _exit_unreadable(PermissionError(0, "", str(path)))


def _exit_unreadable(error: OSError) -> NoReturn:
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
