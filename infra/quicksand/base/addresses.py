"""A stack's addresses: the environment variables that hold them, and the list of URLs that is printed for the user."""

from collections.abc import Iterable, Iterator, Mapping

from quicksand.base.frontends import FRONTENDS, Frontend
from quicksand.base.services import SERVICES, Service
from quicksand.base.simulators import PORTS, SIMULATORS

URLS = {  # port name -> (variable, description)
    "edge": ("EDGE_URL", "the edge: start here"),
    "grafana": ("GRAFANA_URL", "dashboards"),
    "prometheus": ("PROMETHEUS_URL", "metrics"),
    "alertmanager": ("ALERTMANAGER_URL", "alerts"),
    "rabbitmq-management": ("MANAGEMENT_URL", "the broker's management (user monitor)"),
    **{name: (one.http.variable, one.description) for name, one in SIMULATORS.items()},
    "edge-metrics": ("EDGE_METRICS_URL", "the edge's statistics"),
    "pushgateway": ("PUSHGATEWAY_URL", "metrics of programs that have ended"),
}
SERVERS = {  # port name -> variable, for servers that do not speak HTTP
    **{port.name: port.variable for port in PORTS if port.name not in URLS},
    "rabbitmq": "AMQP_ADDRESS",
    "redis": "REDIS_ADDRESS",
}
ROOM_DASHBOARDS = "/room/dashboards"


def dashboards_path(services: Iterable[Service], frontends: Iterable[Frontend]) -> str:
    """Return the edge's path for the control room's dashboards: `/dashboards`, unless the project serves that path."""
    paths = [*(path for one in services for path in one.paths), *(one.path for one in frontends)]
    return ROOM_DASHBOARDS if any(f"{path}/".startswith("/dashboards/") for path in paths) else "/dashboards"


DASHBOARDS = dashboards_path(SERVICES.values(), FRONTENDS.values())


def variables(places: Mapping[str, str]) -> dict[str, str]:
    """Return the environment variables for `places`, which maps port names to `host:port`."""
    urls = {variable: f"http://{places[name]}" for name, (variable, _) in URLS.items() if name in places}
    return urls | {variable: places[name] for name, variable in SERVERS.items() if name in places}


def lines(places: Mapping[str, str], *, production: bool = False, https: str = "", room: bool = True) -> Iterator[str]:
    """Yield one aligned line for each page that the user can open: the URL and a description.

    `https` is the edge's `host:port` for TLS, or empty. `room` is whether the control room runs.
    """
    pages: dict[str, str] = {}
    for scheme, place in (("https", https), ("http", places.get("edge"))):
        if place:
            pages |= {f"{scheme}://{place}{one.path}": one.description for one in FRONTENDS.values()}
            pages |= (
                {place: f"the API, over {scheme.upper()}"} if production else {f"{scheme}://{place}": URLS["edge"][1]}
            )
    if room and not production and "edge" in places and "grafana" not in places:
        pages[f"http://{places['edge']}{DASHBOARDS}"] = URLS["grafana"][1]
    pages |= {f"http://{places[name]}": title for name, (_, title) in URLS.items() if name in places and name != "edge"}
    width = max(map(len, pages), default=0)
    for url, title in pages.items():
        yield f"  {url:<{width}}    {title}"
