"""The thresholds of the liveness invariant: the options `--max-unasked` and `--max-gap-seconds` of `verify`."""

from dataclasses import dataclass

STALL_SECONDS = 30.0  # without `--max-gap-seconds`, a longer gap is a warning


@dataclass(frozen=True)
class Bounds:
    """Limits on unexpected cancellations (`max_unasked`) and on downtime. `None` means no limit."""

    max_unasked: int | None = None
    max_gap_seconds: float | None = None


UNBOUNDED = Bounds()
