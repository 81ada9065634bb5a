"""A cluster that an earlier release has made gets today's settings, from a real etcd."""

import base64
import json
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any
from urllib.request import Request, urlopen

import pytest
import yaml

from quicksand.base.checkout import PACKAGE
from quicksand.base.waiting import until
from quicksand.runtimes.docker.preflight import ETCD_CERTIFICATE, ETCD_KEY
from quicksand.runtimes.docker.production import COMMITTED
from quicksand.runtimes.native import patroni
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.postgres import CONFIGURATION
from quicksand.runtimes.native.program import installed
from quicksand.stack import probes
from simulator.testing import free_port

KEY = base64.b64encode(b"/service/quicksand/config").decode()
PATRONI = CONFIGURATION / "patroni.yml"
TODAY = yaml.safe_load(PATRONI.read_text())["bootstrap"]["dcs"]
NEW = ("max_prepared_transactions", "wal_keep_size")
# As 63e3d7c has made them.
PARAMETERS = {name: value for name, value in TODAY["postgresql"]["parameters"].items() if name not in NEW}
FORMER = {
    **TODAY,
    "maximum_lag_on_failover": 1048576,
    "postgresql": {
        **TODAY["postgresql"],
        "parameters": {**PARAMETERS, "max_connections": 220, "max_replication_slots": 4},
    },
}

CERTIFICATE = str(COMMITTED / ETCD_CERTIFICATE)
SWARM = {
    "PATRONI_ETCD3_PROTOCOL": "https",
    "PATRONI_ETCD3_CACERT": CERTIFICATE,
    "PATRONI_ETCD3_CERT": CERTIFICATE,
    "PATRONI_ETCD3_KEY": str(COMMITTED / ETCD_KEY),
}

Ask = Callable[[str, dict[str, str]], dict[str, Any]]


@pytest.fixture(scope="module")
def encrypted() -> int:
    """Where the same etcd answers over TLS, to who has the key."""
    return free_port()


@pytest.fixture(scope="module")
def port(encrypted: int, tmp_path_factory: pytest.TempPathFactory) -> Iterator[int]:
    """Where an etcd answers."""
    clients, peers = (f"http://127.0.0.1:{free_port()}" for _ in range(2))
    options = {"listen-client-urls": f"{clients},https://127.0.0.1:{encrypted}", "client-cert-auth": "true"}
    options |= {"cert-file": CERTIFICATE, "trusted-ca-file": CERTIFICATE, "key-file": SWARM["PATRONI_ETCD3_KEY"]}
    options |= {"advertise-client-urls": clients, "listen-peer-urls": peers}
    options |= {"initial-advertise-peer-urls": peers, "initial-cluster": f"default={peers}", "log-level": "error"}
    command = [
        installed("etcd"),
        f"--data-dir={tmp_path_factory.mktemp('etcd')}",
        *(f"--{name}={value}" for name, value in options.items()),
    ]
    found = int(clients.rpartition(":")[2])
    with subprocess.Popen(command) as etcd:
        assert until(lambda: probes.http_ok(found, "/health"), 30)
        yield found
        etcd.terminate()


@pytest.fixture
def ask(port: int) -> Ask:
    """What its JSON API answers."""

    def answer(path: str, body: dict[str, str]) -> dict[str, Any]:
        url = f"http://127.0.0.1:{port}/v3/kv/{path}"
        with urlopen(Request(url, json.dumps({"key": KEY, **body}).encode())) as response:
            found: dict[str, Any] = json.load(response)
            return found

    return answer


def started(port: int, ask: Ask, there: object, **settings: str) -> Any:
    """The cluster's settings after a node has started, on these."""
    ask("put", {"value": base64.b64encode(json.dumps(there).encode()).decode()})
    start(port, **settings)
    return json.loads(base64.b64decode(ask("range", {})["kvs"][0]["value"]))


def start(port: int, **settings: str) -> None:
    """In Patroni's place, a program that says that it has started."""
    python = patroni.interpreter(Layout.of("unit"))
    command: list[str | Path] = [python, CONFIGURATION / "renew_settings.py", "-c", "print('started')", PATRONI]
    environment = {"PATRONI_ETCD3_HOSTS": f"localhost:{port}", "PATRONI_NAME": "postgres-1", **settings}
    environment |= {"PATRONI_RESTAPI_USERNAME": "patroni", "PATRONI_RESTAPI_PASSWORD": "secret"}
    environment["PYTHONPATH"] = str(PACKAGE.parent)
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=True)
    assert (done.stdout, done.stderr) == ("started\n", "")


def test_the_settings_of_an_earlier_release_become_todays(port: int, ask: Ask) -> None:
    assert started(port, ask, FORMER) == TODAY
    assert started(port, ask, TODAY) == TODAY


@pytest.mark.usefixtures("port")
def test_on_swarm_they_do_so_over_tls(encrypted: int, ask: Ask) -> None:
    assert started(encrypted, ask, FORMER, **SWARM) == TODAY


def test_what_somebody_has_chosen_stays(port: int, ask: Ask) -> None:
    chosen = {**TODAY, "ttl": 30, "postgresql": {"parameters": {"max_connections": 500}}}
    parameters = {**TODAY["postgresql"]["parameters"], "max_connections": 500}
    assert started(port, ask, chosen) == {**chosen, "postgresql": {**TODAY["postgresql"], "parameters": parameters}}


def test_a_project_that_shrinks_keeps_its_connections(port: int, ask: Ask) -> None:
    large = {**TODAY, "postgresql": {"parameters": {"max_connections": 2080}}}
    assert started(port, ask, large)["postgresql"]["parameters"]["max_connections"] == 2080


def test_without_synchronous_replication_the_limit_for_lag_stays(port: int, ask: Ask) -> None:
    chosen = {**FORMER, "synchronous_mode": False}
    assert started(port, ask, chosen)["maximum_lag_on_failover"] == FORMER["maximum_lag_on_failover"]


def test_a_cluster_that_is_to_be_made_has_none_yet(port: int, ask: Ask) -> None:
    ask("deleterange", {})
    start(port)
    assert "kvs" not in ask("range", {})
