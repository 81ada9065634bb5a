"""The thresholds of the liveness invariant: the options `--max-unasked` and `--max-gap-seconds` of `verify`."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Bounds:
    """Limits on unexpected cancellations (applied by the project's invariants) and on downtime. `None` is no limit."""

    max_unasked: int | None = None
    max_gap_seconds: float | None = None


UNBOUNDED = Bounds()
