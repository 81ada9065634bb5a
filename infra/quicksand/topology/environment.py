"""Reads the topology commands' settings and secrets from the environment. A misspelt variable is an error."""

import os
from pathlib import Path

from quicksand.base.secret_files import secret_problem

KNOWN = {"QS_SECRETS_DIR", "QS_MANAGEMENT_URL"}


def reject_unknown_settings() -> None:
    """Raise `SystemExit` naming every `QS_` variable that no command here reads."""
    unknown = sorted(name for name in os.environ if name.startswith("QS_") and name not in KNOWN)
    if unknown:
        raise SystemExit(f"unknown setting {', '.join(unknown)}: remove it or correct its spelling")


def secrets_directory() -> Path:
    return Path(os.environ.get("QS_SECRETS_DIR", "/run/secrets"))


def secret(user: str) -> str:
    return read_secret(secrets_directory() / f"{user}_password")


def read_secret(file: Path) -> str:
    """Return the password in a file. Raises `SystemExit` if the file is missing, unreadable or invalid."""
    try:
        content = file.read_bytes()
    except OSError as error:
        raise SystemExit(
            f"secret {file.name} cannot be read ({error.strerror}): let its file be readable for everybody (chmod 644)"
            " in a directory that is yours alone"
        ) from None
    if reason := secret_problem(file.name, content, production=os.environ.get("ENVIRONMENT") == "production"):
        raise SystemExit(reason)
    return content.decode(errors="replace").partition("\n")[0].strip()  # during a rotation, line 2 is the old password
