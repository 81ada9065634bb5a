"""Runs pgBackRest, and reads its configuration and its error messages."""

import os
import re
from pathlib import Path

from quicksand.archive import node
from quicksand.archive.node import ArchiveError

S3_ERROR = re.compile(r"<Code>(.*?)</Code>(?:\s*<Message>(.*?)</Message>)?", re.DOTALL)
UNREADABLE = re.compile(r"unable to load info file '([^']*)'.*(?:CryptoError|FormatError)", re.DOTALL)


def run(*arguments: str) -> str:
    """Run pgBackRest and return its output. Raises `ArchiveError` with the cause of a failure."""
    try:
        return node.run("pgbackrest", *arguments)
    except ArchiveError as error:
        raise ArchiveError(cause(str(error))) from None


def cause(message: str) -> str:
    """Reduce an error message to one line, without the HTTP headers or undecrypted bytes that pgBackRest quotes."""
    if unreadable := UNREADABLE.search(message):
        return (
            f"{unreadable[1]} cannot be decrypted, or is damaged: set repo1-cipher-type and repo1-cipher-pass to what"
            " the backups were written with"
        )
    summary = message.partition("***")[0].strip()
    if response := S3_ERROR.search(message):
        summary += f" {': '.join(filter(None, response.groups()))}"
    return " ".join(summary.split())


def option(name: str) -> str | None:
    """Return an option's value from the environment, or from any section of a configuration file."""
    if value := os.environ.get(f"PGBACKREST_{name.upper().replace('-', '_')}"):
        return value
    included = os.environ.get("PGBACKREST_CONFIG_INCLUDE_PATH")
    files = [Path(os.environ["PGBACKREST_CONFIG"]), *(Path(included).glob("*.conf") if included else ())]
    return option_in("\n".join(file.read_text(errors="replace") for file in files if file.exists()), name)


def option_in(configuration: str, name: str) -> str | None:
    """Return an option's value from any section of this configuration text."""
    found = re.search(rf"^[ \t]*{re.escape(name)}[ \t]*=(.*)", configuration, re.MULTILINE)
    return found[1].strip() if found else None
