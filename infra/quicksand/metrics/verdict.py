"""Stores the result of the last `verify` in the Pushgateway, and reads it back: the violations of each invariant."""

import time
from collections.abc import Collection, Mapping
from typing import NamedTuple

from prometheus_client import CollectorRegistry, Gauge

from quicksand.metrics.gateway import push, read_groups

VIOLATIONS = "verify_invariant_violations"
MARKS = "verify_violation_window_start_timestamp_seconds"

# By invariant number, then by subject (an aggregate's id): the start of the time window in which a violation was found.
Marks = dict[int, dict[str, float]]


class Verdict(NamedTuple):
    """A run's result, keyed by invariant number. The next `verify --live` checks the subjects in `marks` again."""

    violations: dict[int, int]
    marks: Marks


def registry(
    violations: Mapping[int, int], seconds: float, marks: Marks | None = None, incomplete: Collection[int] = ()
) -> CollectorRegistry:
    metrics = CollectorRegistry()
    found = Gauge(
        VIOLATIONS,
        "Violations of an invariant that the last verify found.",
        ("invariant",),
        registry=metrics,
    )
    help_text = "1 if the last verify checked an invariant only in part, or not at all."
    gaps = Gauge("verify_invariant_incomplete", help_text, ("invariant",), registry=metrics)
    for number, count in violations.items():
        found.labels(number).set(count)
        gaps.labels(number).set(number in incomplete)
    help_text = "Start of the window in which verify --live found a violation of this subject."
    starts = Gauge(MARKS, help_text, ("invariant", "subject"), registry=metrics)
    for number, subjects in (marks or {}).items():
        for subject, start in subjects.items():
            starts.labels(number, subject).set(start)
    Gauge("verify_last_run_timestamp_seconds", "Time of the last verify.", registry=metrics).set(time.time())
    Gauge("verify_duration_seconds", "Duration of the last verify.", registry=metrics).set(seconds)
    return metrics


def tell(
    gateway: str,
    violations: Mapping[int, int],
    seconds: float,
    marks: Marks | None = None,
    incomplete: Collection[int] = (),
) -> bool:
    """Push a run's result to the Pushgateway. Return whether that succeeded."""
    return push(gateway, registry(violations, seconds, marks, incomplete), job="verify")


def last(gateway: str) -> Verdict | None:
    """Read the last run's result from the Pushgateway; `None` if the gateway does not respond."""
    if (groups := read_groups(gateway, "verify")) is None:
        return None
    verdict = Verdict({}, {})
    for group in groups:
        for sample in group.get(VIOLATIONS, {}).get("metrics", ()):
            verdict.violations[int(sample["labels"]["invariant"])] = int(float(sample["value"]))
        for sample in group.get(MARKS, {}).get("metrics", ()):
            labels = sample["labels"]
            verdict.marks.setdefault(int(labels["invariant"]), {})[labels["subject"]] = float(sample["value"])
    return verdict
