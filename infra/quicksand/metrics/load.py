"""The client-side metrics of a load generator.

Latency counts from a request's scheduled time, not from when it was sent. That avoids coordinated omission, which would
hide the requests that a slow server delayed (Tene, *How NOT to Measure Latency*, 2015).
"""

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from typing import Literal

from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram, disable_created_metrics, start_http_server

from quicksand.base.project import PROJECT

Result = Literal["ok", "rejected", "refused", "failed", "timeout"]
RESULTS: tuple[Result, ...] = ("ok", "rejected", "refused", "failed", "timeout")
DEFAULT_START = f"POST /{PROJECT.subjects}"  # the request that starts a saga, unless the load script names another
BUCKETS = (0.005, 0.01, 0.025, 0.05, 0.1, 0.2, 0.3, 0.5, 1.0, 2.5, 5.0, 10.0, 30.0)  # the services' buckets, too


class LoadMeter:
    """One load generator's metrics, in a separate registry. `starts` are the routes that start a saga."""

    def __init__(self, starts: Collection[str] = (DEFAULT_START,)) -> None:
        self._starts = starts
        disable_created_metrics()  # type: ignore[no-untyped-call]  # the library has no annotation
        registry = self.registry = CollectorRegistry()
        self._offered = Counter("loadtest_requests_offered_total", "Scheduled requests.", registry=registry)
        self._dropped = Counter(
            "loadtest_requests_dropped_total",
            "Scheduled requests that were not sent, because the load generator was saturated.",
            registry=registry,
        )
        self._answers = Counter(
            "loadtest_requests_total",
            "Requests sent, by result (ok; rejected: a client error; refused: 429 or 503; failed: another"
            " 5xx; timeout: no response).",
            ("result",),
            registry=registry,
        )
        self._duration = Histogram(
            "loadtest_request_duration_seconds",
            f"Client-side latency, from a request's scheduled time. `placing`: yes for {PROJECT.subjects}, no for"
            " everything else.",
            ("placing",),
            buckets=BUCKETS,
            registry=registry,
        )
        self._active = Gauge("loadtest_active_requests", "Requests in flight.", registry=registry)
        for result in RESULTS:  # export each series from the start, at 0
            self._answers.labels(result)

    @contextmanager
    def serve(self, port: int, host: str = "127.0.0.1") -> Iterator[None]:
        """Serve the metrics to Prometheus during the block."""
        server, thread = start_http_server(port, host, self.registry)
        try:
            yield
        finally:
            server.shutdown()
            server.server_close()
            thread.join()

    def due(self) -> None:
        """Count a scheduled request that is sent."""
        self._offered.inc()
        self._active.inc()

    def drop(self) -> None:
        """Count a scheduled request that is not sent, because the generator is saturated."""
        self._offered.inc()
        self._dropped.inc()

    def done(self, request: str, result: Result, seconds: float) -> None:
        """Count a finished request. `request` is its method and route, and `seconds` count from its scheduled time."""
        self._active.dec()
        self._answers.labels(result).inc()
        self._duration.labels("yes" if request in self._starts else "no").observe(seconds)


def result_of(status: int | None) -> Result:
    """Return the label `result` for an HTTP status. `None` stands for no response."""
    if status is None:
        return "timeout"
    if status in (429, 503):
        return "refused"
    if status >= 500:
        return "failed"
    return "ok" if status < 400 else "rejected"
