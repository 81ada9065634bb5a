"""Prometheus metrics of the short-lived tools: the load generator, `verify`, `doctor`, drills and injected faults.

Prometheus scrapes a load generator while it runs (`LoadMeter.serve`). The other tools push to the Pushgateway.
"""

from quicksand.metrics.faults import fault
from quicksand.metrics.load import LoadMeter
from quicksand.metrics.verdict import tell

# `fault` marks an injected fault as active, and `tell` pushes the result of `verify`.
__all__ = ["LoadMeter", "fault", "tell"]
