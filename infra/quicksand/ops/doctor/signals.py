"""PromQL queries that the doctor turns into findings.

Prometheus is used because it reaches every instance, wherever the doctor runs. The values are a few seconds old. Every
function that runs a query raises `StackError` if Prometheus does not respond.
"""

import time
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable
from dataclasses import replace
from typing import NamedTuple

from quicksand.base.simulators import SIMULATORS
from quicksand.clients.prometheus import Prometheus
from quicksand.ops.doctor.findings import Finding, broken, hint, warning
from quicksand.ops.doctor.symptoms import LoggedException

CONNECTIONS = "sum by (service) (database_pool_limit_connections) + count by (service) (database_connection_limit)"
SNAPSHOT_AGE = "max by (service) (database_snapshot_age_seconds)"
PROBLEMS = 'log_problems_total{job="services",event!="other"}'
# Problems logged in the last two minutes. A new counter has no increase yet, so its whole value counts.
RECENT = f"({PROBLEMS} unless {PROBLEMS} offset 2m) or increase({PROBLEMS}[2m])"
# Settings that differ between instances. Wait for the alert, because a brief difference may be a rolling update.
DIFFERING = 'setting_value and on (service, setting) ALERTS{alertname="SettingsDiffer",alertstate="firing"}'


class Check(NamedTuple):
    """A query that gives one finding per series. The series' labels and `value` fill in `where` and `what`."""

    finding: Callable[[str, str, str], Finding]
    query: str
    where: str
    what: str
    runbook: str = ""


def _target_down(*jobs: str) -> Check:
    """Build a check for targets that Prometheus cannot scrape, in these jobs and those of the simulators."""
    names = "|".join([*jobs, *(name for name, simulator in SIMULATORS.items() if simulator.metrics)])
    query = f'max by (service, instance) (up{{job=~"{names}"}}) == 0'
    return Check(broken, query, "{instance}", "does not respond to Prometheus", "TargetDown")


def _open_breaker(selector: str, runbook: str) -> Check:
    query = (
        f'max by (service, dependency) (circuit_breaker_state{{state!="closed",{selector}}}) > 0'
        " and sum by (service, dependency) (rate(guarded_calls_total[1m])) > 0"
        # Skip a half-open breaker whose probes succeed: with few calls, it stays half-open long after the repair.
        ' unless (max by (service, dependency) (circuit_breaker_state{state="open"}) == 0'
        ' and sum by (service, dependency) (rate(circuit_breaker_transitions_total{to="open"}[20s])) == 0'
        ' and sum by (service, dependency) (rate(guarded_calls_total{result="ok"}[30s])) > 0)'
    )
    return Check(broken, query, "{service}", "{dependency} fails or is too slow: its circuit breaker is open", runbook)


