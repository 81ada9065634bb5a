"""Generates the regions (text between marker comments) of HAProxy's configuration that depend on the project."""

import re
from collections.abc import Collection, Iterator, Sequence
from pathlib import Path, PurePosixPath

from quicksand.base import text
from quicksand.base.addresses import dashboards_path
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.base.frontends import FRONTENDS, Frontend
from quicksand.base.services import ROOM, SERVICES, Service
from quicksand.base.simulators import SIMULATORS
from quicksand.dev.generate.frontends import LARGEST_BYTES, backend, route

# The ports that the edge's pages link to, each with the variable that holds its number in the edge's environment.
LINKED = {
    "prometheus": "PROMETHEUS_PORT",
    **{one.http.name: one.http.host_variable for one in SIMULATORS.values()},
    "rabbitmq-management": "RABBITMQ_MANAGEMENT_PORT",
    "grafana": "GRAFANA_PORT",
    "loadtest": "LOADTEST_PORT",
}
# Strips trailing slashes. Services ignore them, so a trailing slash would otherwise let a request bypass a rule.
FINAL_SLASHES = r"http-request replace-path ^(.*[^/])/+$ \1"
SECTION = re.compile(
    r"^\s*(global|defaults|frontend|backend|listen|cache|resolvers|peers|userlist|program|ring)(\s|$)", re.MULTILINE
)
UNROUTED = "http-request return status 503 if {{ path /routes }} {{ nbsrv({}) eq 0 }}"
LOAD_TABLE = "stick-table type integer size 10 expire 10s store http_req_rate(1s),gpc_rate(3,1s)"
PATHS_PER_LINE = 20  # HAProxy reads at most 64 words in a line, and a route names each path twice
OPENAPI_FILE = "status 200 content-type application/json file pages/openapi.json"
OPENAPI_UNAVAILABLE = (
    """status 503 content-type application/problem+json string '{"type":"about:blank","title":"Service Unavailable","""
    """"status":503,"detail":"only the control room serves a document of this size, and it is not running:"""
    """ read infra/edge/pages/openapi.json"}'"""
)


def regions(
    services: Collection[Service] = SERVICES.values(),
    frontends: Collection[Frontend] = FRONTENDS.values(),
    retry_rules: Collection[str] = (),
    openapi_bytes: int = 0,
    upload_rules: Collection[str] = (),
) -> dict[str, dict[str, str]]:
    """Return the text of each region, keyed by file and region name. Raises `StackError` for an unusable input file."""
    names = [service.name for service in services]
    shielded = [service.name for service in services if service.shield]
    routed = [service for service in services if service.paths]
    rules = "".join(own_rules(CHECKOUT / "services" / name / "edge.cfg") for name in names)
    dashboards = dashboards_path(services, frontends)
    fits = openapi_bytes <= LARGEST_BYTES
    to_room, room_serves = f"http-request set-var(txn.service) str({ROOM})", f"{{ nbsrv({ROOM}) gt 0 }}"
    return {
        "infra/edge/haproxy.cfg": {
            "frontends": _indented(*map(route, frontends)),
            "paths": _indented(*_routes(routed)),
            "internal": _indented(*_routes(routed)),
            "room": _indented(
                f"{to_room} if {{ path /{'' if fits else ' /openapi.json'} }} {room_serves}"
                f" || {{ path {dashboards} }} || {{ path_beg /room/ {dashboards}/ }}"
            ),
            "rules": (rules and _indented(FINAL_SLASHES) + rules) + _indented(*upload_rules),
            "idempotent": _indented(*retry_rules),
            "retried": _indented(*retry_rules),
            "cached": _indented(*_cached([path for service in services for path in service.cache])),
            "shielded": _indented(*(line for name in shielded for line in _shield(name))),
            "tables": "".join(f"backend {name}_load from common\n{_indented(LOAD_TABLE)}" for name in shielded),
            "routes": _indented(*(UNROUTED.format(service.name) for service in routed[:1])),
        },
        "infra/edge/front.cfg": {
            "openapi": _indented(
                f"http-request return {OPENAPI_FILE if fits else OPENAPI_UNAVAILABLE} if {{ path /openapi.json }}"
            ),
            "addresses": _json("/front/addresses", {name: f'"%[env({port})]"' for name, port in LINKED.items()}),
            "instances": _json("/front/services", {name: f"%[nbsrv({name})]" for name in names}),
            "room": f"backend {ROOM} from common\n",
            "frontends": "\n".join(map(backend, frontends)),
        },
        "infra/edge/compose.cfg": {"backends": "\n".join(map(_backend, names))},
        "infra/edge/kubernetes.cfg": {"backends": "\n".join(map(_backend_in_cluster, names))},
    }


