"""The chart's files for Prometheus, Alertmanager and Grafana."""

from collections.abc import Mapping
from typing import Any


def files(project: Mapping[str, Any], sources: Mapping[str, bytes]) -> dict[str, bytes]:
    """Each by its path below the chart's `files`. `sources` has the checkout's files as they are being generated."""
    return {}
