"""The variables in which tools and shells are told where a stack answers, and what a person finds there."""

from collections.abc import Iterable, Iterator, Mapping

from quicksand.base.frontends import FRONTENDS, Frontend
from quicksand.base.services import SERVICES, Service
from quicksand.base.simulators import PORTS, SIMULATORS

URLS = {  # by the port's name
    "edge": ("EDGE_URL", "the edge: start here"),
    "grafana": ("GRAFANA_URL", "dashboards"),
    "prometheus": ("PROMETHEUS_URL", "metrics"),
    "alertmanager": ("ALERTMANAGER_URL", "alerts"),
    "rabbitmq-management": ("MANAGEMENT_URL", "the broker's management (user monitor)"),
    **{name: (one.http.variable, one.description) for name, one in SIMULATORS.items()},
    "edge-metrics": ("EDGE_METRICS_URL", "the edge's statistics"),
    "pushgateway": ("PUSHGATEWAY_URL", "metrics of programs that have ended"),
}
SERVERS = {
    **{port.name: port.variable for port in PORTS if port.name not in URLS},
    "rabbitmq": "AMQP_ADDRESS",
    "redis": "REDIS_ADDRESS",
}
ROOM_DASHBOARDS = "/room/dashboards"


def dashboards_path(services: Iterable[Service], frontends: Iterable[Frontend]) -> str:
    """The path of the control room's dashboards at the edge. A project that uses `/dashboards` itself keeps it."""
    paths = [*(path for one in services for path in one.paths), *(one.path for one in frontends)]
    return ROOM_DASHBOARDS if any(f"{path}/".startswith("/dashboards/") for path in paths) else "/dashboards"


DASHBOARDS = dashboards_path(SERVICES.values(), FRONTENDS.values())


def variables(places: Mapping[str, str]) -> dict[str, str]:
    """From `host:port`, by the port's name."""
    urls = {variable: f"http://{places[name]}" for name, (variable, _) in URLS.items() if name in places}
    return urls | {variable: places[name] for name, variable in SERVERS.items() if name in places}


def lines(places: Mapping[str, str]) -> Iterator[str]:
    """For a person: where to look."""
    found = {f"http://{places[name]}": what for name, (_, what) in URLS.items() if name in places}
    if "edge" in places:
        found = {f"http://{places['edge']}{one.path}": one.description for one in FRONTENDS.values()} | found
    width = max(map(len, found), default=0)
    for url, what in found.items():
        yield f"  {url:<{width}}    {what}"
