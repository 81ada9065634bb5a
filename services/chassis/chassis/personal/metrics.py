"""Metrics of erasures."""

from prometheus_client import Gauge

OLDEST_AGE = Gauge("erasures_oldest_age_seconds", "How long the oldest erasure has been pending; 0 if none is.")
