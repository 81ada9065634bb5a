"""Queries Prometheus for a drill's symptom and alerts, and for whether the stack is in its steady state."""

import asyncio
import time
from collections.abc import Callable, Iterable
from math import inf

from quicksand.base.errors import StackError
from quicksand.base.failures import Failures
from quicksand.clients.prometheus import Prometheus
from quicksand.drill.declared import Drill
from quicksand.metrics.drill import ACTIVE

POLL_SECONDS = 1.0
# Finds instances that Prometheus is not scraping. No drill may start then, because Prometheus would miss their restart.
UNSCRAPED = 'up{job="services"} == 0'

Labels = frozenset[tuple[str, str]]


class Monitor:
    """A drill's queries to Prometheus. Each method blocks, and raises `StackError` if there is no response."""

    def __init__(self, url: str) -> None:
        self._prometheus = Prometheus(url)

    def values(self, query: str, at: float | None = None) -> list[float]:
        """Return the query's values at this UNIX time, or now."""
        return [series.values[0] for series in self._prometheus.at(query, at or time.time())]

    def shows_symptom(self, drill: Drill) -> bool:
        return bool(self.values(drill.symptom.query))

    def firing(self) -> set[Labels]:
        return {frozenset(each["labels"].items()) for each in self._prometheus.alerts() if each["state"] == "firing"}

    def active_drills(self) -> list[str]:
        """Return the drills that are injecting a fault or awaiting recovery, including those of other processes."""
        return [series.labels["drill"] for series in self._prometheus.at(ACTIVE, time.time())]

    def first_quiet(self, drills: Iterable[Drill]) -> Drill | None:
        """Return the first drill whose symptom is absent, and whose alerts are neither pending nor firing."""
        if self.values(UNSCRAPED):
            return None
        active = {alert_name(frozenset(each["labels"].items())) for each in self._prometheus.alerts()}
        return next((one for one in drills if not (active & one.alert_names or self.shows_symptom(one))), None)


def alert_name(alert: Labels) -> str:
    """Return the alert's name. An SLO alert also gets its set of burn-rate windows, as in `Name (lab)`.

    The set matters because `lab` alerts, with short windows, resolve in minutes, and the others take hours.
    """
    labels = dict(alert)
    return f"{labels['alertname']} ({labels['set']})" if "set" in labels else labels["alertname"]


async def seconds_until(condition: Callable[[], bool], since: float, limit: float) -> float:
    """Poll `condition` until true. Returns the seconds since the UNIX time `since`, or infinity after `limit`."""
    failures = Failures()
    while time.time() < since + limit:
        try:
            if await asyncio.to_thread(condition):
                return time.time() - since
        except StackError as error:
            failures.report("Observing the drill", error)
        await asyncio.sleep(POLL_SECONDS)
    return inf
