"""Derives the two broker secrets that have no file in the secrets directory: the users, and the Erlang cookie.

The derivation is deterministic, so that a redeployment with the same passwords changes nothing.
"""

import hashlib
import hmac
from pathlib import Path

from quicksand.base import passwords
from quicksand.topology.files import dump_definitions, read_definitions, users_of
from quicksand.topology.users import boot_definitions, user


def write(secrets: Path, directory: Path) -> None:
    for name, text in rendered(secrets).items():
        (directory / name).write_text(text)


def rendered(secrets: Path) -> dict[str, str]:
    """Return the content of both secrets, by file name."""
    definitions = read_definitions()
    found = {name: passwords.read(secrets, name) for name in users_of(definitions)}
    users = [user(name, password, _derived(password, name)[:4]) for name, password in found.items()]
    return {"users.json": dump_definitions(boot_definitions(definitions, users)), "cookie": cookie(secrets)}


def cookie(secrets: Path) -> str:
    """Derive the cookie from the administrator's password. That is safe, because the password grants full control."""
    return _derived(passwords.read(secrets, "topology"), "cookie").hex()


def _derived(password: str, purpose: str) -> bytes:
    return hmac.digest(password.encode(), purpose.encode(), hashlib.sha256)
