"""Authenticates requests by a bearer token (RFC 6750): a signed JWT (RFC 7519) that is checked with public keys.

The keys come from a file, from an OpenID Connect issuer, or from both. The `kid` selects the key, and the key decides
the algorithm, whatever the token's header says. PyJWT checks the signature and the times.
"""

import math
import re
import time
from collections import OrderedDict
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

import jwt

from chassis.http.issuer import Issuer, unavailable
from chassis.http.keys import ALGORITHMS, AUDIENCE, KeyFile, TokenSettings, listed
from chassis.http.problems import ProblemError

HEADER = "Authorization"
ADMIN = "admin"
MAX_TOKEN_LENGTH = 16_384  # generous, because issuers list a user's roles and groups in the token
MAX_PRINCIPAL_LENGTH = 255  # OpenID Connect Core 1.0, section 2
# Excludes the characters that a database column or a log line cannot hold.
PRINCIPAL = re.compile(rf"[^\x00-\x1f\ud800-\udfff]{{1,{MAX_PRINCIPAL_LENGTH}}}")

ERROR_MESSAGES: dict[type[Exception], str] = {
    jwt.ExpiredSignatureError: "has expired; get a new one",
    jwt.ImmatureSignatureError: "is not valid yet",
    jwt.InvalidAlgorithmError: "is not signed with the algorithm of its key",
    jwt.InvalidSignatureError: "has a wrong signature",
    jwt.exceptions.InvalidSubjectError: "has a subject that is no string",
}


class _NotRead(frozenset[str]):
    """The scopes of an issuer's token while no claim is named: none. Many issuers grant any `scope` on request."""


@dataclass(frozen=True)
class Caller:
    """The authenticated caller of a request. A route gets it as `CurrentCaller`.

    For a bearer token, `principal` is the claim `sub`, and `claims` are the verified claims. `expires_at` is the Unix
    time from which the credential is rejected, and at which the caller's event streams end.

    Only a service's own authentication sets `tenant`: see `authenticated_by()`. Idempotency keys, the rate limit and
    the limit of streams are scoped to the principal and the tenant.
    """

    principal: str
    token: str = field(default="", repr=False)
    scopes: frozenset[str] = frozenset()
    expires_at: float = field(default=math.inf, compare=False)
    claims: Mapping[str, Any] = field(default_factory=dict, compare=False, repr=False)
    tenant: str | None = None

    @property
    def identity(self) -> str:
        """A string that is unique for the principal and the tenant."""
        return self.principal if self.tenant is None else f"{self.principal}\n{self.tenant}"

    def require(self, scope: str) -> None:
        """Raise `ProblemError` (403) if the caller lacks this scope."""
        if scope not in self.scopes:
            challenge = f'Bearer realm="quicksand", error="insufficient_scope", scope="{scope}"'
            detail = f"only a token with the scope '{scope}' may do this"
            if isinstance(self.scopes, _NotRead):
                detail += ", and the issuer's tokens have no scopes until QS_TOKEN_SCOPE_CLAIM names their claim"
            raise ProblemError(403, detail, headers={"WWW-Authenticate": challenge})


class _Source(NamedTuple):
    """A source of keys, and the names of the claims that hold the audience and the scopes in that source's tokens."""

    keys: KeyFile | Issuer
    audiences: list[str]
    audience_claim: str = "aud"
    scope_claim: str = "scope"


class _Checked(NamedTuple):
    """A cached caller, which is valid until its token expires or the signing key is replaced."""

    caller: Caller
    keys: KeyFile | Issuer
    kid: str
    key: jwt.PyJWK


