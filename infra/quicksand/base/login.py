"""Stack-wide settings for OpenID Connect, CORS, HSTS and telemetry, read from the shell or from .env."""

import re

from quicksand.base import env_file
from quicksand.base.errors import StackError

CORS = "QS_CORS_ORIGINS"
HSTS = "EDGE_HSTS"
ISSUER = "QS_TOKEN_ISSUER"
# The login settings that a front end needs, by their keys in the settings.json that the edge serves.
FOR_BROWSERS = {
    "issuer": ISSUER,
    "audience": "QS_TOKEN_AUDIENCE",
    "client_id": "QS_LOGIN_CLIENT_ID",
    "scope": "QS_LOGIN_SCOPE",
}
BEHIND_PROXY = ("EDGE_TRUSTED_PROXIES", "EDGE_PROXY_HOPS", "EDGE_KEEP_ALIVE_SECONDS")
EDGE = (HSTS, *BEHIND_PROXY, CORS, *FOR_BROWSERS.values())  # passed to the edge
TOKENS = (
    ISSUER,
    "QS_TOKEN_AUDIENCE",
    "QS_TOKEN_AUDIENCE_CLAIM",
    "QS_TOKEN_SCOPE_CLAIM",
    "QS_TOKEN_ALGORITHMS",
    "QS_TOKEN_LEEWAY_SECONDS",
    "QS_TOKEN_REFRESH_SECONDS",
    "QS_TOKEN_KEYS_URL",
    "QS_TOKEN_CA_FILE",
    "QS_TOKEN_ACCEPT_KEYS_FILE",
)
TELEMETRY = (
    "OTEL_SDK_DISABLED",
    "OTEL_RESOURCE_ATTRIBUTES",
    "OTEL_TRACES_EXPORTER",
    "OTEL_TRACES_SAMPLER",
    "OTEL_TRACES_SAMPLER_ARG",
    "OTEL_LOGS_EXPORTER",
    "OTEL_EXPORTER_OTLP_ENDPOINT",
    "OTEL_EXPORTER_OTLP_HEADERS",
    "OTEL_EXPORTER_OTLP_PROTOCOL",
    "OTEL_EXPORTER_OTLP_COMPRESSION",
    "OTEL_EXPORTER_OTLP_TIMEOUT",
    "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT",
    "OTEL_EXPORTER_OTLP_TRACES_HEADERS",
    "OTEL_EXPORTER_OTLP_LOGS_ENDPOINT",
    "OTEL_EXPORTER_OTLP_LOGS_HEADERS",
    "SENTRY_DSN",
    "SENTRY_ENVIRONMENT",
    "SENTRY_RELEASE",
)
EVERY_SERVICE = (*TOKENS, *TELEMETRY)  # passed to every service; keep in sync with infra/compose/common.yml
ORIGIN = re.compile(r"\*|[a-z][a-z0-9+.-]*://([a-z0-9_.-]+|\[[0-9a-f:]+\])(:[0-9]+)?/?", re.IGNORECASE | re.ASCII)
DEFAULT_PORT = re.compile(r"(http://.*:80|https://.*:443)/?", re.IGNORECASE)


def given(*names: str) -> dict[str, str]:
    """Return the named variables that have a non-empty value. The shell overrides .env."""
    found = env_file.settings()
    return {name: found[name] for name in names if found.get(name)}


def is_production() -> bool:
    """Whether the shell, or else .env, sets ENVIRONMENT=production."""
    return env_file.setting("ENVIRONMENT") == "production"


def check_hsts() -> None:
    """Raise `StackError` for an HSTS policy that browsers would ignore."""
    policy = env_file.setting(HSTS)
    if policy and not re.fullmatch(r"max-age=[0-9]+(; *(includeSubDomains|preload))*", policy, re.IGNORECASE):
        raise StackError(f"{HSTS}={policy} is invalid: write max-age=SECONDS, optionally with '; includeSubDomains'")


def check_origins(origins: str | None = None) -> None:
    """Raise `StackError` for a CORS origin that no browser would send. `origins` defaults to QS_CORS_ORIGINS."""
    for origin in re.findall(r"[^ ,]+", env_file.setting(CORS) if origins is None else origins):
        if not ORIGIN.fullmatch(origin) or DEFAULT_PORT.fullmatch(origin):
            raise StackError(
                f"{CORS} has '{origin}', which no browser sends as its origin: write scheme, host, and a port unless it"
                " is the default, as in https://app.example,http://localhost:5173"
            )
