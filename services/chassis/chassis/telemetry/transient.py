"""Tells an outage from a bug. The result sets log levels and what `quicksand explore` reports, but not retries."""

import re
from collections.abc import Callable
from http import HTTPStatus

# Match class names: client libraries share no base class for an unavailable server, but name their errors alike.
OUTAGE = re.compile(r"Timeout|Connect|Disconnect|Transport|Unavailable|RateLimit|Refused|Retryable|AMQP|ChannelInvalid")
# These errors are permanent, although many are an `OSError`: an invalid URL or certificate, a wrong password.
LASTING = re.compile(r"^(Value|Type|Lookup|Permission)Error|^File|ADirectory|Authentication|Unsupported")

# Further predicates for transient errors. Other packages of the chassis append theirs.
transient_checks: list[Callable[[BaseException], bool]] = []


def is_transient(error: BaseException) -> bool:
    """Whether the error is to be expected while another system is down, slow or overloaded."""
    if isinstance(error, BaseExceptionGroup):
        return all(map(is_transient, error.exceptions))
    if not isinstance(error, Exception) or any(check(error) for check in transient_checks):
        return True
    if status := _http_status(error):
        return status >= HTTPStatus.INTERNAL_SERVER_ERROR or status in {408, 425, 429}
    names = [kind.__name__ for kind in type(error).__mro__]
    return not any(map(LASTING.search, names)) and (isinstance(error, OSError) or any(map(OUTAGE.search, names)))


def _http_status(error: Exception) -> int | None:
    """Return the status in an HTTP client's error. Read only stored attributes, because a property could raise."""
    found = {**getattr(vars(error).get("response"), "__dict__", {}), **vars(error)}
    statuses = (found.get(name) for name in ("status_code", "status", "http_status"))
    return next((status for status in statuses if isinstance(status, int) and status in range(400, 600)), None)
