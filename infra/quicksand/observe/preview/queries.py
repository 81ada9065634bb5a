"""Runs a dashboard's queries, and returns the series with their legends and links."""

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import groupby
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from quicksand.clients.prometheus import RATE_SECONDS, SCRAPE_SECONDS, Prometheus, Series, Window
from quicksand.observe.preview import formatting
from quicksand.observe.preview.panels import Fault

NO_ALERT = "none"  # the only row of the table of alerts while none fires


class Link(NamedTuple):
    """A link from a series: to a dashboard's uid with the service to select ("" for all), or to an alert's runbook."""

    board: str = ""
    service: str = ""
    alert: str = ""


@dataclass(frozen=True)
class Queries:
    """Queries over one window, for one service or for all (""). Each method raises `StackError` if a query fails."""

    prometheus: Prometheus
    window: Window
    service: str = ""

    def faults(self, board: dict[str, Any]) -> list[Fault]:
        """Return the injected faults, oldest first. Their times are up to two scrapes late, in any window."""
        return sorted(
            Fault(start, end, formatting.legend(annotation["textFormat"], series.labels))
            for annotation in board["annotations"]["list"]
            for series in self.prometheus.samples(annotation["target"]["expr"], self.window)
            for start, end in _stretches(series.times)
        )

    def series(self, panel: dict[str, Any], *, instant: bool) -> Iterator[tuple[str, Series, Link | None]]:
        """Yield the panel's non-empty series with legend and link. `instant` queries only the window's end."""
        window, prometheus = self.window, self.prometheus
        # Compute `$__rate_interval` as Grafana does: a rate covers a whole step, so that no sample is skipped.
        interval = RATE_SECONDS if instant else max(RATE_SECONDS, window.step + SCRAPE_SECONDS)
        for target in panel["targets"]:
            query = target["expr"].replace("$__rate_interval", f"{interval:.0f}s")
            query = query.replace("$service", self.service or ".*")
            for series in prometheus.at(query, window.end) if instant else prometheus.over(query, window):
                if not series.empty:
                    name = formatting.legend(target.get("legendFormat", ""), series.labels)
                    alert = series.labels.get("alertname", NO_ALERT)
                    to = link(panel, target, series.labels.get("service", ""))
                    yield name, series, to or (None if alert == NO_ALERT else Link(alert=alert))


def _stretches(times: list[float]) -> Iterator[tuple[float, float]]:
    """Yield the start and the end of each stretch of consecutive scrapes."""
    for _, stretch in groupby(enumerate(times), key=lambda each: round(each[1] / SCRAPE_SECONDS) - each[0]):
        scrapes = [time for _, time in stretch]
        yield scrapes[0], scrapes[-1] + SCRAPE_SECONDS


def link(panel: dict[str, Any], target: dict[str, Any], service: str = "") -> Link | None:
    """Return the data link of one of the panel's queries, for a series of this service."""
    for override in panel["fieldConfig"]["overrides"]:
        if override["matcher"] == {"id": "byFrameRefID", "options": target["refId"]}:
            url = urlsplit(override["properties"][0]["value"][0]["url"])
            if url.path.startswith("/d/"):
                return Link(url.path.removeprefix("/d/"), service if "var-service" in url.query else "")
    return None
