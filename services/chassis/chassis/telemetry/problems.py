"""Counts the log's warnings and errors, so that the most frequent one is known where the log cannot be read.

An error's message is never a label: it may hold ids, or what a user has typed.
"""

import re
from collections.abc import Mapping
from typing import Any

from chassis.telemetry.metrics import OTHER, PROBLEMS_TOTAL

LEVELS = {"warning", "error", "critical"}
MAX_KINDS = 30  # in a process; further ones are counted as `other`
CLASS = re.compile(r"^(?:\w+\.)*([A-Z]\w*(?:Error|Exception))\b", re.MULTILINE)  # in a repr, or in a traceback

_kinds: set[tuple[str, str]] = set()


def count(fields: Mapping[str, Any], library: str) -> None:
    """Count a log line, if it is a warning or worse. A library's words vary, so its name stands for them."""
    if fields["level"] not in LEVELS:
        return
    classes = CLASS.findall(str(fields.get("error") or fields.get("exception") or ""))
    kind = (library or str(fields.get("event")), classes[-1] if classes else "")
    if len(_kinds) < MAX_KINDS:
        _kinds.add(kind)
    PROBLEMS_TOTAL.labels(*(kind if kind in _kinds else (OTHER, ""))).inc()
