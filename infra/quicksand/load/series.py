"""What Prometheus saw during a run: lines for the lower half of the report, and the alerts that fired."""

from collections.abc import Sequence
from itertools import pairwise
from math import isfinite
from typing import Any, NamedTuple

from quicksand.clients.prometheus import SCRAPE_SECONDS, Prometheus, Series, Window
from quicksand.observe.boards.kit import Panel
from quicksand.observe.preview.words import legend
from quicksand.stack import StackError

FIRING = 'max by (alertname, severity, set) (ALERTS{alertstate="firing"})'
LOOK_SECONDS = 10.0  # two evaluations of the rules: so long before the run begins the look back
MOST_POINTS = 600
GAP_SECONDS = 10.0  # between two faults of the same name: Prometheus asks every five
FAULTS = "Faults"
QUEUES = '{__name__=~"rabbitmq_(detailed_)?queue_messages_(ready|unacked)",queue!~".+[.]marker"}'
PANELS = {  # by title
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
    """Line -> points, in seconds since `start` (UNIX time); empty where Prometheus does not answer."""
    window = Window(start, start + seconds, max(1.0, round(seconds / MOST_POINTS)))
    try:
        return {
            legend(template, line.labels): _points(line, start)
            for template, query in panel.expressions.items()
            for line in Prometheus(prometheus).over(query, window)
        }
    except StackError:
        return {}


def bands(lines: Lines) -> list[tuple[float, float, str]]:
    """From when to when each fault was at work."""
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
    """One alert that fired in the run's time. `before`: already when it began, so that it is no doing of the run's."""

    name: str
    severity: str
    before: bool

    def __str__(self) -> str:
        return f"{self.name} ({self.severity})"


def fired(prometheus: str, start: float, end: float) -> list[Alert] | None:
    """Between these two UNIX times, by name; `None` where Prometheus does not answer."""
    try:
        return alerts(Prometheus(prometheus).rows(FIRING, Window(start - LOOK_SECONDS, end)), start)
    except StackError:
        return None


def alerts(rows: Sequence[dict[str, Any]], start: float) -> list[Alert]:
    """The same from Prometheus' answer. An alert that has ended and fires again counts as new."""
    found = set()
    for row in rows:
        labels = row["metric"]
        severity = ", ".join(word for word in (labels.get("severity"), labels.get("set")) if word)
        times = [float(at) for at, _ in row["values"]]
        resumed = [at for earlier, at in pairwise(times) if at - earlier > 1.5 * SCRAPE_SECONDS]
        found.add(Alert(labels["alertname"], severity, before=max([times[0], *resumed]) <= start))
    return sorted(found)
