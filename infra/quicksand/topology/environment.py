"""What the commands are told by their environment. A misspelt variable stops the command."""

import json
import os
from pathlib import Path

# The chassis' own. It is not imported: neither the jobs' image nor every system with the command line can run that.
DEV_SECRET_MARK = "dev-only-"  # noqa: S105  a mark, not a secret
KNOWN = {"QS_SECRETS_DIR", "QS_MANAGEMENT_URL"}


def refuse_unknown() -> None:
    """Raises `SystemExit` naming every `QS_` variable that no command here reads."""
    unknown = sorted(name for name in os.environ if name.startswith("QS_") and name not in KNOWN)
    if unknown:
        raise SystemExit(f"unknown setting {', '.join(unknown)}: remove it or correct its spelling")


def secrets_directory() -> Path:
    return Path(os.environ.get("QS_SECRETS_DIR", "/run/secrets"))


def secret(user: str) -> str:
    return read_secret(secrets_directory() / f"{user}_password")


def read_secret(file: Path) -> str:
    """A password. Raises `SystemExit` if its file is missing or unreadable, or has a `flaw`."""
    try:
        content = file.read_bytes()
    except OSError as error:
        raise SystemExit(
            f"secret {file.name} cannot be read ({error.strerror}): let its file be readable for everybody (chmod 644)"
            " in a directory that is yours alone"
        ) from None
    if reason := flaw(file.name, content, production=os.environ.get("ENVIRONMENT") == "production"):
        raise SystemExit(reason)
    return content.decode(errors="replace").partition("\n")[0].strip()  # below it is one that is being replaced


def flaw(name: str, content: bytes, *, production: bool) -> str:
    """Why this secret cannot be used, and what to do about it. Empty if it can.

    A secret is a password or a file of keys. Each runtime asks this of every secret before it starts anything.
    """
    is_json = name.endswith(".json")
    value = content.decode(json.detect_encoding(content) if is_json else "utf-8", errors="replace")
    if not value.strip():
        return f"secret {name} is empty: put a password into its file"
    if not is_json and (reason := _ambiguity(value, is_password=not name.endswith(".pem"))):
        return f"secret {name} {reason}"
    if production and DEV_SECRET_MARK in value:
        return (
            f"secret {name} is a development secret, and ENVIRONMENT=production: make secrets of your own"
            " (make secrets DIR=~/quicksand-secrets), and name their directory in SECRETS"
        )
    return ""


def _ambiguity(value: str, *, is_password: bool) -> str:
    """The servers' scripts take the bytes of the first line. Services and exporters decode and trim it."""
    if value.startswith("\N{BYTE ORDER MARK}") or "\N{REPLACEMENT CHARACTER}" in value or "\0" in value:
        return "is not plain UTF-8: save its file as UTF-8 without a byte order mark"
    line = value.partition("\n")[0].removesuffix("\r")
    if is_password and [line] != line.strip().splitlines():
        return "has a blank or a line break around its password: save the password alone in the file's first line"
    return ""
