"""Reports logged errors to Sentry, if the service has installed the optional `sentry-sdk` 2 or 3.

What the SDK sends is redacted, also if the service has initialized the SDK itself.
"""

import builtins
import logging
import os
import re
import sys
from collections.abc import Callable, Collection
from dataclasses import dataclass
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

OFF = {"mode": "off"}
# The SDK's options that keep it from collecting values, for version 2 and for version 3.
COLLECT_NOTHING = {"include_local_variables": False, "send_default_pii": False, "max_request_body_size": "never"}
DATA_COLLECTION = {
    **dict.fromkeys(("user_info", "database_query_data", "queues", "stack_frame_variables"), False),
    **{name: {"inputs": False, "outputs": False} for name in ("gen_ai", "mcp")},
    "graphql": {"document": False, "variables": False},
    "http_bodies": [],
    "http_headers": {"request": OFF},
    "cookies": OFF,
    "url_query_params": OFF,
}

Item = dict[str, Any]  # an event, a span or a log record


def sentry_options() -> dict[str, Any]:
    """Return the arguments of `sentry_sdk.init` that a service uses by default.

    The SDK then instruments neither requests nor SQL statements. With any arguments, events have no local variables,
    request data or breadcrumbs. An exception's message keeps only unquoted lowercase words, a capitalized first word,
    and names from the code.

    ```python
    sentry_sdk.init(**sentry_options(), sample_rate=0.5)
    ```
    """
    return {"auto_enabling_integrations": False, "max_breadcrumbs": 0, "before_send": _Hook(None, _redact_event)}


def protect() -> None:
    """Redact what the SDK sends from now on, if the service has imported it."""
    if (sdk := sys.modules.get("sentry_sdk")) is not None:
        _protect()
        if _protect not in sdk.scope.global_event_processors:  # covers a client that the service creates later
            sdk.scope.add_global_event_processor(_protect)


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
    protect()
    handler = EventHandler(logging.ERROR)
    handler.addFilter(lambda _: not _makes_events(sentry_sdk.get_client().get_integration("logging")))
    logging.getLogger().addHandler(handler)


@dataclass(frozen=True)
class _Hook:
    """One of the SDK's `before_send` options: it calls the service's own hook, and redacts the result."""

    own: Callable[[Item, Any], Item | None] | None
    redact: Callable[[Item], Any]

    def __call__(self, item: Item, hint: object) -> Any:
        kept = self.own(item, hint) if self.own else item
        return kept and self.redact(kept)


def _protect(event: Any = None, _: object = None) -> Any:
    """Make the SDK's current client collect no values, and redact what it sends. Returns `event` unchanged."""
    client = sys.modules["sentry_sdk"].get_client()
    options = client.options if client.is_active() else {}  # an inactive client may hold the SDK's own defaults
    options.update({name: value for name, value in COLLECT_NOTHING.items() if name in options})
    if options.get("data_collection"):
        options["data_collection"] |= DATA_COLLECTION
    hooks = {"": _redact_event, "_transaction": _redact_event, "_span": _redact_span, "_log": _redact_log}
    for suffix, redact in hooks.items():
        if not isinstance(own := options.get(f"before_send{suffix}"), _Hook):
            options[f"before_send{suffix}"] = _Hook(own, redact)
    return event


def _makes_events(integration: object) -> bool:
    """Whether the SDK's logging integration reports errors itself. That is the default only in version 2."""
    return any(type(each).__name__ == "EventHandler" for each in getattr(integration, "__dict__", {}).values())


def _redact_event(event: Item) -> Any:
    for part in ("request", "breadcrumbs"):
        event.pop(part, None)
    for span in event.get("spans", ()):
        span.pop("data", None)
    extra = event.pop("extra", {})
    event["tags"] = {name: extra[name] for name in TAGS if extra.get(name)} | event.get("tags", {})
    if entry := event.get("logentry"):
        event["logentry"] = {"message": _redacted(entry.get("message", ""))}
    for exception in event.get("exception", {}).get("values", ()):
        frames = (exception.get("stacktrace") or {}).get("frames", ())
        for frame in frames:
            frame.pop("vars", None)
        code = {name for frame in frames for name in re.findall(r"\w+", frame.get("context_line") or "")}
        exception["value"] = _redacted(exception.get("value") or "", code | PYTHON_NAMES)
    return masked(event)


def _redact_span(span: Item) -> Any:
    attributes = {name: value for name, value in span.get("attributes", {}).items() if name != "process.command_args"}
    return span | {"name": masked(span["name"]), "attributes": masked(attributes)}


def _redact_log(log: Item) -> Item:
    own = ("sentry.environment", "sentry.release", "sentry.origin", "logger.name")
    attributes = {name: value for name, value in log["attributes"].items() if name in TAGS or name in own}
    return log | {"body": _redacted(log["body"]), "attributes": attributes}


def _redacted(message: str, names: Collection[str] = ()) -> str:
    """Replace each term except plain words and `names` with `***`. Keep only the first line: others may quote rows."""

    def redact(term: re.Match[str]) -> str:
        word = term[0] if term.start() else term[0][0].lower() + term[0][1:]
        return term[0] if (term[2] or term[0]) in names or PROSE.fullmatch(word) else "***"

    return TERM.sub(redact, message.partition("\n")[0][:MAX_MESSAGE_CHARACTERS])
