"""HAProxy does what any services declare, and mistakes in their declarations are named."""

import json
import re
import shutil
import socket
import struct
import subprocess
from collections import Counter
from contextlib import ExitStack, closing, contextmanager
from functools import partial
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from socketserver import BaseRequestHandler, UDPServer
from threading import Thread

import pytest
from fastapi import APIRouter
from fastapi.routing import iter_route_contexts

from chassis.http import ServiceRoute, idempotent
from quicksand.base import services
from quicksand.base.checkout import KIT
from quicksand.base.errors import DeclarationError, StackError
from quicksand.base.services import Service
from quicksand.base.waiting import until
from quicksand.dev.generate import edge, retries, uploads
from quicksand.dev.generate.regions import fill
from quicksand.runtimes.native import free_base
from quicksand.stack import probes

MANIFEST = (KIT / "services" / "order" / "service.toml").read_text()
RATE_LIMIT = 20_000  # requests of one address in ten seconds
PLAIN = Service(name="plain", vhost="plain", paths=["/plain"])
SILENT = Service(name="silent", vhost="silent")
GUARDED = [
    Service(name=name, vhost=name, paths=[f"/{name}"], shield=True, cache=[f"/{name}/*/v1.0"]) for name in ("a", "b")
]


def haproxy(directory, declared, port=9000, discovery="compose.cfg", openapi_bytes=0, **variables):
    """The command and the environment of an edge for these services. It listens on this port and the next one."""
    shutil.copytree(KIT / "infra" / "edge", directory / "infra" / "edge")
    command = [shutil.which("haproxy", path="/usr/sbin:/usr/bin:/usr/local/sbin:/usr/local/bin")]
    assert command[0], "HAProxy is not installed: run infra/native/bootstrap"
    for path, regions in edge.regions(declared, (), openapi_bytes=openapi_bytes).items():
        (directory / path).write_text(fill((KIT / path).read_text(), regions))
    for name in ("haproxy.cfg", "front.cfg", discovery):
        command += ["-f", directory / "infra" / "edge" / name]
    addresses = {"EDGE_BIND": f"127.0.0.1:{port}", "EDGE_METRICS_BIND": f"127.0.0.1:{port + 1}"}
    return command, {"ENVIRONMENT": "development", "EDGE_VISITOR_TOKEN": "visitor", **addresses, **variables}


@pytest.mark.parametrize("declared", [[], [SILENT], [SILENT, PLAIN, *GUARDED]], ids=["none", "no paths", "several"])
@pytest.mark.parametrize(
    ("discovery", "variables"),
    [
        ("compose.cfg", {}),
        ("kubernetes.cfg", {"EDGE_DOMAIN": "mine.svc.cluster.local", "EDGE_TRUSTED_PROXIES": "10.0.0.0/8 fd00::/8"}),
    ],
)
def test_haproxy_accepts_the_configuration_of_any_services(tmp_path, declared, discovery, variables):
    command, environment = haproxy(tmp_path, declared, discovery=discovery, EDGE_ROOM="127.0.0.1:9002", **variables)
    checked = subprocess.run([*command, "-c"], env=environment, capture_output=True, text=True, check=False)
    assert (checked.returncode, "WARNING" in checked.stderr) == (0, False), checked.stderr


@pytest.mark.parametrize(("size", "status"), [(edge.LARGEST_BYTES, 200), (2_000_000, 503)])
def test_the_edge_starts_with_any_number_of_paths_and_operations(tmp_path, size, status):
    paths, port = [f"/things{number}" for number in range(100)], free_base()
    wide = Service(name="wide", vhost="wide", paths=paths, cache=paths)
    command, environment = haproxy(tmp_path, [wide], port, openapi_bytes=size)
    (tmp_path / "infra/edge/pages/openapi.json").write_text("{}".ljust(size))
    (tmp_path / "infra/edge/compose.cfg").write_text("backend wide from service\n    http-request return status 204\n")
    with subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL) as process:
        try:
            assert until(lambda: process.poll() is not None or probes.http_ok(port, "/front/health"), 60)
            assert {probes.http_status(port, path) for path in paths} == {204}
            found, body = probes.http_get(port, "/openapi.json")
            assert (found, json.loads(body).get("status", 200)) == (status, status)  # no control room runs
        finally:
            process.kill()


