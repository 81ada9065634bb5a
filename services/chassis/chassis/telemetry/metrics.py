"""Helpers for metrics of `prometheus_client`.

Give a label a bounded set of values, never ids. A gauge that shows the database's content is exported by every instance
of a service, so query such a gauge with `max by`, not `sum`.
"""

from collections.abc import Iterable
from datetime import UTC, datetime
from functools import cache
from itertools import product
from typing import Any

from prometheus_client import Counter, disable_created_metrics

# By default each counter and histogram exports an extra `_created` series, which no dashboard reads.
disable_created_metrics()  # type: ignore[no-untyped-call]  # untyped library

OTHER = "other"
"""The label value that replaces any value chosen by a client, to keep the cardinality bounded."""

HTTP_BUCKETS = (0.005, 0.01, 0.025, 0.05, 0.1, 0.2, 0.3, 0.5, 1.0, 2.5, 5.0, 10.0, 30.0)
"""Histogram buckets for request latency, in seconds."""
AGE_BUCKETS = (0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 30.0, 60.0, 300.0)
"""Histogram buckets for the age of queued work, in seconds."""

PROBLEMS_TOTAL = Counter(
    "log_problems_total",
    "Warnings and errors in the log, by message (for a library: its name) and error class.",
    ("event", "error"),
)
PROBLEMS_TOTAL.labels(OTHER, "")


@cache
def child(metric: Any, *labels: object) -> Any:
    """Return `metric.labels(*labels)` from a cache, which is faster on a hot path."""
    return metric.labels(*labels)


def preset(metric: Any, *values: Iterable[object]) -> None:
    """Create the series of all combinations of these label values, so that they start at 0."""
    for labels in product(*values):
        metric.labels(*labels)


def age_seconds(since: datetime) -> float:
    """Return the seconds that have passed since an aware `datetime`, by this host's clock; at least 0."""
    return max(0.0, (datetime.now(UTC) - since).total_seconds())
