"""Counts the log's warnings and errors as a metric, so that the most frequent one is known without access to the log.

An error's message is never a label: it may hold ids, or what a user has typed.
"""

import re
from collections.abc import Mapping
from typing import Any

from chassis.telemetry.metrics import OTHER, PROBLEMS_TOTAL

LEVELS = {"warning", "error", "critical"}
MAX_KINDS = 30  # per process; further ones count as `other`. Errors get as many again, for `doctor`
CLASS = re.compile(r"^(?:\w+\.)*([A-Z]\w*(?:Error|Exception))\b", re.MULTILINE)  # in a repr, or in a traceback
RAISED = re.compile(r"^(?:[\w<>]+\.)*(\w+)(?::|$)", re.MULTILINE)  # any class, at the beginning of a line

_kinds: set[tuple[str, str]] = set()


def count(fields: Mapping[str, Any], library: str) -> None:
    """Count a log line, if it is a warning or worse. A library's messages vary, so its name is the label."""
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