class Upstream(BaseHTTPRequestHandler):
    """Sheds every request for a path that ends in /busy, and lets everything else be cached."""

    def do_GET(self):
        self.server.seen[self.path] += 1
        self.send_response(503 if self.path.endswith("/busy") else 200)
        self.send_header("Cache-Control", "public, max-age=5")
        self.send_header("Content-Length", "0")
        self.end_headers()

    def do_POST(self):
        self.server.seen["bytes"] += len(self.rfile.read(int(self.headers["Content-Length"])))
        self.do_GET()

    def log_message(self, *_):
        pass


@contextmanager
def running(directory, rate_limit=RATE_LIMIT, declared=(PLAIN, *GUARDED), **variables):
    """The edge's port, and how often each path has reached a service."""
    port = free_base()
    command, environment = haproxy(directory, declared, port, **variables)
    main = directory / "infra" / "edge" / "haproxy.cfg"
    main.write_text(main.read_text().replace(f"gt {RATE_LIMIT} ", f"gt {rate_limit} "))
    with ThreadingHTTPServer(("127.0.0.1", 0), Upstream) as upstream:
        upstream.seen = Counter()
        Thread(target=upstream.serve_forever, args=(0.01,), daemon=True).start()
        server = f"    server one 127.0.0.1:{upstream.server_port}\n"
        server += "    http-response set-header X-Service %[be_name]\n"
        backends = "".join(f"backend {service.name} from service\n{server}" for service in declared)
        (directory / "infra" / "edge" / "compose.cfg").write_text(backends)
        with subprocess.Popen([*command, "-db"], env=environment, stdout=subprocess.DEVNULL) as process:
            try:
                assert until(lambda: probes.http_ok(port + 1, "/routes"), 30)
                yield port, upstream.seen
            finally:
                process.kill()
                upstream.shutdown()


def get(port, path, times=1, **headers):
    """The last response."""
    with closing(HTTPConnection("127.0.0.1", port, timeout=30)) as connection:
        for _ in range(times):
            connection.request("GET", path, headers=headers)
            response = connection.getresponse()
            response.read()
    return response


@pytest.mark.parametrize("step", [1, -1])
def test_of_nested_paths_the_longest_wins(tmp_path, step):
    outer = Service(name="outer", vhost="outer", paths=["/api", "/api/reviews/flags"])
    inner = Service(name="inner", vhost="inner", paths=["/api/reviews"])
    wanted = {"/api/x": "outer", "/api/reviews": "inner", "/api/reviews/1": "inner", "/api/reviews/flags/1": "outer"}
    with running(tmp_path, declared=[outer, inner][::step]) as (port, _):
        assert {path: get(port, path).getheader("X-Service") for path in wanted} == wanted


def test_only_the_declared_paths_are_cached(tmp_path):
    with running(tmp_path) as (port, seen):
        for path in ("/b/x/v1.0", "/b/x/v1.0/", "/b/x/v1-0", "/b/x/y/v1.0", "/plain"):
            get(port, path, 2)
        get(port, "/a/x/v1.0", 2, **{"X-Consistency-Token": "1"})
    assert seen == {"/b/x/v1.0": 1, "/b/x/v1-0": 2, "/b/x/y/v1.0": 2, "/plain": 2, "/a/x/v1.0": 2}


def test_only_a_shielded_service_that_sheds_is_throttled(tmp_path):
    with running(tmp_path) as (port, seen):
        assert until(lambda: get(port, "/b/busy", 30).getheader("Retry-After") == "2", 60)  # the edge's own response
        for path in ("/a/calm", "/plain/busy"):
            get(port, path, 60)
    assert seen.pop("/b/busy") > 0
    assert seen == {"/a/calm": 60, "/plain/busy": 60}


@pytest.mark.parametrize(
    ("variables", "closes"),
    [({}, True), ({"EDGE_BEHIND_PROXY": "1"}, False), ({"EDGE_TRUSTED_PROXIES": "127.0.0.1"}, False)],
)
def test_an_address_is_not_limited_behind_a_proxy(tmp_path, variables, closes):
    with running(tmp_path, **variables) as (port, _), ExitStack() as crowd:
        for _ in range(610):
            crowd.enter_context(socket.create_connection(("127.0.0.1", port)))
        assert get(port, "/plain").will_close == closes


