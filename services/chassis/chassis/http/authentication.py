"""Authenticates requests by a bearer token (RFC 6750): a signed JWT (RFC 7519) that is checked with public keys.

The algorithm is fixed, whatever the token's header says. The `kid` selects the key. `exp`, `aud` and `sub` are
required. PyJWT checks the token.
"""

import re
import time
from collections import OrderedDict
from dataclasses import dataclass
from typing import Any

import jwt

from chassis.http.keys import ALGORITHM, KeyFile, TokenSettings
from chassis.http.problems import ProblemError
from chassis.messaging.events import PLAIN

HEADER = "Authorization"
ADMIN = "admin"
MAX_TOKEN_LENGTH = 4096
MAX_PRINCIPAL_LENGTH = 100
LEEWAY_SECONDS = 5  # tolerated difference to the issuer's clock
REQUIRED = ("exp", "aud", "sub")

WRONG: dict[type[Exception], str] = {
    jwt.ExpiredSignatureError: "has expired; get a new one",
    jwt.ImmatureSignatureError: "is not valid yet",
    jwt.InvalidAudienceError: "is for another audience",
    jwt.InvalidAlgorithmError: f"is not signed with {ALGORITHM}",
    jwt.InvalidSignatureError: "has a wrong signature",
    jwt.MissingRequiredClaimError: f"lacks one of the claims {', '.join(REQUIRED)}",
}


@dataclass(frozen=True)
class Caller:
    """The authenticated caller: the token's subject and scopes, and the token itself for requests to other services."""

    principal: str
    token: str
    scopes: frozenset[str] = frozenset()

    def require(self, scope: str) -> None:
        """Raise `ProblemError` (403) if the token lacks this scope."""
        if scope not in self.scopes:
            challenge = f'Bearer realm="quicksand", error="insufficient_scope", scope="{scope}"'
            raise ProblemError(
                403, f"only a token with the scope '{scope}' may do this", headers={"WWW-Authenticate": challenge}
            )


class Authenticator:
    """Checks tokens and returns their callers."""

    known_tokens = 2_000  # checked tokens that are cached, because checking a signature is expensive

    def __init__(self, settings: TokenSettings, *, production: bool) -> None:
        self._audience = settings.audience
        self._keys = KeyFile(settings.keys_file, production=production)
        self._known: OrderedDict[str, tuple[jwt.PyJWK, dict[str, Any]]] = OrderedDict()

    def caller(self, header: str | None) -> Caller:
        """The caller with this `Authorization` header. Raises `ProblemError` (401)."""
        scheme, _, token = (header or "").partition(" ")
        token = token.lstrip()  # RFC 9110, 11.4: one blank or more
        if not token or scheme.lower() != "bearer":
            raise _unauthorized(f"{HEADER}: send a bearer token", invalid=False)
        if len(token) > MAX_TOKEN_LENGTH:
            raise _unauthorized(f"{HEADER}: the token is longer than {MAX_TOKEN_LENGTH} characters")
        try:
            claims = self._claims(token)
        except (jwt.InvalidTokenError, ValueError, TypeError, ArithmeticError, RecursionError) as error:
            raise _unauthorized(f"{HEADER}: the token {WRONG.get(type(error), 'cannot be read')}") from None
        principal, scope = claims["sub"], claims.get("scope", "")
        if len(principal) > MAX_PRINCIPAL_LENGTH or not re.fullmatch(PLAIN, principal):
            raise _unauthorized(
                f"{HEADER}: the subject has control characters or is longer than {MAX_PRINCIPAL_LENGTH} characters"
            )
        return Caller(principal, token, frozenset(scope.split()) if isinstance(scope, str) else frozenset())

    def _claims(self, token: str) -> dict[str, Any]:
        """The token's claims. A cached token is valid until it expires or its key is replaced."""
        if known := self._known.get(token):
            key, claims = known
            if self._keys.find(key.key_id) is key and int(claims["exp"]) > time.time() - LEEWAY_SECONDS:
                self._known.move_to_end(token)
                return claims
            del self._known[token]
        key, claims = self._checked(token)
        self._known[token] = key, claims
        if len(self._known) > self.known_tokens:
            self._known.popitem(last=False)
        return claims

    def _checked(self, token: str) -> tuple[jwt.PyJWK, dict[str, Any]]:
        head = jwt.get_unverified_header(token)
        if head.get("alg") != ALGORITHM:
            raise jwt.InvalidAlgorithmError
        if (key := self._keys.find(head.get("kid"))) is None:
            raise jwt.InvalidSignatureError
        claims: dict[str, Any] = jwt.decode(
            token,
            key,
            algorithms=[ALGORITHM],
            audience=self._audience,
            leeway=LEEWAY_SECONDS,
            options={"require": list(REQUIRED)},
        )
        return key, claims


def _unauthorized(detail: str, *, invalid: bool = True) -> ProblemError:
    error = ', error="invalid_token"' if invalid else ""
    return ProblemError(401, detail, headers={"WWW-Authenticate": f'Bearer realm="quicksand"{error}'})
