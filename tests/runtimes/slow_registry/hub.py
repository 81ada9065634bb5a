"""A stand-in for Docker Hub: the offline images under the official names of .env, behind a slow HTTPS proxy."""

import hashlib
import http.client
import json
import shutil
import socket
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import HOST, free_base
from quicksand.base.waiting import until
from quicksand.runtimes import docker
from quicksand.runtimes.docker import images

HOST_NAME = "registry-1.docker.io"
LATENCY_SECONDS = 0.15
MANIFESTS = "application/vnd.docker.distribution.manifest.v2+json, application/vnd.oci.image.manifest.v1+json"
INDEX = "application/vnd.docker.distribution.manifest.list.v2+json"
OTHER_ARCHITECTURES = ("386", "arm", "mips64le", "ppc64le", "riscv64", "s390x", "loong64")
# Debian has no Grafana. This placeholder only answers its health check.
GRAFANA = """
FROM {busybox}
USER root
RUN mkdir -p /www/api && echo ok > /www/api/health
ENTRYPOINT ["busybox", "httpd", "-f", "-p", "3000", "-h", "/www"]
"""
PLACEHOLDER = "quicksand-test/grafana:placeholder"
LIMIT_REACHED = "You have reached your unauthenticated pull rate limit. https://www.docker.com/increase-rate-limit"
RATE_LIMIT = {"errors": [{"code": "TOOMANYREQUESTS", "message": LIMIT_REACHED}]}


@contextmanager
def filled_registry(directory):
    """Yield the port of a registry on the loopback that has every official image of .env, except Tempo."""
    subprocess.run([CHECKOUT / "infra/offline/build", "today"], check=True)
    sources = images.SETS["today"].variables | {"IMAGE_GRAFANA": PLACEHOLDER}
    dockerfile = GRAFANA.format(busybox=sources["IMAGE_PUSHGATEWAY"])
    docker.run("build", "--network=none", "--tag", PLACEHOLDER, "-", stdin=dockerfile, timeout_seconds=300)
    official = images.SETS["official"]
    names = {image: sources[variable] for variable, image in official.variables.items() if image in official.required}
    port = free_base()
    with subprocess.Popen([CHECKOUT / "infra/offline/registry", str(port), directory]) as process:
        try:
            assert until(lambda: _listens(port), 120)
            with ThreadPoolExecutor(2) as pool:
                list(pool.map(lambda name: _publish(names[name], name, port), names))
            yield port
        finally:
            process.kill()
            docker.run("image", "rm", PLACEHOLDER)
            shutil.rmtree(directory)


def _listens(port):
    with socket.socket() as probe:
        return probe.connect_ex((HOST, port)) == 0


def _publish(source, official, port):
    """Push an image as one of eight platforms of a tag, as official images are."""
    repository, _, tag = images.tagged(official).rpartition(":")
    repository = repository if "/" in repository else f"library/{repository}"
    pushed = f"{HOST}:{port}/{repository}:{tag}"
    docker.run("tag", source, pushed)
    try:
        docker.run("push", "--quiet", pushed, timeout_seconds=900)
    finally:
        docker.run("image", "rm", pushed)
    own = docker.run("version", "--format", "{{.Server.Arch}}").strip()
    manifests = f"/v2/{repository}/manifests"
    response, manifest = _request(port, "GET", f"{manifests}/{tag}", {"Accept": MANIFESTS})
    kind, entries = response.headers["Content-Type"], []
    for number, architecture in enumerate((own, *OTHER_ARCHITECTURES)):
        content = manifest + b"\n" * number  # another digest, so that an engine lacks the other platforms
        digest = f"sha256:{hashlib.sha256(content).hexdigest()}"
        _put(port, f"{manifests}/{digest}", kind, content)
        platform = {"os": "linux", "architecture": architecture}
        entries.append({"mediaType": kind, "digest": digest, "size": len(content), "platform": platform})
    _put(port, f"{manifests}/{tag}", INDEX, json.dumps({"schemaVersion": 2, "mediaType": INDEX, "manifests": entries}))


def _put(port, path, kind, content):
    response, body = _request(port, "PUT", path, {"Content-Type": kind}, content)
    assert response.status == 201, body


def _request(port, method, path, headers, body=None):
    with closing(http.client.HTTPConnection(HOST, port)) as registry:
        registry.request(method, path, body, headers)
        response = registry.getresponse()
        return response, response.read()


class Hub(ThreadingHTTPServer):
    """The proxy. `requests` has the paths that it was asked for, and tests may change the other attributes."""

    def __init__(self, listener, registry_port, tls):
        super().__init__(None, _Handler, bind_and_activate=False)
        self.socket.close()
        self.socket, self.registry_port, self.tls = listener, registry_port, tls
        self.requests, self.is_rate_limited = [], False
        self.sends_layers = threading.Event()
        self.sends_layers.set()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def finish_request(self, request, client_address):
        with suppress(OSError), self.tls.wrap_socket(request, server_side=True) as secured:  # a client may hang up
            super().finish_request(secured, client_address)

    def stop(self):
        self.sends_layers.set()
        self.shutdown()
        self.server_close()


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        self.server.requests.append(self.path)
        time.sleep(LATENCY_SECONDS)
        if self.server.is_rate_limited and self.command == "GET" and "/manifests/" in self.path:  # a HEAD is no pull
            body = json.dumps(RATE_LIMIT).encode()
            self._respond(429, [("Content-Type", "application/json"), ("Content-Length", str(len(body)))])
            self.wfile.write(body)
            return
        if "/blobs/" in self.path:
            self.server.sends_layers.wait()
        accepted = {"Accept": ", ".join(self.headers.get_all("Accept", []))}
        response, body = _request(self.server.registry_port, self.command, self.path, dict(self.headers) | accepted)
        headers = {name: value for name, value in response.getheaders() if name != "Transfer-Encoding"}
        self._respond(response.status, ({"Content-Length": str(len(body))} | headers).items())
        self.wfile.write(body)

    do_HEAD = do_GET  # noqa: N815  the name that http.server calls

    def _respond(self, status, headers):
        self.send_response_only(status)
        for name, value in headers:
            self.send_header(name, value)
        self.end_headers()

    def log_message(self, *_):
        pass
