"""Counts the log's warnings and errors in a metric, which shows the most frequent problems without access to the log.

An exception's text is never a label, because it may hold ids or user input.
"""

import re
from collections.abc import Mapping
from typing import Any

from chassis.telemetry.metrics import OTHER, PROBLEMS_TOTAL

LEVELS = {"warning", "error", "critical"}
MAX_KINDS = 30  # label pairs per process, or twice as many for errors; further pairs count as `other`
# Finds an exception's class name in a repr or a traceback.
CLASS = re.compile(r"^(?:\w+\.)*([A-Z]\w*(?:Error|Exception))\b", re.MULTILINE)
RAISED = re.compile(r"^(?:[\w<>]+\.)*(\w+)(?::|$)", re.MULTILINE)  # finds any class name that begins a line

_kinds: set[tuple[str, str]] = set()


def count(fields: Mapping[str, Any], library: str) -> None:
    """Count a warning or error by its message. For a library, whose messages vary, use the library's name instead."""
    if fields["level"] not in LEVELS:
        return
    kind = (library or str(fields.get("event")), _error_class(fields))
    if len(_kinds) < MAX_KINDS * (1 if fields["level"] == "warning" else 2):
        _kinds.add(kind)
    PROBLEMS_TOTAL.labels(*(kind if kind in _kinds else (OTHER, ""))).inc()


def _error_class(fields: Mapping[str, Any]) -> str:
    text = str(fields.get("error") or fields.get("exception") or "")
    _, traceback, last = text.rpartition("Traceback (most recent call last):\n")
    if (traceback or "raised_at" in fields) and (raised := RAISED.search(last)):
        return raised[1]
    return classes[-1] if (classes := CLASS.findall(text)) else ""
