"""Metrics of what the chassis' tables contain.

A *subject* is the id of the aggregate that an event is about. An *effect* is a durable job for an external call.
"""

import math

from prometheus_client import Gauge

OUTBOX_PENDING = Gauge("outbox_pending_events", "Committed events that are not yet published.")
OUTBOX_AGE = Gauge("outbox_oldest_age_seconds", "Age of the oldest unpublished event; 0 if there is none.")
OUTBOX_BACKLOG_AGE = Gauge(
    "outbox_backlog_age_seconds",
    "Age of the oldest unpublished event of a subject that is not blocked; 0 if there is none.",
)
OUTBOX_BLOCKED = Gauge("outbox_blocked_subjects", "Subjects whose next event the broker rejected at the last attempt.")
PARKED = Gauge("parked_messages", "Events and effects that are parked (dead letters).")
RETRYING = Gauge("retrying_subjects", "Subjects with an event that has failed and is retried.")
QUARANTINED = Gauge("quarantined_subjects", "Subjects whose later events wait behind a parked or retried one.")
CONNECTION_LIMIT = Gauge(
    "database_connection_limit",
    "Connections that all instances together may open: the least of the role's, the database's and the server's limit.",
)
CONNECTION_LIMIT.set(math.nan)  # NaN means not read yet; the default of 0 would look like a real limit
SNAPSHOT_AGE = Gauge(
    "database_snapshot_age_seconds",
    "How long this instance has seen one snapshot, on the primary or a standby, stay 100 or more transactions behind.",
)
INDEX_MISSING = Gauge(
    "database_index_missing",
    "1 while an index of a migration is missing or invalid; `statement` recreates it.",
    ("index", "statement"),
)
