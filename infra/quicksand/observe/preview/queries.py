"""Runs a dashboard's queries, and returns the series with their legends and links."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from quicksand.clients.prometheus import RATE_SECONDS, SCRAPE_SECONDS, Prometheus, Series, Window
from quicksand.observe.preview import formatting
from quicksand.observe.preview.panels import Lines


class Link(NamedTuple):
    """A link from a series to a dashboard with details: the dashboard's uid, and the service to select ("" for all)."""

    board: str
    service: str


@dataclass(frozen=True)
class Queries:
    """Queries over one window, for one service or for all (""). Each method raises `StackError` if a query fails."""

    prometheus: Prometheus
    window: Window
    service: str = ""

    def faults(self, board: dict[str, Any]) -> Lines:
        """Return the injected faults, including those that were shorter than a step of the window."""
        step = self.window.step
        query = f"max_over_time(({{}})[{step:.0f}s:{SCRAPE_SECONDS}s])" if step > SCRAPE_SECONDS else "{}"
        return [
            (formatting.legend(annotation["textFormat"], series.labels), series)
            for annotation in board["annotations"]["list"]
            for series in self.prometheus.over(query.format(annotation["target"]["expr"]), self.window)
        ]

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
                    yield name, series, link(panel, target, series.labels.get("service", ""))


def link(panel: dict[str, Any], target: dict[str, Any], service: str = "") -> Link | None:
    """Return the data link of one of the panel's queries, for a series of this service."""
    for override in panel["fieldConfig"]["overrides"]:
        if override["matcher"] == {"id": "byFrameRefID", "options": target["refId"]}:
            url = urlsplit(override["properties"][0]["value"][0]["url"])
            return Link(url.path.removeprefix("/d/"), service if "var-service" in url.query else "")
    return None
