"""Metrics of HTTP requests."""

from prometheus_client import Counter, Gauge, Histogram

from chassis.telemetry.metrics import HTTP_BUCKETS, OTHER

METHODS = frozenset({"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"})

HTTP_DURATION = Histogram(
    "http_server_request_duration_seconds",
    "Time from a request's first byte to its response's headers, by route template.",
    ("route", "method", "status"),
    buckets=HTTP_BUCKETS,
)
HTTP_ACTIVE = Gauge("http_server_active_requests", "Requests whose response has not begun.")
STREAMS_ACTIVE = Gauge("http_server_active_streams", "Streamed responses that are open.")
STREAM_OUTCOMES = ("completed", "disconnected", "ended", "failed", "rejected")
STREAMS_TOTAL = Counter(
    "http_server_streams_total",
    "Streamed responses, by outcome: `completed`, `disconnected` by the client, `ended` by a shutdown or an expired"
    " token, `failed`, or `rejected` at the limit.",
    ("outcome",),
)
ROUTE_FAILING = Gauge(
    "http_route_failing",
    "1 for 15 s after five or more requests in a row to a route have got 500.",
    ("route", "method"),
)
TOKEN_KEY_FETCHES = Counter(
    "token_key_fetches_total",
    "Fetches of the OpenID Connect issuer's keys, by outcome: `ok` or `failed`.",
    ("outcome",),
)
TRANSACTION_RETRIES = Counter(
    "transaction_retries_total",
    "Transactions retried after a lost connection or a conflict, by boundary; for HTTP, counted for each command.",
    ("boundary",),
)


def method(name: str) -> str:
    """Return the metric label for an HTTP method. Any unknown method becomes `other`."""
    return name if name in METHODS else OTHER
