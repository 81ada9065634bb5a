"""Prometheus metrics of the short-lived tools: the load generator, `verify`, `doctor`, drills and injected faults.

Prometheus scrapes a load generator while it runs (`LoadMeter.serve`). The others push their results to the Pushgateway.
"""

from quicksand.metrics.faults import fault
from quicksand.metrics.load import LoadMeter
from quicksand.metrics.verdict import tell

__all__ = ["LoadMeter", "fault", "tell"]
