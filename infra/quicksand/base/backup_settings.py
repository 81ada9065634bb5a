"""Locates and validates BACKUP_CONF, the pgBackRest settings file that every runtime gives to its Postgres nodes."""

import codecs
import os
import re
from pathlib import Path

from quicksand.base import env_file, text
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError

VARIABLE = "BACKUP_CONF"
DEFAULT = "infra/compose/backup.conf"  # a file without any settings
IN_COMPOSE = f"${{{VARIABLE}:-{DEFAULT}}}"
# Matches an option that places a repository anywhere but in the default volume.
REPOSITORY = r"(?m)^\s*repo[0-9]+-(host\s*=|path\s*=|type\s*=\s*(azure|gcs|s3|sftp))"


def file() -> Path:
    """Return the file that BACKUP_CONF names, in the shell or else in .env. Raises `StackError` for a bad file."""
    found = CHECKOUT / env_file.path(env_file.setting(VARIABLE) or DEFAULT)
    if not found.is_file():
        raise StackError(f"{VARIABLE} names {found}, which is no file: correct it, in .env or in the shell")
    _reject_malformed(found)
    return found


def _reject_malformed(found: Path) -> None:
    """Reject a malformed line before pgBackRest sees it: pgBackRest would log the line, which may contain a secret."""
    in_section = False
    for number, line in enumerate(map(str.strip, text.read(found).splitlines()), 1):
        if re.fullmatch(r"\[.+\]", line):
            in_section = True
        elif line and not line.startswith("#") and not (in_section and re.match(r"[\w-]+\s*=", line)):
            raise StackError(f"{found}, line {number}: write option=value, below a line [global]")


def names_repository(content: bytes) -> bool:
    """Whether these settings move the backups away from the databases' disk."""
    return bool(re.search(REPOSITORY.encode(), content))


def reject_forgotten(previous: str) -> None:
    """Raise `StackError` if a stack that used the file `previous` would silently fall back to local backups."""
    was_default = not previous or previous.replace("\\", "/").endswith(DEFAULT)
    if not was_default and VARIABLE not in os.environ and file() == CHECKOUT / DEFAULT:
        raise StackError(
            f"this stack's backups use {previous}, but {VARIABLE} no longer names that file: set it again, or return to"
            f" the local repository with {VARIABLE}={DEFAULT} in the shell"
        )


def file_for_containers() -> Path:
    """Like `file`, but stricter, because containers get the file's bytes without any conversion."""
    if (content := (found := file()).read_bytes()).startswith(codecs.BOM_UTF8):
        raise StackError(f"{found} begins with a byte order mark, which pgBackRest rejects: save it as plain UTF-8")
    if not content:  # the file becomes a secret, and Swarm rejects empty secrets
        raise StackError(f"{VARIABLE} names {found}, which is empty: write the settings there, or unset {VARIABLE}")
    return found
