"""Logs the failure of work that is retried: a bug as an error with its traceback, an outage as a warning."""

import math
import re
import time
import traceback

from chassis.telemetry.logging import get_logger
from chassis.telemetry.transient import is_transient

REPEAT_SECONDS = 600.0  # for this long, a repeated bug is logged only as a warning
MAX_BUGS = 1000

# Frames of these packages do not help to identify a bug, because they differ between an attempt and its retry.
PLUMBING = {"asyncio", "chassis", "contextlib", "tenacity"}  # their frames differ between an attempt and its retry

_logged_at: dict[tuple[object, ...], float] = {}


def log_failure(event: str, exception: BaseException, /, **fields: object) -> None:
    """Log the exception of work that will be retried, with `fields`. The chassis does so for handlers and effects.

    A timeout, a network error, HTTP 429 or 5xx, and an unavailable database are warnings. Anything else is a bug, and
    is logged as an error with its traceback. For the next ten minutes, repeats of that bug are warnings.
    """
    fields.setdefault("error", f"{type(exception).__name__}: {exception}")
    if is_transient(exception):
        get_logger().warning(event, **fields)
        return
    frames = [f"{each.f_globals.get('__name__')}:{line}" for each, line in traceback.walk_tb(exception.__traceback__)]
    places = [place for place in frames if re.split(r"[.:]", place)[0] not in PLUMBING] or frames[-1:]
    fields["raised_at"] = places[-1] if places else ""
    # Include the kind of work in the bug's identity, because an error at the commit has no frame of the handler.
    bug = (event, type(exception), *places, *(str(fields.get(kind)) for kind in ("type", "timer", "job", "effect")))
    now = time.monotonic()
    if now - _logged_at.get(bug, -math.inf) < REPEAT_SECONDS:
        get_logger().warning(event, **fields)
        return
    if len(_logged_at) >= MAX_BUGS:
        _logged_at.clear()
    _logged_at[bug] = now
    get_logger().error(event, exc_info=exception, **fields)
