"""Reports logged errors to Sentry, if the service has installed the optional `sentry-sdk` 2 or 3."""

import builtins
import logging
import os
import re
import sys
from collections.abc import Collection
from typing import Any

from chassis.telemetry.logging import get_logger
from chassis.telemetry.masking import masked

# These fields of a log line hold no personal data, and become Sentry tags.
TAGS = ("service", "subject", "correlation_id", "event_id", "trace_id", "type", "effect", "timer", "row", "job")
# Matches one unit of redaction: a quoted text, or a word, including the punctuation of addresses and tokens.
TERM = re.compile(r"""(?<!\w)b?(['"])(.*?)\1(?!\w)|\w(?:[\w.@%+/-]*\w)?""")
PROSE = re.compile(r"[a-z]{1,20}")
PYTHON_NAMES = {"NoneType", *dir(builtins)}
MAX_MESSAGE_CHARACTERS = 500


def sentry_options() -> dict[str, Any]:
    """Return the arguments of `sentry_sdk.init` that a service uses by default. Needs `sentry-sdk`.

    Events have no local variables, request data or breadcrumbs. An exception's message keeps only unquoted lowercase
    words, a capitalized first word, and names from the code. The SDK instruments neither requests nor SQL statements.

    ```python
    sentry_sdk.init(**sentry_options(), sample_rate=0.5)
    ```
    """
    from sentry_sdk.consts import VERSION  # noqa: PLC0415  an optional library

    options = {"auto_enabling_integrations": False, "max_breadcrumbs": 0, "before_send": _redact_event}
    if VERSION.startswith("2."):
        return options | {"include_local_variables": False}
    return options | {"data_collection": {"stack_frame_variables": False, "user_info": False, "http_bodies": []}}


def start(environment: str) -> None:
    """Initialize the SDK if `SENTRY_DSN` is set, unless the service already has. Forward logged errors to the SDK."""
    dsn = os.environ.get("SENTRY_DSN")
    if not dsn and "sentry_sdk" not in sys.modules:
        return
    try:
        import sentry_sdk  # noqa: PLC0415  an optional library
        from sentry_sdk.integrations.logging import EventHandler  # noqa: PLC0415
    except ImportError:
        get_logger().warning("SENTRY_DSN has no effect: add sentry-sdk to this service's dependencies")
        return
    if dsn and not sentry_sdk.is_initialized():
        try:
            sentry_sdk.init(**sentry_options(), environment=os.environ.get("SENTRY_ENVIRONMENT") or environment)
        except ValueError:
            get_logger().warning("SENTRY_DSN is invalid, and has no effect: write it as https://KEY@HOST/PROJECT")
            return
    if sentry_sdk.get_client().get_integration("asyncpg"):
        get_logger().warning(
            "Sentry instruments every statement, which costs throughput and can send personal data:"
            " pass **chassis.telemetry.sentry_options() to sentry_sdk.init"
        )
    handler = EventHandler(logging.ERROR)
    handler.addFilter(lambda _: not _makes_events(sentry_sdk.get_client().get_integration("logging")))
    logging.getLogger().addHandler(handler)


def _makes_events(integration: object) -> bool:
    """Whether the SDK's logging integration reports errors itself. That is the default only in version 2."""
    return any(type(each).__name__ == "EventHandler" for each in getattr(integration, "__dict__", {}).values())


def _redact_event(event: dict[str, Any], _: object) -> Any:
    event.pop("request", None)
    extra = event.pop("extra", {})
    event["tags"] = {name: extra[name] for name in TAGS if extra.get(name)} | event.get("tags", {})
    if entry := event.get("logentry"):
        event["logentry"] = {"message": _redacted(entry.get("message", ""))}
    for exception in event.get("exception", {}).get("values", ()):
        frames = (exception.get("stacktrace") or {}).get("frames", ())
        code = {name for frame in frames for name in re.findall(r"\w+", frame.get("context_line") or "")}
        exception["value"] = _redacted(exception.get("value") or "", code | PYTHON_NAMES)
    return masked(event)


def _redacted(message: str, names: Collection[str] = ()) -> str:
    """Replace each term except plain words and `names` with `***`. Keep only the first line: others may quote rows."""

    def redact(term: re.Match[str]) -> str:
        word = term[0] if term.start() else term[0][0].lower() + term[0][1:]
        return term[0] if (term[2] or term[0]) in names or PROSE.fullmatch(word) else "***"

    return TERM.sub(redact, message.partition("\n")[0][:MAX_MESSAGE_CHARACTERS])
