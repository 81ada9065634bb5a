"""A project's host ports: the same block of consecutive ports as on the native runtime.

Each port has a separate variable, because a Compose file cannot add an offset to a base port.
"""

from collections.abc import Mapping

from quicksand.base import simulators
from quicksand.base.ports import OFFSETS, Ports

# Keyed by port name: the variable in .env, the Compose service, and the container port.
PUBLISHED = {
    "edge": ("EDGE_PORT", "edge", 8080),
    "edge-metrics": ("EDGE_METRICS_PORT", "edge", 8404),
    "prometheus": ("PROMETHEUS_PORT", "prometheus", 9090),
    "redis": ("REDIS_PORT", "redis", 6379),
    "postgres-1": ("POSTGRES_1_PORT", "postgres-1", 5432),
    "postgres-2": ("POSTGRES_2_PORT", "postgres-2", 5432),
    "rabbitmq": ("RABBITMQ_PORT", "rabbitmq", 5672),
    "rabbitmq-management": ("RABBITMQ_MANAGEMENT_PORT", "rabbitmq", 15672),
    **{port.name: (port.host_variable, port.container, port.container_port) for port in simulators.PORTS},
    "grafana": ("GRAFANA_PORT", "grafana", 3000),
    "alertmanager": ("ALERTMANAGER_PORT", "alertmanager", 9093),
    "pushgateway": ("PUSHGATEWAY_PORT", "pushgateway", 9091),
    "loadtest": ("LOADTEST_PORT", "loadtest", 8089),
}
OPTIONAL = {"grafana", "loadtest"}  # published only if COMPOSE_PROFILES names them


def block(base: int) -> dict[str, str]:
    """Return all port variables for the block that starts at `base`. Raises `StackError` for an invalid base."""
    ports = Ports(base)
    return {variable: str(ports[name]) for name, (variable, _, _) in PUBLISHED.items()}


def kept(published: Mapping[str, int]) -> dict[str, str]:
    """Return the variables that keep a project's current ports, including those of stopped components.

    The result is empty if the project is not running. Then .env decides.
    """
    now = {PUBLISHED[name][0]: str(port) for name, port in published.items()}
    if "edge" not in published:
        return now
    whole = {variable: str(published["edge"] + OFFSETS[name]) for name, (variable, _, _) in PUBLISHED.items()}
    return whole if now.items() <= whole.items() else now
