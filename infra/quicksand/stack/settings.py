"""Parses and merges the settings that `quicksand up` passes to services, keyed by service and variable."""

from quicksand.base import login
from quicksand.base.errors import StackError
from quicksand.base.services import SERVICES
from quicksand.stack.stack import Settings


def parse(texts: list[str]) -> dict[str, dict[str, str]]:
    """Parse command-line arguments of the form `SERVICE.QS_NAME=value`."""
    settings: dict[str, dict[str, str]] = {}
    for text in texts:
        target, equals, value = text.partition("=")
        service, dot, name = target.partition(".")
        if not (equals and dot and name):
            raise StackError(f"'{text}' is no setting: write it as SERVICE.QS_NAME=value")
        settings.setdefault(service, {})[name] = value
    return settings


def require_development(*, in_production: bool) -> None:
    """Raise `StackError` for a stack in production, whose services must not get temporary settings."""
    if in_production:
        raise StackError("no service gets other settings for a while in production: use a stack of your own")


def with_otlp_endpoints(settings: Settings, endpoint: str | None, logs: str | None = None) -> Settings:
    """Return the settings plus the OTLP endpoints for every service's traces and logs, if any are given."""
    wanted = {name: url for name, url in (("QS_OTLP_ENDPOINT", endpoint), ("QS_OTLP_LOGS_ENDPOINT", logs)) if url}
    if not wanted:
        return settings
    return {**settings, **{name: {**wanted, **settings.get(name, {})} for name in SERVICES}}


def with_login(settings: Settings) -> Settings:
    """Add the variables from the shell and .env to the settings. A service's own values win, as under Compose."""
    common, shared = login.given(*login.EVERY_SERVICE), {"edge": login.given(*login.EDGE)}
    for name, service in SERVICES.items():
        declared = service.environment | service.overrides.get("native", {})
        shared[name] = {variable: value for variable, value in common.items() if variable not in declared}
        shared[name] |= service.passed("native")
    return {**settings, **{name: {**found, **settings.get(name, {})} for name, found in shared.items() if found}}