@pytest.mark.parametrize(("proxies", "status_of_another"), [("10.0.0.0/8 127.0.0.0/8", 200), ("10.0.0.0/8", 429)])
def test_only_a_trusted_proxy_names_the_address_that_is_limited(tmp_path, proxies, status_of_another):
    def status(forwarded_for, times=1):
        return get(port, "/plain", times, **{"X-Forwarded-For": forwarded_for}).status

    with running(tmp_path, rate_limit=3, EDGE_TRUSTED_PROXIES=proxies) as (port, _):
        assert status("192.0.2.1", 20) == 429
        assert status("192.0.2.2, 192.0.2.1") == 429  # the client wrote the first address, and the proxy the last
        assert status("192.0.2.2") == status_of_another


def test_the_client_is_found_behind_a_proxy_that_appends_two_addresses(tmp_path):
    def status(forwarded_for, times=1):
        return get(port, "/plain", times, **{"X-Forwarded-For": f"{forwarded_for},198.51.100.1"}).status

    with running(tmp_path, rate_limit=3, EDGE_TRUSTED_PROXIES="127.0.0.1", EDGE_PROXY_HOPS="2") as (port, _):
        assert status("192.0.2.1", 20) == 429
        assert status("192.0.2.2,192.0.2.1") == 429
        assert status("192.0.2.2") == 200
        assert get(port, "/plain").status == 200


def test_an_idle_connection_is_closed_after_the_configured_time(tmp_path):
    with (
        running(tmp_path, EDGE_KEEP_ALIVE_SECONDS="1") as (port, _),
        closing(HTTPConnection("127.0.0.1", port, timeout=20)) as connection,
    ):
        connection.request("GET", "/plain")
        connection.getresponse().read()
        assert connection.sock.recv(1) == b""


def test_a_health_check_passes_in_production_under_overload_and_is_counted_apart(tmp_path):
    with running(tmp_path, rate_limit=3, ENVIRONMENT="production") as (port, _):
        assert get(port, "/front/token").status == 404
        assert get(port, "/plain", 20).status == 429
        assert get(port, "/front/health", 5).status == 200
        with closing(HTTPConnection("127.0.0.1", port + 1, timeout=30)) as connection:
            connection.request("GET", "/metrics")
            metrics = connection.getresponse().read().decode().splitlines()
    assert 'haproxy_backend_http_responses_total{proxy="edge.health",code="2xx"} 5' in metrics


class DualStackDns(BaseRequestHandler):
    """Every name has the addresses 127.0.0.1 and ::1."""

    def handle(self):
        query, server = self.request
        question = query[12 : query.index(0, 12) + 5]
        kind = int.from_bytes(question[-4:-2])
        address = socket.inet_pton(socket.AF_INET6, "::1") if kind == 28 else socket.inet_aton("127.0.0.1")
        header = query[:2] + struct.pack("!5H", 0x8180, 1, 1, 0, 0)
        record = struct.pack("!3HIH", 0xC00C, kind, 1, 60, len(address)) + address
        server.sendto(header + question + record, self.client_address)


@pytest.mark.parametrize(("discovery", "resolvers"), [("compose.cfg", "docker"), ("kubernetes.cfg", "cluster")])
def test_on_a_dual_stack_network_the_edge_connects_by_ipv4(tmp_path, discovery, resolvers):
    port = free_base()
    with ExitStack() as stack:
        dns, upstream = UDPServer(("127.0.0.1", 0), DualStackDns), ThreadingHTTPServer(("127.0.0.1", 0), Upstream)
        upstream.seen = Counter()
        for server in map(stack.enter_context, (dns, upstream)):
            Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
            stack.callback(server.shutdown)
        room = f"room:{upstream.server_port} resolvers {resolvers} init-addr none"
        command, environment = haproxy(tmp_path, [PLAIN], port, discovery, EDGE_DOMAIN="test", EDGE_ROOM=room)
        file = tmp_path / "infra" / "edge" / discovery
        text = re.sub(r"\b808[01]\b", str(upstream.server_port), file.read_text())
        file.write_text(text.replace("parse-resolv-conf", f"nameserver ours 127.0.0.1:{dns.server_address[1]}"))
        process = stack.enter_context(subprocess.Popen([*command, "-db"], env=environment, stdout=subprocess.DEVNULL))
        stack.callback(process.kill)
        assert until(lambda: probes.http_ok(port, "/plain") and probes.http_ok(port, "/room/page"), 30)