def own_rules(file: Path) -> str:
    """Return the frontend rules in a service's optional `edge.cfg`. Raises `StackError` if the file opens a section."""
    if not file.is_file():
        return ""
    rules = text.read(file)
    if section := SECTION.search(rules):
        raise StackError(
            f"{file} opens a section, {section[1]}: write only rules for the frontend, such as http-request .."
        )
    return _indented(*filter(None, map(str.strip, rules.splitlines())))


def _indented(*lines: str) -> str:
    return "".join(f"    {line}\n" for line in lines)


def _routes(services: Collection[Service]) -> Iterator[str]:
    """Yield the routing rules. The last match wins, so nested paths are repeated at the end, the longest last."""
    owners = {path: service.name for service in services for path in service.paths}
    for service in services:
        yield from (_route(service.name, paths) for paths in _by_line(service.paths))
    for path in sorted(owners, key=len):
        if any(str(parent) in owners for parent in PurePosixPath(path).parents):
            yield _route(owners[path], [path])


def _by_line(paths: Sequence[str]) -> Iterator[Sequence[str]]:
    return (paths[start : start + PATHS_PER_LINE] for start in range(0, len(paths), PATHS_PER_LINE))


def _route(service: str, paths: Collection[str]) -> str:
    below = " ".join(f"{path}/" for path in paths)
    return f"http-request set-var(txn.service) str({service}) if {{ path {' '.join(paths)} }} || {{ path_beg {below} }}"


def _cached(paths: list[str]) -> Iterator[str]:
    """Yield the rules that mark requests for these paths as cacheable. A `*` matches one path segment."""
    if not paths:
        return
    prefixes = dict.fromkeys(f"{path}/".partition("*")[0] for path in paths)
    for some in _by_line([*prefixes]):
        yield rf"http-request replace-path ^(.+)/$ \1 if {{ path_end / }} {{ path_beg {' '.join(some)} }}"
    for path in paths:
        pattern = path.replace(".", "[.]").replace("*", "[^/]+")
        yield f"acl page path_reg ^{pattern}$" if "*" in path else f"acl page path {path}"
    yield "http-request set-var(txn.page) bool(true) if METH_GET page !token"


def _shield(service: str) -> Iterator[str]:
    """Yield the rules that track a service's queue and request rate, so the edge can throttle an overloaded service."""
    chosen = f"{{ var(txn.service) -m str {service} }} !{{ var(txn.page) -m bool }}"
    yield f"http-request set-var(txn.queued) queue({service}) if {chosen}"
    yield f"http-request track-sc1 int(1) table {service}_load if {chosen}"


def _backend(service: str) -> str:
    instances = f"{service}- 10 {service}:8080 check port 8081 resolvers docker init-addr none"
    return f"backend {service} from service\n    server-template {instances}\n"


def _backend_in_cluster(service: str) -> str:
    checked = '.${EDGE_DOMAIN}:8080" check port 8081 resolvers cluster init-addr none'
    return f"backend {service} from service\n" + _indented(
        f'server-template {service}- 20 "{service}-pods{checked}', f'server any "{service}{checked} backup'
    )


def _json(path: str, members: dict[str, str]) -> str:
    body = ",".join(f'"{name}":{value}' for name, value in members.items())
    return _indented(
        f"http-request return status 200 content-type application/json lf-string '{{{body}}}' if {{ path {path} }}"
    )
