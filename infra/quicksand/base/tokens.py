"""Signs bearer tokens with the stack's key. The chassis verifies them in `http/authentication.py`."""

import json
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

lazy import jwt

from quicksand.base.errors import StackError

ALGORITHM = "ES256"
AUDIENCE = "quicksand"
ADMIN = "admin"
LIFETIME_SECONDS = 3600
DEV_KEY_MARK = "dev-only-"  # the id of the publicly known development key begins with this prefix


class Signer:
    """Issues tokens, and reuses each token for the first half of its lifetime."""

    def __init__(self, key_file: Path, *, production: bool = False) -> None:
        """Load the key. Raises `StackError` if it is unreadable, or is the public development key in production."""
        try:
            key = json.loads(key_file.read_bytes())
            self._key, self._kid = jwt.PyJWK(key, ALGORITHM), key["kid"]
        except (OSError, ValueError, LookupError, jwt.PyJWTError) as error:
            raise StackError(
                f"{key_file} holds no key to sign tokens with ({error}): start the stack: quicksand up"
            ) from None
        if production and self._kid.startswith(DEV_KEY_MARK):
            raise StackError(
                f"{key_file} is the development key, and ENVIRONMENT=production: replace it with a production key"
            )
        self._issued: dict[tuple[str, str, str], tuple[float, str]] = {}

    def of(self, subject: str, scope: str = "", claims: Mapping[str, object] | None = None) -> str:
        """Return a token for the user `subject`, from the cache if possible."""
        extra_claims = json.dumps(dict(claims), default=str) if claims else "{}"
        issued_at, token = self._issued.get((subject, scope, extra_claims), (0.0, ""))
        if time.time() - issued_at > LIFETIME_SECONDS / 2:
            token = self.sign({"sub": subject, **({"scope": scope} if scope else {}), **json.loads(extra_claims)})
            self._issued[subject, scope, extra_claims] = time.time(), token
        return token

    def header(self, subject: str, scope: str = "", claims: Mapping[str, object] | None = None) -> dict[str, str]:
        """Return the `Authorization` header for this user. The default scope of the user `admin` is `admin`."""
        return {"Authorization": f"Bearer {self.of(subject, scope or (ADMIN if subject == ADMIN else ''), claims)}"}

    def sign(self, claims: Mapping[str, Any], lifetime_seconds: float = LIFETIME_SECONDS) -> str:
        """Sign arbitrary claims. They override the standard ones, `exp` and `aud`.

        A token has no `iat` or `nbf`, which would make it invalid after the clock is set back.
        """
        standard = {"exp": int(time.time() + lifetime_seconds), "aud": AUDIENCE}
        return jwt.encode({**standard, **claims}, self._key, ALGORITHM, headers={"kid": self._kid})


def with_headers(defaults: Mapping[str, str], given: Mapping[str, str | None]) -> dict[str, str]:
    """Merge headers case-insensitively. A header in `given` replaces the default, and the value `None` removes it."""
    replaced = {name.lower() for name in given}
    kept = {name: value for name, value in defaults.items() if name.lower() not in replaced}
    return kept | {name: value for name, value in given.items() if value is not None}
