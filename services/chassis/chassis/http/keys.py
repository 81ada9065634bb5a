"""The settings and public keys for checking tokens. The keys are a JWKS (RFC 7517), and a key file is reloaded.

Keys can be rotated without a restart: add the new key, wait a second, sign tokens with it, and give the old key an
`exp`: the UNIX time at which its last token expires.
"""

import json
import os
import time
from collections.abc import Sequence
from math import inf
from pathlib import Path
from typing import Any, Literal, Self
from urllib.parse import urlsplit

import jwt
from pydantic import Field, field_validator, model_validator

from chassis.runtime import SettingsError, SettingsGroup
from chassis.runtime.settings import DEV_SECRET_MARK, secrets_directory
from chassis.telemetry import get_logger

ALGORITHM = "ES256"  # the algorithm of the key that Quicksand generates
AUDIENCE = "quicksand"
LEEWAY_SECONDS = 5
# The `kty` and `crv` of each algorithm's keys. HMAC is excluded, because its shared key would let any service issue
# tokens.
KEY_TYPES = {"RS256": ("RSA", None), "PS256": ("RSA", None), "ES256": ("EC", "P-256"), "EdDSA": ("OKP", "Ed25519")}
ALGORITHMS = tuple(KEY_TYPES)
Keys = dict[str, jwt.PyJWK]


class TokenSettings(SettingsGroup):
    """The sources of accepted bearer tokens, and the claims to read from them."""

    keys_file: Path = Field(
        default_factory=lambda: secrets_directory() / "token_keys.json",
        description="the public keys of tokens, a JWKS; by default `token_keys.json` in `QS_SECRETS_DIR`",
    )
    audience: str = Field(
        default=AUDIENCE,
        min_length=1,
        description="the required audience of tokens; with an issuer, one of a comma-separated list",
    )
    issuer: str = Field(
        default="", description="URL of an OpenID Connect issuer, exactly as in its tokens' `iss`; empty: none"
    )
    audience_claim: str = Field(default="aud", min_length=1, description="the claim that has the audience")
    scope_claim: str = Field(
        default="",
        description="the claim that has the scopes; a dot leads into an object. Empty: an issuer's tokens have no"
        " scopes, and the key file's have those in `scope`",
    )
    algorithms: str = Field(default=",".join(ALGORITHMS), description="the accepted signature algorithms")
    leeway_seconds: float = Field(
        default=LEEWAY_SECONDS, ge=0, le=300, description="tolerated clock skew for `exp`, `nbf` and `iat`"
    )
    refresh_seconds: float = Field(
        default=300,
        ge=1,
        le=86_400,
        description="between fetches of the issuer's keys; a key that it has removed is accepted for so long",
    )
    keys_url: str = Field(default="", description="URL of the issuer's JWKS; empty: found by discovery")
    ca_file: str = Field(default="", description="the CAs of the issuer's certificate, in PEM; empty: the system's")
    accept_keys_file: Literal["development", "always", "never"] = Field(
        default="development",
        description="when the key file counts beside an issuer: in `development`, `always` or `never`",
    )

    @field_validator("issuer", "keys_url")
    @classmethod
    def check_url(cls, value: str) -> str:
        url = urlsplit(value)
        if url.username is not None:
            raise ValueError("has a user name: remove it, as an issuer's keys are public")
        if value and not (url.scheme in {"http", "https"} and url.hostname and value.split() == [value]):
            raise ValueError(f"'{value}' is not a URL such as https://login.example/realms/main")
        return value

    @field_validator("algorithms")
    @classmethod
    def check_algorithms(cls, value: str) -> str:
        if not listed(value) or not set(listed(value)) <= KEY_TYPES.keys():
            raise ValueError(f"is '{value}': list one or more of {', '.join(ALGORITHMS)}")
        return value

    @model_validator(mode="after")
    def check_issuer(self) -> Self:
        if (self.keys_url or self.ca_file) and not self.issuer:
            raise ValueError("has a URL or a CA for an issuer's keys, but no issuer: set QS_TOKEN_ISSUER, too")
        return self


def listed(setting: str) -> list[str]:
    """The items of a comma-separated list."""
    return [item for item in map(str.strip, setting.split(",")) if item]


class KeySetError(ValueError):
    """A document is not a JWKS with a usable key. The message gives the reason."""


class NoKeyError(KeySetError):
    """A document is a JWKS, but has no usable key."""


