"""Reads each service's backlog and utilisation from Prometheus. The values are a few seconds old."""

import math
import time
from collections.abc import Mapping
from typing import NamedTuple

from quicksand.clients.prometheus import Prometheus
from quicksand.ops.autoscale.decision import Backlog, Reading

SPARE_CONNECTIONS = 20  # for Postgres itself, migrations, exporters, verify and psql

# The share of slots in use in each instance's fullest bulkhead.
FILLED = "max by (service, instance) (avg_over_time(bulkhead_in_use[20s]) / bulkhead_limit)"
QUERIES = {
    "events": 'sum by (service) (label_replace(queue:messages_ready:partition, "service", "$1", "consumer", "(.+)"))',
    "handled": 'sum by (service) (rate(messages_processed_total{result!="retry"}[20s]))',
    # Count pending effects (external calls) only while a bulkhead is over half full. Otherwise the effects are only
    # waiting for their backoff, and more instances would not help.
    "effects": f"sum by (service) (max by (service, kind) (effects_pending)) and max by (service) ({FILLED}) > 0.5",
    "performed": 'sum by (service) (rate(effect_calls_total{result="done"}[20s]))',
    "bulkheads": f"sum by (service) ({FILLED})",
    "cores": 'sum by (service) (rate(process_cpu_seconds_total{job="services"}[20s]))',
    "breakers": 'max by (service) (max_over_time(circuit_breaker_state{state!="closed"}[20s]))',
    "faults": "max by (service) (max_over_time(systemic_fault[20s]))",
    "needs": "max by (service) (sum by (service, instance) (database_pool_limit_connections)) + 1",
    "limit": "min by (service) (database_connection_limit)",
}


class Count(NamedTuple):
    """A service's total and ready instances, according to its runtime."""

    instances: int
    ready: int


def read(prometheus: Prometheus, counts: Mapping[str, Count]) -> dict[str, Reading]:
    """Return a reading for each service that has metrics. Raises `StackError` if Prometheus does not respond."""
    now = time.time()
    found = {
        name: {
            one.labels["service"]: one.values[0]
            for one in prometheus.at(query, now)
            if "service" in one.labels and not one.empty
        }
        for name, query in QUERIES.items()
    }

    def reading(service: str) -> Reading:
        value = {name: values.get(service, 0.0) for name, values in found.items()}
        return Reading(
            instances=counts[service].instances,
            ready=counts[service].ready,
            events=Backlog(value["events"], value["handled"]),
            effects=Backlog(value["effects"], value["performed"]),
            busy=max(value["bulkheads"], value["cores"]),
            impaired=bool(value["breakers"] or value["faults"]),
            room=room(service, counts, found["needs"], found["limit"]),
        )

    return {service: reading(service) for service in counts if service in found["needs"] and service in found["limit"]}


def room(service: str, counts: Mapping[str, Count], needs: Mapping[str, float], limits: Mapping[str, float]) -> int:
    """Return for how many more instances of the service Postgres has connections, if every pool were full.

    `needs` maps each service to the connections of one instance. `limits` maps each service to its connection limit,
    which is at most the server's `max_connections`. The highest limit therefore serves as the server's limit.
    """
    used = {name: count.instances * needs.get(name, needs[service]) for name, count in counts.items()}
    shared = max(limits.values()) - SPARE_CONNECTIONS - sum(used.values())
    return max(0, math.floor(min(shared, limits[service] - used[service]) / needs[service]))
