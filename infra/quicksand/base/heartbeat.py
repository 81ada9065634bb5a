"""The heartbeat: the alert Watchdog always fires, and Alertmanager sends it to the URL in HEARTBEAT_URL_FILE."""

import re
from pathlib import Path

from quicksand.base import env_file
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError

SEVERITY = "none"  # Watchdog's; it reports no problem, so whatever reads alerts leaves it out
VARIABLE = "HEARTBEAT_URL_FILE"
DEFAULT = "infra/compose/no-heartbeat"
IN_COMPOSE = f"${{{VARIABLE}:-{DEFAULT}}}"
URL = re.compile(rb"https?://[\w\[][!-~]*\s*")


def file() -> Path | None:
    """Return the file that the variable names, in the shell or else in .env. Raises `StackError` for a bad file."""
    if not (value := env_file.setting(VARIABLE)):
        return None
    if "://" in value:  # the message must not repeat the secret
        raise StackError(f"{VARIABLE} is a URL: save the URL in a file, and name that file")
    found = CHECKOUT / env_file.path(value)
    try:
        content = found.read_bytes()
    except OSError as error:
        raise StackError(
            f"{VARIABLE} names {found}, which cannot be read ({error.strerror}): correct it, in .env or in the shell"
        ) from None
    if not URL.fullmatch(content):
        raise StackError(f"{VARIABLE} names {found}, which is not one line with an http or https URL: correct the file")
    return found
