"""Tokens, signed with the stack's key. The chassis checks them in `http/authentication.py`."""

import json
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from quicksand.base.errors import StackError

ALGORITHM = "ES256"
AUDIENCE = "quicksand"
ADMIN = "admin"
LIFETIME_SECONDS = 3600
DEV_KEY_MARK = "dev-only-"


class Signer:
    """Issues tokens; one that was issued is handed out again for the first half of its life."""

    def __init__(self, key_file: Path, *, production: bool = False) -> None:
        """Raises `StackError`; in production also for the committed key, with which everybody can sign."""
        import jwt  # noqa: PLC0415  `quicksand status` starts without it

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
        self._issued: dict[tuple[str, str], tuple[float, str]] = {}

    def of(self, subject: str, scope: str = "") -> str:
        issued_at, token = self._issued.get((subject, scope), (0.0, ""))
        if time.time() - issued_at > LIFETIME_SECONDS / 2:
            token = self.sign({"sub": subject, **({"scope": scope} if scope else {})})
            self._issued[subject, scope] = time.time(), token
        return token

    def header(self, subject: str) -> dict[str, str]:
        """The header that this user sends. The user `admin` has the scope of that name."""
        return {"Authorization": f"Bearer {self.of(subject, ADMIN if subject == ADMIN else '')}"}

    def sign(self, claims: Mapping[str, Any], lifetime_seconds: float = LIFETIME_SECONDS) -> str:
        """Any claims; they come before those that are always there."""
        import jwt  # noqa: PLC0415  likewise

        now = time.time()
        always = {"iat": int(now), "nbf": int(now), "exp": int(now + lifetime_seconds), "aud": AUDIENCE}
        return jwt.encode({**always, **claims}, self._key, ALGORITHM, headers={"kid": self._kid})
