"""A client of Prometheus' query API. Every method raises `StackError` if Prometheus is down or rejects the query."""

import json
import math
import os
import urllib.parse
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quicksand.base import heartbeat, http
from quicksand.base.errors import StackError

TIMEOUT_SECONDS = 30
SCRAPE_SECONDS = 5
RATE_SECONDS = 4 * SCRAPE_SECONDS  # Grafana's $__rate_interval for this scrape interval


@dataclass(frozen=True)
class Series:
    """A time series: its labels, and its samples' Unix times and values."""

    labels: dict[str, str]
    times: list[float]
    values: list[float]

    @property
    def empty(self) -> bool:
        return not any(math.isfinite(value) for value in self.values)


@dataclass(frozen=True)
class Window:
    start: float
    end: float
    step: float = SCRAPE_SECONDS


def without_heartbeat(alerts: Iterable[dict[str, Any]]) -> list[dict[str, Any]]:
    return [alert for alert in alerts if alert["labels"].get("severity") != heartbeat.SEVERITY]


class Prometheus:
    def __init__(self, url: str, timeout_seconds: float = TIMEOUT_SECONDS) -> None:
        self._timeout_seconds = timeout_seconds
        self._url = url.rstrip("/")

    def over(self, expr: str, window: Window) -> list[Series]:
        """Run a range query. A step without a sample is NaN, so that gaps are visible."""
        return [_series(one["metric"], one["values"], window) for one in self.rows(substitute(expr), window)]

    def rows(self, expr: str, window: Window) -> list[dict[str, Any]]:
        """Run a range query, and return Prometheus' raw result: each series' labels (`metric`) and `values`."""
        parameters = {"start": window.start, "end": window.end, "step": window.step}
        found: list[dict[str, Any]] = self._get("query_range", query=expr, **parameters)["result"]
        return found

    def at(self, expr: str, time: float) -> list[Series]:
        """Run an instant query at this UNIX time."""
        found = self._get("query", query=substitute(expr), time=time)
        return [Series(one["metric"], [time], [float(one["value"][1])]) for one in found["result"]]

    def samples(self, expr: str, window: Window) -> list[Series]:
        """Evaluate at every scrape of the window, however long it is. Times without a sample are left out."""
        query = f"({substitute(expr)})[{math.ceil(window.end - window.start)}s:{SCRAPE_SECONDS}s]"
        return [
            Series(one["metric"], [time for time, _ in one["values"]], [float(value) for _, value in one["values"]])
            for one in self._get("query", query=query, time=window.end)["result"]
        ]

    def alerts(self) -> list[dict[str, Any]]:
        """Return the pending and the firing alerts, except the heartbeat."""
        return without_heartbeat(self._get("alerts")["alerts"])

    def own_metrics(self) -> str:
        """Return Prometheus' own metrics in the text format. They are current even if it cannot store them."""
        try:
            return http.request("GET", f"{self._url}/metrics", timeout_seconds=self._timeout_seconds).body.decode()
        except (OSError, ValueError) as error:
            raise StackError(f"no Prometheus responds at {self._url} ({error}): start a stack first") from None

    def _get(self, what: str, **parameters: object) -> Any:
        url = f"{self._url}/api/v1/{what}?{urllib.parse.urlencode(parameters)}"
        try:
            response = http.request("GET", url, timeout_seconds=self._timeout_seconds)
            if response.ok:
                return json.loads(response.body)["data"]
        except ValueError, LookupError, TypeError, http.NotHttpError:  # a bad URL, or not Prometheus' response
            raise StackError(f"{self._url} is not a Prometheus: give its URL, as in http://localhost:9090") from None
        except OSError as error:
            raise StackError(f"no Prometheus responds at {self._url} ({error}): start a stack first") from None
        try:
            reason = json.loads(response.body)["error"]
        except ValueError, LookupError, TypeError:  # a Prometheus that is still starting responds in plain text
            reason = response.reason
        raise StackError(f"Prometheus rejected {parameters.get('query', what)}: {reason}")


def substitute(expr: str) -> str:
    """Replace Grafana's variables in a query, selecting all services and instances, and the default rate interval.

    If QUICKSAND_NAMESPACE is set, `$namespace` matches that namespace and the series without a namespace. Otherwise
    `$namespace` matches every series.
    """
    expr = expr.replace("$namespace", f"{os.environ.get('QUICKSAND_NAMESPACE') or '.*'}|")
    return expr.replace("$__rate_interval", f"{RATE_SECONDS}s").replace("$service", ".*").replace("$instance", ".*")


def _series(labels: dict[str, str], values: Iterable[tuple[float, str]], window: Window) -> Series:
    known = {round(time, 3): float(value) for time, value in values}
    count = int((window.end - window.start) / window.step)
    times = [round(window.start + number * window.step, 3) for number in range(count + 1)]
    return Series(labels, times, [known.get(time, math.nan) for time in times])
