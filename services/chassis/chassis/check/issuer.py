"""Checks that the OpenID Connect issuer publishes keys that the service can use."""

from chassis.check.findings import Finding
from chassis.http.issuer import Issuer, IssuerError
from chassis.http.keys import TokenSettings
from chassis.runtime import SettingsError


async def check(settings: TokenSettings, *, production: bool) -> list[Finding]:
    try:
        keys = await Issuer(settings, production=production).fetch()
    except (IssuerError, SettingsError) as error:
        return [Finding(ok=False, sentence=f"the issuer of tokens cannot be used: {error}")]
    algorithms = ", ".join(sorted({key.algorithm_name for key in keys.values()}))
    scopes = "" if settings.scope_claim else "; its tokens have no scopes until QS_TOKEN_SCOPE_CLAIM names their claim"
    return [Finding(ok=True, sentence=f"the issuer {settings.issuer} publishes keys for {algorithms}{scopes}")]
