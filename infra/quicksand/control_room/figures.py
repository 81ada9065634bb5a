"""Polls Prometheus for the page's metrics, the active faults and the firing alerts."""

import time
from collections.abc import Mapping
from datetime import datetime
from math import isfinite
from typing import Any

import aiohttp

from quicksand.base.failures import Failures
from quicksand.clients.prometheus import without_heartbeat
from quicksand.control_room.outside import FAILURES, GRACE_SECONDS
from quicksand.control_room.places import Places
from quicksand.control_room.snapshot import Alert
from quicksand.metrics.drill import ACTIVE

ACTIVITY = "Querying Prometheus"
REFRESH_SECONDS = 2.5  # Prometheus scrapes every 5 s
CACHE_READS = "sum(rate(cache_requests_total[30s]))"
FIGURES = {
    "redis_commands": "sum(rate(redis_commands_processed_total[30s]))",
    "cache_reads": CACHE_READS,
    "cache_found": f'sum(rate(cache_requests_total{{result=~"hit|negative|absent"}}[30s])) / {CACHE_READS}',
    # The last scrape that saw a fault, even if no page was open then.
    "fault_at": "max(max_over_time((timestamp(faults_active) and faults_active == 1)[6h:5s]))",
}
FAULTS = f"faults_active == 1 or ({ACTIVE})"


class PrometheusPoller:
    """The latest results from Prometheus. `extra_queries` has the project's additional PromQL queries, by name."""

    def __init__(
        self, http: aiohttp.ClientSession, places: Places, failures: Failures, extra_queries: Mapping[str, str]
    ) -> None:
        self._queries = {**FIGURES, **extra_queries}
        self._failures = failures
        self._http = http
        self._url = f"{places.prometheus}/api/v1"
        self._refresh_at = 0.0
        self._curve = ""
        self.known: dict[str, float] = {}  # the value of each query, by name
        self.faults: list[str] = []  # each as "FAULT TARGET", including faults that other processes have injected
        self.drill = ""
        self.alerts: list[Alert] = []

    async def look(self, curve: str) -> None:
        """Refresh the results. If Prometheus cannot be queried, only the last alerts are kept.

        `curve` is an optional PromQL query for a drill's chart. Its value goes into `known` as `symptom`.
        """
        if time.monotonic() < self._refresh_at and curve == self._curve:
            return
        self._refresh_at, self._curve = time.monotonic() + REFRESH_SECONDS, curve
        queries = self._queries | ({"symptom": curve} if curve else {})
        query = " or ".join(f'label_replace({each}, "figure", "{name}", "", "")' for name, each in queries.items())
        try:
            rows = (await self._get("query", query=f"{query} or {FAULTS}"))["result"]
            alerts = without_heartbeat((await self._get("alerts"))["alerts"])
        except FAILURES as error:
            self._failures.report(ACTIVITY, error, *FAILURES, grace_seconds=GRACE_SECONDS)
            self.known, self.faults, self.drill = {}, [], ""
            return
        self._failures.clear(ACTIVITY)
        found = [(row["metric"], float(row["value"][1])) for row in rows]
        self.known = {labels["figure"]: value for labels, value in found if "figure" in labels and isfinite(value)}
        self.faults = sorted({f"{labels['fault']} {labels['target']}" for labels, _ in found if "fault" in labels})
        self.drill = next((labels["drill"] for labels, _ in found if labels.get("__name__") == "drill_phase"), "")
        self.alerts = [_alert(each) for each in alerts if each["state"] == "firing"]

    async def _get(self, endpoint: str, **parameters: str) -> Any:
        async with self._http.get(f"{self._url}/{endpoint}", params=parameters) as response:
            return (await response.json())["data"]


def _alert(alert: dict[str, Any]) -> Alert:
    """Convert an alert from Prometheus' API. An SLO alert's `set` label is appended to its name, as drills do."""
    labels = alert["labels"]
    name = f"{labels['alertname']} ({labels['set']})" if "set" in labels else labels["alertname"]
    return Alert(name, datetime.fromisoformat(alert["activeAt"]).timestamp())
