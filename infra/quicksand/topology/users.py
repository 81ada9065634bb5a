"""Renders the definitions that a broker loads at boot: users with password hashes, and their permissions.

The users are rendered from secret files at every start, so git holds no password, and a new password applies at boot.
"""

import base64
import hashlib
import os
import sys

from quicksand.topology.environment import reject_unknown_settings, secret
from quicksand.topology.files import Definitions, Row, dump_definitions, users_of

TAGS: dict[str, list[str]] = {"monitor": ["monitoring"], "topology": ["administrator"]}


def password_hash(password: str, salt: bytes) -> str:
    """Hash a password in RabbitMQ's format: base64 of the 4-byte salt followed by SHA-256(salt + password)."""
    return base64.b64encode(salt + hashlib.sha256(salt + password.encode()).digest()).decode()


def user(name: str, password: str, salt: bytes) -> Row:
    """Return a user's definition. Services have no tag, and so no access to the management API."""
    return {
        "name": name,
        "password_hash": password_hash(password, salt),
        "hashing_algorithm": "rabbit_password_hashing_sha256",
        "tags": TAGS.get(name, []),
    }


def boot_definitions(definitions: Definitions, users: list[Row] | None = None) -> Definitions:
    """Return the definitions needed before any client connects. Raises `SystemExit` if a secret is missing.

    Exchanges are included, because RabbitMQ 4.3.1 and later do not boot with a topic permission on a missing exchange.
    """
    return {
        "users": users or [user(name, secret(name), os.urandom(4)) for name in users_of(definitions)],
        "vhosts": definitions["vhosts"],
        "permissions": definitions["permissions"],
        "exchanges": definitions["exchanges"],
        "topic_permissions": definitions["topic_permissions"],
    }


def run(definitions: Definitions) -> int:
    reject_unknown_settings()
    sys.stdout.write(dump_definitions(boot_definitions(definitions)))
    return 0
