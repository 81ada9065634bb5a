"""Metrics of the Postgres read replica."""

from prometheus_client import Gauge

REPLICA_LAG = Gauge(
    "replica_lag_seconds", "Age of the replica's heartbeat relative to the primary's; 0 while it is down."
)
REPLICA_LAG_BYTES = Gauge("replica_lag_bytes", "Write-ahead log that the replica has not replayed yet.")
REPLICA_USABLE = Gauge(
    "replica_usable",
    "1 while this process reads from the replica, 0 while it reads the primary; NaN with only one host.",
)