class Authenticator:
    """Checks tokens and returns their callers. If there is an `issuer`, the calling code must run `issuer.run()`.

    With an issuer, the settings for algorithms and claims apply only to the issuer's tokens. Tokens signed with a key
    from the key file are then read with the default settings, because Quicksand's own tools create them that way.
    """

    known_tokens = 2_000  # how many verified tokens are cached, because checking a signature is expensive

    def __init__(self, settings: TokenSettings, *, production: bool) -> None:
        """Raises `SettingsError` if the key file or the issuer's settings cannot be used."""
        self.issuer = Issuer(settings, production=production) if settings.issuer else None
        self._settings = settings
        self._algorithms = listed(settings.algorithms)
        self._known: OrderedDict[str, _Checked] = OrderedDict()
        self._file: _Source | None = None
        if self.issuer is None:
            keys = KeyFile(settings.keys_file, production=production, algorithms=self._algorithms)
            self._file = _Source(keys, [settings.audience], settings.audience_claim, settings.scope_claim or "scope")
        elif settings.accept_keys_file == "always" or (
            settings.accept_keys_file == "development" and not production and settings.keys_file.exists()
        ):
            self._file = _Source(KeyFile(settings.keys_file, production=production), [AUDIENCE])

    async def caller(self, header: str | None) -> Caller:
        """Return the caller of an `Authorization` header. `claims` is left empty, as requests share cached callers.

        Raises `ProblemError`: 401 with the cause, or 503 if the source of the token's key is unavailable.
        """
        scheme, _, token = (header or "").partition(" ")
        token = token.lstrip()  # RFC 9110, 11.4 allows several spaces after the scheme
        if not token or scheme.lower() != "bearer":
            raise _unauthorized(f"{HEADER}: send a bearer token", invalid=False)
        if len(token) > MAX_TOKEN_LENGTH:
            raise _rejected(f"is longer than {MAX_TOKEN_LENGTH} characters")
        if known := self._known.get(token):
            if known.keys.find(known.kid) is known.key and known.caller.expires_at > time.time():
                self._known.move_to_end(token)
                return known.caller
            del self._known[token]
        try:
            checked = self._known[token] = await self._check(token)
        except jwt.MissingRequiredClaimError as error:
            raise _rejected(f"lacks the claim {error.claim}") from None
        except (jwt.InvalidTokenError, ValueError, TypeError, ArithmeticError, RecursionError) as error:
            raise _rejected(ERROR_MESSAGES.get(type(error), "cannot be read as a JWT")) from None
        if len(self._known) > self.known_tokens:
            self._known.popitem(last=False)
        return checked.caller

    async def _check(self, token: str) -> _Checked:
        head = jwt.get_unverified_header(token)
        if head.get("alg") not in ALGORITHMS:
            raise self._other_algorithm()
        if (kid := head.get("kid")) is None:
            raise _rejected("has no kid that names the key of its signature")
        if self._file and (key := self._file.keys.find(kid)):
            return self._read(token, self._file, kid, key)
        if head["alg"] not in self._algorithms:
            raise self._other_algorithm()
        if self.issuer:
            # Check `iss` before the signature, so that another issuer's tokens cause no fetch of keys. The signature
            # check that follows also covers this claim.
            if jwt.decode(token, options={"verify_signature": False}).get("iss") != self.issuer.url:
                raise _rejected(f"is not from the issuer {self.issuer.url}")
            if key := await self.issuer.look_up(kid):
                settings = self._settings
                source = _Source(self.issuer, listed(settings.audience), settings.audience_claim, settings.scope_claim)
                return self._read(token, source, kid, key)
        elif self._file and self._file.keys.failure:
            raise unavailable()
        raise _rejected("has a signature by an unknown key")

    def _read(self, token: str, source: _Source, kid: str, key: jwt.PyJWK) -> _Checked:
        leeway = self._settings.leeway_seconds
        claims = jwt.decode(
            token, key, [key.algorithm_name], leeway=leeway, options={"require": ["exp", "sub"], "verify_aud": False}
        )
        if (audience := _claim(claims, source.audience_claim)) is None:
            raise jwt.MissingRequiredClaimError(source.audience_claim)
        if set(_strings(audience)).isdisjoint(source.audiences):
            raise _rejected("is for another audience")
        if not PRINCIPAL.fullmatch(claims["sub"]):
            raise _unauthorized(
                f"{HEADER}: the subject has control characters, or not 1 to {MAX_PRINCIPAL_LENGTH} characters"
            )
        scopes = _scopes(_claim(claims, source.scope_claim)) if source.scope_claim else _NotRead()
        return _Checked(Caller(claims["sub"], token, scopes, int(claims["exp"]) + leeway), source.keys, kid, key)

    def _other_algorithm(self) -> ProblemError:
        return _rejected(f"is not signed with an accepted algorithm ({', '.join(self._algorithms)})")


def _claim(claims: Mapping[str, Any], name: str) -> object:
    """Return the claim with exactly this name (a URL has dots too), or else treat the name as a dotted path."""
    if name in claims:
        return claims[name]
    found: object = claims
    for step in name.split("."):
        found = found.get(step) if isinstance(found, dict) else None
    return found


def _scopes(claim: object) -> frozenset[str]:
    """Parse scopes from a space-separated string, a list, or Zitadel's mapping of roles to organizations."""
    if isinstance(claim, dict):
        return frozenset(role for role, grants in claim.items() if isinstance(grants, dict) and grants)
    return frozenset(claim.split() if isinstance(claim, str) else _strings(claim))


def _strings(claim: object) -> list[str]:
    """Convert a claim that is a string or a list of strings to a list."""
    return [each for each in (claim if isinstance(claim, list) else [claim]) if isinstance(each, str)]


def _rejected(cause: str) -> ProblemError:
    return _unauthorized(f"{HEADER}: the token {cause}")


def _unauthorized(detail: str, *, invalid: bool = True) -> ProblemError:
    error = ', error="invalid_token"' if invalid else ""
    return ProblemError(401, detail, headers={"WWW-Authenticate": f'Bearer realm="quicksand"{error}'})
