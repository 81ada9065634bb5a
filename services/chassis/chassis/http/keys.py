"""The public keys for checking tokens: a JWKS file (RFC 7517) that is reloaded when it changes.

Keys can be rotated without a restart: add the new key, wait a second, sign tokens with it, and remove the old key when
its last token has expired.
"""

import json
import os
import time
from pathlib import Path
from typing import Any

import jwt
from pydantic import Field

from chassis.runtime import SettingsError, SettingsGroup
from chassis.runtime.settings import DEV_SECRET_MARK, secrets_directory
from chassis.telemetry import get_logger

ALGORITHM = "ES256"
Keys = dict[str, jwt.PyJWK]


class TokenSettings(SettingsGroup):
    """The keys and the audience for checking bearer tokens."""

    keys_file: Path = Field(
        default_factory=lambda: secrets_directory() / "token_keys.json",
        description="the public keys of tokens, a JWKS; by default `token_keys.json` in `QS_SECRETS_DIR`",
    )
    audience: str = Field(default="quicksand", min_length=1, description="the required audience of tokens")


class KeyFileError(ValueError):
    """The file is not a JWKS of public ES256 keys. The message gives the reason."""


class KeyFile:
    """The keys by `kid`. If the file becomes unreadable or invalid, the old keys stay valid, and an error is logged."""

    look_seconds = 1.0  # between checks whether the file has changed

    def __init__(self, path: Path, *, production: bool = False) -> None:
        """Read the file. Raises `SettingsError` if it cannot be used."""
        self._path = path
        self._production = production
        self._looked_at = time.monotonic()
        try:
            self._seen = self._mark()
            self._keys = self._read()
        except (OSError, KeyFileError) as error:
            raise SettingsError(f"wrong settings: token_keys_file {path}: {error}") from None

    def find(self, kid: object) -> jwt.PyJWK | None:
        """The key with this `kid`, or `None`. Checks the file for changes once a second."""
        if time.monotonic() - self._looked_at >= self.look_seconds:
            self._looked_at = time.monotonic()
            self._look()
        return self._keys.get(kid) if isinstance(kid, str) else None

    def _look(self) -> None:
        try:
            if (mark := self._mark()) != self._seen:
                self._seen = mark
                self._keys = self._read()
                get_logger().info("reloaded the token keys", kids=sorted(self._keys))
        except (OSError, KeyFileError) as error:
            get_logger().error(
                "the token keys cannot be read; the old ones stay valid", file=str(self._path), error=str(error)
            )

    def _mark(self) -> tuple[int, int, int]:
        stat = os.stat(self._path)  # noqa: PTH116  follows a secret mount's links, as reading does
        return stat.st_mtime_ns, stat.st_size, stat.st_ino

    def _read(self) -> Keys:
        keys = parse(self._path.read_bytes())
        if self._production and any(kid.startswith(DEV_SECRET_MARK) for kid in keys):
            raise KeyFileError("holds a development key; use keys of your own in production")
        return keys


def parse(text: str | bytes) -> Keys:
    """Parse a JWKS. Raises `KeyFileError`."""
    try:
        documents: list[dict[str, Any]] = json.loads(text)["keys"]
        keys = {document["kid"]: _public(document) for document in documents}
    except (ValueError, LookupError, TypeError, AttributeError, jwt.PyJWTError) as error:
        raise KeyFileError(f"is no JWKS of public {ALGORITHM} keys that have a kid ({error})") from None
    if not keys:
        raise KeyFileError("holds no key")
    return keys


def _public(document: dict[str, Any]) -> jwt.PyJWK:
    if "d" in document:
        raise KeyFileError("holds a private key; services get public keys only")
    if (document["kty"], document["crv"]) != ("EC", "P-256"):
        raise KeyFileError(f"holds a key that is not for {ALGORITHM}")
    return jwt.PyJWK(document, ALGORITHM)
