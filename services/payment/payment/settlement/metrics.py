"""The metrics of the settlement: the daily comparison of our payments with the provider's ledger."""

from prometheus_client import Gauge

DIFFERENCES = Gauge(
    "settlement_differences",
    "Payments that differ from the provider's ledger, of the latest settled day and all days settled within 24 hours.",
)
DUE = Gauge("settlement_due_seconds", "How long the oldest day that is not settled has been due; 0 when none is.")
