"""Metrics of published and consumed events. `chassis.messaging.saga` has the metrics of sagas."""

from datetime import datetime

from prometheus_client import Counter, Gauge, Histogram

from chassis.telemetry.metrics import AGE_BUCKETS, OTHER, age_seconds, child

PARKED_LABELS: set[tuple[str, str]] = set()  # the (source, type) pairs that `declare_parked` has registered

PUBLISHED_TOTAL = Counter(
    "messages_published_total",
    "Events sent by the relay, by the broker's response (confirmed, nacked, returned).",
    ("vhost", "type", "partition", "result"),
)
PUBLISH_AGE = Histogram(
    "outbox_publish_age_seconds",
    "Time from the start of an event's transaction until the broker confirmed the event.",
    ("vhost",),
    buckets=AGE_BUCKETS,
)
REPUBLISHED_TOTAL = Counter(
    "outbox_republished_total",
    "Events that the relay published again, because the broker had lost its data.",
    ("vhost",),
)
REPEATS_REJECTED_TOTAL = Counter(
    "repeats_rejected_total", "Requests that were rejected, because an earlier request with their key had differed."
)
BROKER_CONNECTED = Gauge(
    "broker_connected",
    "1 while this process can publish into a vhost, or consume from it; 0 while it has no connection or is blocked.",
    ("vhost", "purpose"),
)
BROKER_FAILURES_TOTAL = Counter(
    "broker_connection_failures_total",
    "Broker connections that were replaced, by reason (unreachable: not opened; closed; channel: the broker closed a"
    " channel; cancelled: it cancelled a consumer, for example because the queue was deleted; unanswered: a timeout;"
    " blocked: it blocked publishers for too long).",
    ("vhost", "purpose", "reason"),
)
RELAY_PASS_AGE = Gauge(
    "relay_pass_age_seconds",
    "Time since the relay's last pass ended, successful or not. It is large only if the relay hangs.",
)
PROCESSED_TOTAL = Counter(
    "messages_processed_total",
    "Events handled, by result (ok, duplicate, parked; retry: it is set aside, and counted again at each retry).",
    ("vhost", "type", "partition", "result"),
)
MESSAGE_AGE = Histogram(
    "message_age_seconds",
    "Time from the emission of an event until its handler's transaction was committed.",
    ("vhost", "type"),
    buckets=AGE_BUCKETS,
)
BATCH_SIZE = Histogram(
    "consumer_batch_size_events",
    "Events handled in one transaction.",
    ("vhost",),
    buckets=(1, 2, 5, 10, 20, 50, 100),
)
PARKED_TOTAL = Counter(
    "messages_parked_total", "Events and effects parked for manual handling, by source and type.", ("source", "type")
)

PARTITION_HELD = Gauge(
    "partition_held", "1 while this instance consumes the partition, 0 while another one should.", ("partition",)
)
PARTITIONS_TAKEN_TOTAL = Counter(
    "partitions_taken_total",
    "Rebalancing: partitions acquired by this instance (free: it had no holder, as at startup; given: its"
    " holder handed it over, or was this instance before a restart; lost: its holder's lease had expired).",
    ("reason",),
)
LEASE_AGE = Gauge(
    "partition_lease_age_seconds",
    "Time since this instance last renewed its leases. After 8 s others take its partitions over.",
)


def published(vhost: str, type_: str, partition: int, result: str, created_at: datetime | None = None) -> None:
    """Count an event that the relay has sent. With `created_at`, also record the event's age."""
    child(PUBLISHED_TOTAL, vhost, type_, partition, result).inc()
    if created_at is not None:
        child(PUBLISH_AGE, vhost).observe(age_seconds(created_at))


def processed(vhost: str, type_: str, partition: int, result: str, emitted_at: datetime) -> None:
    """Count an event that a consumer has handled. To be called after the commit."""
    child(PROCESSED_TOTAL, vhost, type_, partition, result).inc()
    if result not in ("duplicate", "retry"):  # a republished event may be days old, and a retry is not handled yet
        child(MESSAGE_AGE, vhost, type_).observe(age_seconds(emitted_at))


def declare_parked(source: str, type_: str) -> None:
    """Declare a source and type that this service may park (dead-letter), so that their counter starts at 0."""
    PARKED_LABELS.add((source, type_))
    PARKED_TOTAL.labels(source, type_)


def parked(source: str, type_: str) -> None:
    """Count a parked event or effect (durable job). Undeclared sources and types are counted as `other`."""
    known = (source, type_) in PARKED_LABELS
    PARKED_TOTAL.labels(*((source, type_) if known else (OTHER, OTHER))).inc()
