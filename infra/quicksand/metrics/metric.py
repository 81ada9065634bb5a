"""`Metric`, one entry of the metrics' catalogue. Importing this module imports no service."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Metric:
    """`name` is as Prometheus stores it, and `source` is the exporter. Only a histogram has `buckets`, without +Inf."""

    name: str
    kind: str
    labels: tuple[str, ...]
    meaning: str
    source: str
    buckets: tuple[float, ...] = ()
