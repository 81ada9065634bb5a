"""The SLOs that a load test can judge from its own measurements."""

from collections.abc import Iterable

from quicksand.observe.slos import OBJECTIVES, REQUESTS, Objective

SAGAS = "saga_duration_seconds"


def of_requests(names: Iterable[str]) -> list[tuple[Objective, str]]:
    """Return the latency SLOs of these requests (such as `POST /bookings`), each paired with its request."""
    return [
        (slo, f"{method} {route}")
        for method, route in (name.split(" ", 1) for name in names)
        for slo in OBJECTIVES
        if slo.histogram == REQUESTS and slo.series.get("route") == route and slo.series.get("method", method) == method
    ]


def of_sagas() -> list[Objective]:
    """Return the SLOs on the duration of all sagas, whatever their outcome."""
    return [slo for slo in OBJECTIVES if slo.histogram == SAGAS and slo.series.keys() <= {"job", "service"}]
