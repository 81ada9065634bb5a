"""Metrics of effects."""

from prometheus_client import Counter, Gauge, Histogram

from chassis.telemetry.metrics import HTTP_BUCKETS

EFFECT_CALLS_TOTAL = Counter(
    "effect_calls_total",
    "Calls to external systems, by result (done; retry; stale: a newer attempt had begun before the response).",
    ("kind", "result"),
)
EFFECT_RATE_LIMITED_TOTAL = Counter(
    "effect_rate_limited_total", "Calls that an external system rejected because of its rate limit.", ("dependency",)
)
EFFECTS_GIVEN_UP_TOTAL = Counter(
    "effects_given_up_total",
    "Effects that had no outcome at their deadline, or at the end of their retries.",
    ("kind",),
)
EFFECT_DURATION = Histogram(
    "effect_call_duration_seconds", "Duration of one call to an external system.", ("kind",), buckets=HTTP_BUCKETS
)
EFFECTS_PENDING = Gauge("effects_pending", "Calls to external systems that are not done, by kind.", ("kind",))
EFFECTS_AGE = Gauge(
    "effects_oldest_age_seconds",
    "Age of the oldest pending effect, without running long jobs; 0 if there is none.",
    ("kind",),
)
