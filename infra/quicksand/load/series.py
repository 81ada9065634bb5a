"""Reads a run's time series and fired alerts from Prometheus, for the report and the verdict."""

from collections.abc import Sequence
from itertools import pairwise
from math import isfinite
from typing import Any, NamedTuple

from quicksand.clients.prometheus import SCRAPE_SECONDS, Prometheus, Series, Window
from quicksand.observe.boards.kit import Panel
from quicksand.observe.preview.formatting import legend
from quicksand.stack import StackError

FIRING = 'max by (alertname, severity, set) (ALERTS{alertstate="firing",severity!="none"})'
LOOKBACK_SECONDS = 10.0  # alerts are read from this long before the run: two evaluations of the alert rules
MAX_POINTS = 600
GAP_SECONDS = 10.0  # samples of a fault that are further apart are separate injections; a scrape takes place every 5 s
FAULTS = "Faults"
QUEUES = '{__name__=~"rabbitmq_(detailed_)?queue_messages_(ready|unacked)",queue!~".+[.]marker"}'
PANELS = {  # the query of each plot in the report, keyed by title
    "Messages in queues": f"sum by (vhost) ({QUEUES})",
    "Events in outboxes": "max by (service) (outbox_pending_events)",
    "Effects waiting": "max by (service) (effects_pending)",
    "Breakers that are not closed": 'max by (dependency) (circuit_breaker_state{state!="closed"})',
    "CPU, cores": 'sum by (service) (rate(process_cpu_seconds_total{service!=""}[20s]))',
    "Memory, MB": 'sum by (service) (process_resident_memory_bytes{service!=""}) / 1e6',
    FAULTS: "max by (fault, target) (faults_active) > 0",
}

Lines = dict[str, list[tuple[float, float]]]


def of(prometheus: str, panel: Panel, start: float, seconds: float) -> Lines:
    """Return a panel's series, keyed by legend, with times relative to `start`. Empty if Prometheus is down."""
    window = Window(start, start + seconds, max(1.0, round(seconds / MAX_POINTS)))
    try:
        return {
            legend(template, line.labels): _points(line, start)
            for template, query in panel.expressions.items()
            for line in Prometheus(prometheus).over(query, window)
        }
    except StackError:
        return {}


def bands(lines: Lines) -> list[tuple[float, float, str]]:
    """Return the start, end and name of each interval in which a fault was active."""
    found: list[tuple[float, float, str]] = []
    for name, points in lines.items():
        for at, _ in points:
            begin, end, latest = found[-1] if found else (at, at, "")
            if latest == name and at - end <= GAP_SECONDS:
                found[-1] = (begin, at, name)
            else:
                found.append((at, at, name))
    return found


def _points(line: Series, start: float) -> list[tuple[float, float]]:
    return [(at - start, value) for at, value in zip(line.times, line.values, strict=True) if isfinite(value)]


class Alert(NamedTuple):
    """An alert that fired during the run. `before` means that the alert was already firing when the run began."""

    name: str
    severity: str
    before: bool

    def __str__(self) -> str:
        return f"{self.name} ({self.severity})"


def fired(prometheus: str, start: float, end: float) -> list[Alert] | None:
    """Return the alerts that fired between two UNIX times, sorted; `None` if Prometheus does not respond."""
    try:
        return alerts(Prometheus(prometheus).rows(FIRING, Window(start - LOOKBACK_SECONDS, end)), start)
    except StackError:
        return None


def alerts(rows: Sequence[dict[str, Any]], start: float) -> list[Alert]:
    """Parse the result of the query `FIRING`. An alert that has resolved and fires again counts as new."""
    found = set()
    for row in rows:
        labels = row["metric"]
        severity = ", ".join(word for word in (labels.get("severity"), labels.get("set")) if word)
        times = [float(at) for at, _ in row["values"]]
        resumed = [at for earlier, at in pairwise(times) if at - earlier > 1.5 * SCRAPE_SECONDS]
        found.add(Alert(labels["alertname"], severity, before=max([times[0], *resumed]) <= start))
    return sorted(found)