WAITING = Check(
    broken,
    "max by (service, instance, dependency) (startup_waiting) > 0",
    "{instance}",
    "waits to start, for the {dependency}: its log has the reason",
    "TargetDown",
)
NO_INSTANCE = Check(
    broken,
    'max by (service) (max_over_time(service:up:count[10m])) unless count by (service) (up{job="services"})'
    " and on (service) service:declared",
    "{service}",
    "has no instance left",
    "InstanceGone",
)
# Checks for components that are down. They are used when the doctor cannot get the components from the runtime.
COMPONENT_CHECKS = (
    Check(
        broken,
        "min(timestamp(patroni_dcs_last_seen) - patroni_dcs_last_seen) > 10",
        "etcd",
        "has not responded to any Postgres node for {value:.0f} s",
        "EtcdAway",
    ),
    _target_down("services", "rabbitmq", "edge", "patroni"),
    Check(broken, "min(redis_up) == 0", "redis", "does not respond", "RedisAway"),
    WAITING,
    NO_INSTANCE,
)
# With external servers, Prometheus still scrapes these jobs of the bundled servers, which do not run.
BUNDLED_SERVER_JOBS = ("rabbitmq", "rabbitmq-queues", "postgres", "patroni", "backups", "redis")
EXTERNAL_COMPONENT_CHECKS = (_target_down("services", "edge"), WAITING, NO_INSTANCE)
# Causes are listed before their consequences, because the report keeps this sequence.
CHECKS = (
    Check(
        broken,
        "time() - min(edge_certificate_expiry_timestamp_seconds) > 0",
        "edge",
        "its certificate has expired: clients reject HTTPS",
        "CertificateExpiring",
    ),
    Check(broken, "max(etcd_nospace_alarm) > 0", "etcd", "is out of space: no failover is possible", "EtcdSpaceLow"),
    Check(
        warning,
        "max by (instance) (patroni_primary == 1 and changes(patroni_primary[30s]) > 0)",
        "{instance}",
        "has just become the primary",
        "NoPrimary",
    ),
    Check(
        broken,
        "max by (service, index, statement) (database_index_missing) > 0",
        "{service}",
        "its database lacks the index {index}: {statement}",
        "IndexMissing",
    ),
    Check(
        broken,
        "max by (service, cause) (systemic_fault) > 0",
        "{service}",
        "has paused, because its environment is broken ({cause}): its log has the server's error",
        "SystemicFault",
    ),
    Check(
        broken,
        "max by (service, instance, route, method) (max_over_time(http_route_failing[10s])) > 0",
        "{instance}",
        "responds 500 to {method} {route}: its log has the traceback",
        "InstanceFailing",
    ),
    Check(
        broken,
        'count by (service, check) (health_check_passing{needed="yes",check!="running"} == 0)',
        "{service}",
        "its health check '{check}' fails in {value:.0f} of its instances, which get no requests",
        "BackendWithoutServer",
    ),
    _open_breaker('dependency!="redis"', "CircuitBreakerOpen"),
    _open_breaker('dependency="redis"', "RedisAway"),
    Check(
        warning,
        "max by (service, pool) (increase(database_pool_timeouts_total[30s]) > 0"
        " or min_over_time(database_pool_in_use_connections[15s]) >= (database_pool_limit_connections > 0))",
        "{service}",
        "its connection pool '{pool}' is exhausted",
        "PoolExhausted",
    ),
    Check(
        warning,
        'count by (service, check) (health_check_passing{needed="no"} == 0)',
        "{service}",
        "its health check '{check}' fails in {value:.0f} of its instances, which are degraded",
        "BrokerConnectionDown",
    ),
    Check(
        warning,
        'max by (service, instance) (changes(process_start_time_seconds{job="services"}[30s])) > 0',
        "{instance}",
        "has just restarted",
        "TargetDown",
    ),
    Check(
        warning,
        "sum by (service, dependency) (rate(effect_rate_limited_total[40s])) > 0",
        "{service}",
        "is rate-limited by {dependency}",
        "DependencyRateLimited",
    ),
    Check(
        warning,
        'sum by (service, reason) (increase(http_requests_refused_total{reason!="rate"}[30s])) > 0',
        "{service}",
        "sheds load ({reason})",
        "LoadShed",
    ),
    Check(
        warning,
        "max by (service) (parked_messages) > 0",
        "{service}",
        "{value:.0f} events or effects are parked",
        "ParkedMessages",
    ),
    Check(
        hint,
        f"topk by (service) (1, sum by (service, event, error) ({RECENT}) >= 1)",
        "{service}",
        "most often in the last two minutes of its log ({value:.0f}): '{event}' {error}",
    ),
)
PRESSURE = Check(
    hint,
    'max by (resource) (avg_over_time(machine_pressure_ratio{job="services"}[30s])) > 0.5',
    "machine",
    "is short of {resource}: {value:.0%} of the time some process has to wait",
)


def read(prometheus: Prometheus, checks: Iterable[Check]) -> list[Finding]:
    """Run the queries, and return a finding for each series."""
    found = []
    for check in checks:
        for series in prometheus.at(check.query, time.time()):
            fields = {"error": "", **series.labels, "value": series.values[0]}
            where, what = check.where.format_map(fields), check.what.format_map(fields).strip()
            finding = check.finding(where, what, check.runbook)
            found.append(replace(finding, service=series.labels.get("service", "")))
    return found


def differing_settings(prometheus: Prometheus) -> list[Finding]:
    """Return a finding for each setting in which the instances of a service differ, with the value of each."""
    settings: dict[tuple[str, str], dict[str, float]] = defaultdict(dict)
    for series in prometheus.at(DIFFERING, time.time()):
        settings[series.labels["service"], series.labels["setting"]][series.labels["instance"]] = series.values[0]
    found = []
    for (service, setting), values in sorted(settings.items()):
        each = ", ".join(f"{value:.15g} in {instance}" for instance, value in sorted(values.items()))
        found.append(broken(service, f"its instances differ: {setting} is {each}", "SettingsDiffer"))
    return found


def alerts(prometheus: Prometheus, without_jobs: Collection[str] = ()) -> list[Finding]:
    """Return a finding for each firing alert. Paging alerts come first. SLO alerts name no cause, so come last."""
    firing = [alert for alert in prometheus.alerts() if alert["state"] == "firing"]
    firing = [alert for alert in firing if alert["labels"].get("job") not in without_jobs]
    firing.sort(key=lambda alert: _rank(alert["labels"]))
    found: dict[str, Finding] = {}
    for alert in firing:
        name = alert["labels"]["alertname"]
        found.setdefault(name, warning("alert", alert["annotations"].get("summary", name), name))
    return list(found.values())


def _rank(labels: dict[str, str]) -> tuple[bool, bool, str]:
    return labels["alertname"].endswith("Burning"), labels.get("severity") != "page", labels["alertname"]


def logged_exceptions(prometheus: Prometheus) -> list[LoggedException]:
    """Return the exceptions in the last two minutes of the services' logs, the most frequent first."""
    found = prometheus.at(f"sort_desc(sum by (service, event, error) ({RECENT}) > 0)", time.time())
    return [LoggedException(**series.labels) for series in found if "error" in series.labels]


def by_service(prometheus: Prometheus, query: str) -> dict[str, int]:
    """Return the query's value for each service that runs."""
    return {series.labels["service"]: int(series.values[0]) for series in prometheus.at(query, time.time())}
