"""renew_settings.py with Patroni's Kubernetes client. A small server plays the API: ConfigMaps, and no pods."""

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Event, Thread
from urllib.parse import parse_qs, urlsplit

import pytest
import yaml

from quicksand.base.checkout import PACKAGE
from quicksand.runtimes.native import patroni
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.postgres import CONFIGURATION, binaries
from simulator.testing import free_port

TODAY = yaml.safe_load((CONFIGURATION / "patroni.yml").read_text())["bootstrap"]["dcs"]
DCS = {"etcd3": None, "kubernetes": {"namespace": "shop", "labels": {"app": "postgres"}, "scope_label": "cluster"}}
MAPS = "/api/v1/namespaces/shop/configmaps"


class Api(ThreadingHTTPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.annotations: dict[str, str] = {}
        self.writes: list[tuple[str, str, object]] = []
        self.closing = Event()


class Handler(BaseHTTPRequestHandler):
    server: Api

    def do_GET(self) -> None:
        if "watch=" in self.path:
            self.server.closing.wait()
            return
        metadata = {"name": "quicksand-config", "resourceVersion": "7", "annotations": self.server.annotations}
        items = [{"metadata": metadata}] if self.path.startswith(MAPS) else []
        self.respond({"metadata": {"resourceVersion": "7"}, "items": items})

    def do_PATCH(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.server.writes.append(("PATCH", self.path, body["metadata"]))
        self.respond(body)

    def do_DELETE(self) -> None:
        url = urlsplit(self.path)
        self.server.writes.append(("DELETE", url.path, parse_qs(url.query)))
        self.respond({"kind": "ConfigMapList", "items": []})

    def respond(self, body: object) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def log_message(self, *_: object) -> None:
        pass


@pytest.fixture
def api() -> Iterator[Api]:
    with Api() as server:
        Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01}).start()
        yield server
        server.closing.set()
        server.shutdown()


def launch(api: Api, place: Path, **more: str) -> subprocess.Popen[str]:
    """In Patroni's place, a program that prints one of Patroni's variables."""
    (place / "10-patroni.yml").write_text((CONFIGURATION / "patroni.yml").read_text())
    (place / "20-kubernetes.yml").write_text(json.dumps(DCS))
    (place / "30-passwords.yml").write_text("restapi: {authentication: {password: secret}}\n")
    kubeconfig = {
        "contexts": [{"name": "kind-kind", "context": {"cluster": "it", "user": "it"}}],  # Patroni's default context
        "clusters": [{"name": "it", "cluster": {"server": f"http://127.0.0.1:{api.server_port}"}}],
        "users": [{"name": "it", "user": {}}],
    }
    (place / "kubeconfig").write_text(json.dumps(kubeconfig))
    places = {"KUBECONFIG": "kubeconfig", "PASSWORDS": "30-passwords.yml", "PGDATA": "cluster"}
    variables = {name: str(place / file) for name, file in places.items()} | {"PATRONI_NAME": "postgres-1"}
    variables["PYTHONPATH"] = str(PACKAGE.parent)
    script = (CONFIGURATION / "renew_settings.py", "-c", "import os; print(os.environ['PATRONI_NAME'])", place)
    command = [patroni.interpreter(Layout.of("unit")), *script]
    return subprocess.Popen(command, env=variables | more, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


def start(api: Api, place: Path) -> None:
    assert launch(api, place).communicate()[0] == "postgres-1\n"


def test_settings_are_renewed_unless_the_config_map_has_changed_meanwhile(api: Api, tmp_path: Path) -> None:
    api.annotations["config"] = json.dumps({**TODAY, "maximum_lag_on_failover": 1048576})
    start(api, tmp_path)
    ((method, path, metadata),) = api.writes
    assert (method, path, metadata["resourceVersion"]) == ("PATCH", f"{MAPS}/quicksand-config", "7")
    assert json.loads(metadata["annotations"]["config"]) == TODAY


def test_a_cluster_that_is_being_made_gets_no_settings(api: Api, tmp_path: Path) -> None:
    api.annotations["initialize"] = ""
    start(api, tmp_path)
    assert api.writes == []


def test_a_restored_node_deletes_the_config_maps_of_its_cluster(api: Api, tmp_path: Path) -> None:
    (tmp_path / "successor").mkdir()
    start(api, tmp_path)
    assert api.writes == [("DELETE", MAPS, {"labelSelector": ["app=postgres,cluster=quicksand"]})]


@pytest.mark.parametrize("peer_is_empty", [True, False])
def test_an_empty_node_may_found_a_cluster_only_beside_an_empty_peer(api: Api, tmp_path: Path, peer_is_empty) -> None:
    if not peer_is_empty:
        (tmp_path / "peer" / "base").mkdir(parents=True)
    address = f"127.0.0.1:{free_port()}"
    variables = {"PGDATA": str(tmp_path / "peer"), "PATRONI_POSTGRESQL_BIN_DIR": str(binaries())}
    serve = f"from quicksand.archive import keeper; keeper._serve(keeper.Keeper(), {address!r})"
    with subprocess.Popen([sys.executable, "-c", serve], env=os.environ | variables) as keeper:
        try:
            peers = {"POSTGRES_PEERS": f"postgres-1:8009,postgres-2={address}"}
            with launch(api, tmp_path, **peers) as node:
                said = next((line for line in node.stdout if "may have newer data" not in line), "")
                node.terminate()
        finally:
            keeper.kill()
    assert ("postgres-2 has newer data" in said, said == "postgres-1\n") == (not peer_is_empty, peer_is_empty)
    assert "bootstrap" not in (tmp_path / "30-passwords.yml").read_text()
