"""Detects whether requests are failing now, from the response counters of the edge and the services.

A short fixed window would miss an outage at one request a minute, and a long window would outlast the repair. So this
module looks at the latest failures, and at the responses that have followed them.
"""

import math
import time
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.clients.prometheus import SCRAPE_SECONDS, Prometheus, Window
from quicksand.ops.doctor.findings import Finding, warning
from quicksand.ops.doctor.symptoms import FAILS_REQUESTS, REQUEST_FAILED, STOPS_EVENTS, Symptom

RUNBOOK = "AvailabilityBurning"
HISTORY_SECONDS = 600
SPAN_SECONDS = 15  # failures are counted over this span before the last failure, or further back to `MIN_FAILURES`
MIN_FAILURES, MIN_SHARE = 3, 0.05  # an outage has at least this number and this share of failed requests
# An outage is over if, at its failure rate, the later run of successes would have a probability below this.
CHANCE = 0.05
# An outage may be over if nothing has failed for this many seconds, and for this many times its shortest failure gap.
QUIET_SECONDS, QUIET_GAPS = 20, 3
MEASURED = 'haproxy_frontend_http_responses_total{proxy="edge"}'
# Services that reject requests because later steps of their sagas are stuck, maybe in another service.
BACKED_UP = 'sum by (service) (increase(http_requests_refused_total{reason=~"backlog|pending"}[30s])) > 0'


class Source(NamedTuple):
    """A counter of responses. `status` names the status label. `what` is a template, filled from the labels `by`."""

    metric: str
    selector: str
    status: str
    by: str
    what: str


SERVED, RESPONDED = "http_server_request_duration_seconds_count", 'job="services",status=~"[1-5]..",status!="499"'
# The most specific source comes first, because successful reads can hide a failing route in a total. The others are
# needed because a service sheds requests before routing them, and only the edge counts requests that reach no service.
SOURCES = (
    Source(
        SERVED, f'{RESPONDED},route!="unmatched"', "status", "service, method, route", "requests to {method} {route}"
    ),
    Source(SERVED, RESPONDED, "status", "service, method", "{method} requests to {service}"),
    Source(
        "haproxy_backend_http_responses_total",
        f'proxy=~"{"|".join(SERVICES)}",code!="other"',
        "code",
        "proxy",
        "requests to {proxy}",
    ),
    Source("haproxy_frontend_http_responses_total", 'proxy="edge",code!="other"', "code", "proxy", "requests"),
)


class Step(NamedTuple):
    """The responses between two scrapes."""

    age_seconds: float
    failed: float
    total: float


class Outage(NamedTuple):
    """A span with many failures, the last one `age_seconds` ago. If not `current`, the outage may be over."""

    failed: float
    total: float
    age_seconds: float
    current: bool


def outage(steps: Sequence[Step]) -> Outage | None:
    """Find the latest outage in `steps`, newest first. Return `None` if few requests failed, or they succeed again."""
    last = next((step.age_seconds for step in steps if step.failed), math.inf)
    failed, total, since, failures = 0.0, 0.0, 0.0, []
    for step in steps:
        if step.age_seconds < last:
            since += step.total
        # Look further back for more failures only while their share is high. Older failures are another outage.
        elif step.age_seconds < last + SPAN_SECONDS or MIN_SHARE * total <= failed < MIN_FAILURES:
            failed, total = failed + step.failed, total + step.total
            failures += [step.age_seconds] if step.failed else []
    if failed < MIN_FAILURES or failed < MIN_SHARE * total or (1 - failed / total) ** since < CHANCE:
        return None
    gap = min((older - newer for newer, older in pairwise(failures)), default=0)
    return Outage(failed, total, last, current=last <= max(QUIET_SECONDS, QUIET_GAPS * gap))


def examine(prometheus: Prometheus) -> list[Symptom | Finding]:
    """Return at most one finding per service whose requests fail, worst first. Raises `StackError`."""
    now = int(time.time())
    backed_up = {series.labels["service"] for series in prometheus.at(BACKED_UP, now)}
    outages = [each for source in SOURCES for each in _outages(prometheus, source, now)]
    found: dict[str, Symptom | Finding] = {}
    for service, requests, span in sorted(outages, key=lambda each: not each[2].current):
        if service in found or (service == "edge" and found):
            continue
        what = f"{span.failed:.0f} of the last {span.total:.0f} {requests} failed with 5xx"
        if not span.current:
            unknown = f"{what} until {span.age_seconds:.0f} s ago, and too few have come since to show a recovery"
            found[service] = warning("requests", unknown, RUNBOOK)
        elif service in backed_up:
            suspects, runbooks = {*SERVICES, *SIMULATORS}, FAILS_REQUESTS | STOPS_EVENTS | {"DependencyRateLimited"}
            found[service] = Symptom("requests", what, RUNBOOK, suspects=suspects, runbooks=runbooks)
        else:
            found[service] = Symptom(
                "requests", what, RUNBOOK, suspects={service}, runbooks=FAILS_REQUESTS, events=REQUEST_FAILED
            )
    return list(found.values())


def _outages(prometheus: Prometheus, source: Source, now: int) -> list[tuple[str, str, Outage]]:
    """Return each outage with its service and a description of the requests, the most failures first."""

    def counts(selector: str) -> Iterator[tuple[frozenset[tuple[str, str]], dict[float, float]]]:
        counter = f"{source.metric}{{{selector}}}"  # subtract by hand below: `increase` would extrapolate
        query = f"sum by ({source.by}) ({counter} - {counter} offset {SCRAPE_SECONDS}s > 0)"
        for row in prometheus.rows(query, Window(now - HISTORY_SECONDS, now)):
            yield frozenset(row["metric"].items()), {now - at: float(value) for at, value in row["values"]}

    failures = dict(counts(f'{source.selector},{source.status}=~"5.."'))
    found = []
    for key, totals in counts(source.selector) if failures else ():
        failed, labels = failures.get(key, {}), dict(key)
        if span := outage([Step(age, failed.get(age, 0), total) for age, total in sorted(totals.items())]):
            found.append((labels.get("service") or labels["proxy"], source.what.format_map(labels), span))
    return sorted(found, key=lambda each: -each[2].failed)