class KeyFile:
    """The keys by `kid`. While the file is missing, unreadable or invalid, there are none: it may have revoked any."""

    check_seconds = 1.0  # the interval between checks of the file for changes

    def __init__(self, path: Path, *, production: bool = False, algorithms: Sequence[str] = ALGORITHMS) -> None:
        """Read the file. Raises `SettingsError` if it cannot be used."""
        self.failure = ""  # why the file has no keys now
        self._path = path
        self._production = production
        self._algorithms = algorithms
        self._checked_at = time.monotonic()
        try:
            self._loaded_stamp = self._stamp()
            self._keys, self._ends = self._read()
        except (OSError, KeySetError) as error:
            raise SettingsError(f"wrong settings: token_keys_file {path}: {error}") from None

    def find(self, kid: object) -> jwt.PyJWK | None:
        """The key with this `kid`, or `None`, also after the key's `exp`. Checks the file for changes once a second."""
        if self.failure or time.monotonic() - self._checked_at >= self.check_seconds:
            self._checked_at = time.monotonic()
            self._reload_if_changed()
        return self._keys.get(kid) if isinstance(kid, str) and time.time() < self._ends.get(kid, inf) else None

    def _reload_if_changed(self) -> None:
        try:
            if (stamp := self._stamp()) != self._loaded_stamp or self.failure:
                (self._keys, self._ends), self._loaded_stamp, self.failure = self._read(), stamp, ""
                get_logger().info("reloaded the token keys", kids=sorted(self._keys))
        except (OSError, KeySetError) as error:
            if str(error) != self.failure:
                get_logger().error(
                    "the token keys cannot be read; none is valid", file=str(self._path), error=str(error)
                )
            self._keys, self.failure = {}, str(error)

    def _stamp(self) -> tuple[int, int, int]:
        stat = os.stat(self._path)  # noqa: PTH116  follows a secret mount's links, as reading does
        return stat.st_mtime_ns, stat.st_size, stat.st_ino

    def _read(self) -> tuple[Keys, dict[str, float]]:
        """Return the keys, and the UNIX time at which each expires."""
        keys = parse(text := self._path.read_bytes(), self._algorithms)
        if self._production and any(kid.startswith(DEV_SECRET_MARK) for kid in keys):
            raise KeySetError("holds a development key; replace it in production")
        documents = (each for each in json.loads(text)["keys"] if isinstance(each, dict))
        ends = {str(each.get("kid")): each["exp"] for each in documents if "exp" in each}
        if not all(type(end) in {int, float} for end in ends.values()):
            raise KeySetError("has a key whose exp is not a number: write it as a UNIX time")
        return keys, ends


def parse(text: str | bytes, algorithms: Sequence[str]) -> Keys:
    """Parse a JWKS, and return its signature keys for these algorithms, by `kid`. Skips other keys (RFC 7517, 5).

    Raises `KeySetError` if there is no usable key, or if any key is private.
    """
    try:
        documents = [each for each in json.loads(text)["keys"] if isinstance(each, dict)]
    except ValueError, LookupError, TypeError, RecursionError:
        raise KeySetError('is no JWKS: it must be a JSON object with a list "keys"') from None
    if any("d" in document for document in documents):
        raise KeySetError("holds a private key; services get public keys only")
    keys = {document["kid"]: key for document in documents if (key := _usable(document, algorithms))}
    if not keys:
        raise NoKeyError(
            f"holds no usable key: it needs a signature key with a kid, for one of {', '.join(algorithms)}"
            " (RSA with at least 2048 bits)"
        )
    return keys


def _usable(document: dict[str, Any], algorithms: Sequence[str]) -> jwt.PyJWK | None:
    """Return the key if usable, bound to one algorithm (RFC 8725, 3.1): its `alg`, or else the first that fits."""
    kind = document.get("kty"), document.get("crv")
    fitting = [name for name in algorithms if KEY_TYPES[name] == kind and document.get("alg", name) == name]
    try:
        verifies = document.get("use", "sig") == "sig" and "verify" in document.get("key_ops", ["verify"])
        if not (fitting and verifies and isinstance(document.get("kid"), str)):
            return None
        key = jwt.PyJWK(document, fitting[0])
    except jwt.PyJWTError, ValueError, LookupError, TypeError, AttributeError:
        return None
    return None if key.Algorithm.check_key_length(key.key) else key
