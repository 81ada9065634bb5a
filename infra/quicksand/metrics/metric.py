"""`Metric`, one entry of the metrics' catalogue. Importing this module imports no service."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Metric:
    """A metric's description. `name` includes any `_total`, `source` is the exporter, and `buckets` omit +Inf."""

    name: str
    kind: str
    labels: tuple[str, ...]
    meaning: str
    source: str
    buckets: tuple[float, ...] = ()