def test_a_service_rule_exempts_a_path_from_the_body_limit(tmp_path, monkeypatch):
    rule = "    http-request set-var(txn.large_body) bool(true) if METH_POST { path /plain/hooks }\n"
    monkeypatch.setattr(edge, "own_rules", lambda _: rule)
    with running(tmp_path) as (port, seen):
        for path, size, status in (("/plain/hooks", 500_000, 200), ("/plain/other", 65_537, 413)):
            with closing(HTTPConnection("127.0.0.1", port, timeout=30)) as connection:
                connection.request("POST", path, b"x" * size)
                assert connection.getresponse().status == status
    assert seen == {"/plain/hooks": 1, "bytes": 500_000}


def test_a_routes_body_limit_exempts_it_from_that_of_the_edge(tmp_path, monkeypatch):
    router = APIRouter(prefix="/plain")
    for path, size in (("/{id}/photo", 25_000_000), ("/note", 500_000), ("/other", None)):
        router.post(path, max_body_size=size)(lambda: None)
    routes = [*iter_route_contexts(router.routes)]
    assert (uploads.spools(routes), uploads.spools(routes[1:])) == (True, False)
    monkeypatch.setattr(edge, "regions", partial(edge.regions, upload_rules=uploads.rules(routes)))
    with running(tmp_path) as (port, _):
        for path, status in (("/plain/7/photo", 200), ("/plain/note/", 200), ("/plain/other", 413)):
            with closing(HTTPConnection("127.0.0.1", port, timeout=30)) as connection:
                connection.request("POST", path, b"x" * 65_537)
                assert connection.getresponse().status == status


def test_own_rules_are_indented_into_the_frontend(tmp_path):
    (tmp_path / "edge.cfg").write_text("# mine\r\n\r\nhttp-request deny if { path /a/secret }")
    assert edge.own_rules(tmp_path / "edge.cfg") == "    # mine\n    http-request deny if { path /a/secret }\n"


def test_own_rules_cannot_end_the_frontend(tmp_path):
    (tmp_path / "edge.cfg").write_text("http-request deny\n  backend mine\n")
    with pytest.raises(StackError, match=r"edge\.cfg opens a section, backend"):
        edge.own_rules(tmp_path / "edge.cfg")


@pytest.mark.parametrize(
    ("old", "new", "sentence"),
    [
        ("shield = true", 'shield = "yes"', "shield must be true or false"),
        ("shield = true", "shielded = true", "shielded is missing or unknown"),
        ('"/products/*"', '"/products/.*"', "cache must be a list such as"),
        ('"/products/*"', '"/payments/*"', r"cache has /payments/\*, which is outside"),
    ],
)
def test_a_wrong_table_edge_is_named(tmp_path, old, new, sentence):
    (tmp_path / "order").mkdir()
    (tmp_path / "order" / "service.toml").write_text(MANIFEST.replace(old, new))
    with pytest.raises(DeclarationError, match=sentence):
        services.read(tmp_path)


router = APIRouter(prefix="/plain", route_class=ServiceRoute)
ATTEMPTS = {
    "POST /plain": 3,
    "POST /plain/": 3,
    "POST /plain/7?a=b": 3,
    "POST /plain/7/l'%C3%A9t%C3%A9.v1": 3,
    "POST /plain/files/a/b": 3,
    "PUT /plain/8": 1,
    "POST /plain/7/top-up": 1,
    "POST /plain/import": 1,
    "POST /plain/%69mport/": 1,
}


@router.post("/import")
@router.post("/{name}/top-up")
@router.put("/{name}")
async def unsafe(): ...


@router.post("")
@router.post("/{name}")
@router.post("/{name}/l'été.v1")
@router.post("/files/{name:path}")
@idempotent
async def safe(): ...


def hang_up(handler):
    handler.server.seen[f"{handler.command} {handler.path}"] += 1


def test_a_key_alone_does_not_make_the_edge_repeat_a_write(tmp_path, monkeypatch):
    rules = [*retries.rules(iter_route_contexts(router.routes))]
    monkeypatch.setattr(edge, "regions", partial(edge.regions, retry_rules=rules))
    for method in ("do_POST", "do_PUT"):
        monkeypatch.setattr(Upstream, method, hang_up, raising=False)
    with running(tmp_path) as (port, seen):
        for request in ATTEMPTS:
            with closing(HTTPConnection("127.0.0.1", port, timeout=30)) as connection:
                connection.request(*request.split(), headers={"Idempotency-Key": "key"})
                assert connection.getresponse().status == 502
    assert seen == ATTEMPTS
