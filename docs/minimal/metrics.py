"""The metrics that each service serves at /metrics."""

from prometheus_client import Counter, Gauge

OUTBOX_BACKLOG = Gauge("outbox_backlog", "Events that are committed and not yet published.")
DELIVERIES = Counter("deliveries", "Consumed messages, by outcome: handled, retry or dead.", ["outcome"])
CACHE_READS = Counter("cache_reads", "Cached reads, by result: hit or miss.", ["result"])

for outcome in ("handled", "retry", "dead"):
    DELIVERIES.labels(outcome)  # Prometheus sees the first increase only if the series starts at 0
