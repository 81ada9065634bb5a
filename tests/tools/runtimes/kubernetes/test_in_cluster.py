"""The workload exporter and the wait for a rollout, against a stand-in for the Kubernetes API on the loopback."""

import json
import ssl
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Event, Thread

import pytest

from quicksand.base.errors import StackError
from quicksand.runtimes.kubernetes.in_cluster import rollout, workloads
from quicksand.runtimes.kubernetes.in_cluster.api import Api, Resource

NOW = datetime(2026, 1, 1, tzinfo=UTC)
LABELS = {"app.kubernetes.io/name": "web"}
DONE = {"type": "Progressing", "status": "True", "reason": "NewReplicaSetAvailable"}
ROLLING = {"type": "Progressing", "status": "True", "reason": "ReplicaSetUpdated"}


def ago(seconds: int) -> str:
    return (NOW - timedelta(seconds=seconds)).strftime("%Y-%m-%dT%H:%M:%SZ")


def workload(age: int = 9000, **status: object) -> Resource:
    return {
        "metadata": {"name": "web", "generation": 2, "creationTimestamp": ago(age)},
        "spec": {"replicas": 2, "selector": {"matchLabels": LABELS}},
        "status": {"observedGeneration": 2, **status},
    }


def pod(template: str = "new", age: int = 60, *, unready_for: int | None = None, restarts: int = 0) -> Resource:
    ready = {"type": "Ready", "status": str(unready_for is None), "lastTransitionTime": ago(unready_for or 0)}
    container = {"restartCount": restarts, "state": {"running": {"startedAt": ago(age - 2)}}}
    return {
        "metadata": {
            "name": "web-a",
            "labels": LABELS | {"pod-template-hash": template},
            "creationTimestamp": ago(age),
        },
        "status": {"phase": "Running", "conditions": [ready], "containerStatuses": [container]},
    }


def deleted(one: Resource, grace_left: int = 10) -> Resource:
    return one | {"metadata": one["metadata"] | {"deletionTimestamp": ago(-grace_left)}}


STARTING = pod(unready_for=60)


@dataclass
class Cluster:
    api: Api
    items: dict[str, list[Resource]] = field(default_factory=dict)
    token: str = "first"
    rejected: Event = field(default_factory=Event)


@contextmanager
def serving(server: HTTPServer) -> Iterator[None]:
    with server:
        Thread(target=server.serve_forever, args=(0.01,)).start()
        try:
            yield
        finally:
            server.shutdown()


@pytest.fixture
def cluster(tmp_path: Path) -> Iterator[Cluster]:
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            kind = self.path.partition("?")[0].partition("/namespaces/ours/")[2]
            known = self.headers["Authorization"] == f"Bearer {state.token}"
            body = json.dumps({"items": state.items.get(kind, [])}).encode()
            self.send_response(200 if known else 401)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)
            if not known:
                state.rejected.set()

    request = "openssl req -x509 -newkey ed25519 -nodes -keyout key -out ca.crt -subj /CN=api"
    subprocess.run([*request.split(), "-addext", "subjectAltName=IP:127.0.0.1"], cwd=tmp_path, check=True)
    (tmp_path / "token").write_text("first")
    (tmp_path / "namespace").write_text("ours")
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(tmp_path / "ca.crt", tmp_path / "key")
    server = HTTPServer(("127.0.0.1", 0), Handler)
    server.socket = tls.wrap_socket(server.socket, server_side=True)
    state = Cluster(Api("127.0.0.1", server.server_port, tmp_path, timeout_seconds=60))
    with serving(server):
        yield state


@pytest.mark.parametrize(
    ("one", "in_transition"),
    [
        pytest.param(pod(), False, id="ready"),
        pytest.param(STARTING, True, id="starting"),
        pytest.param(pod() | {"status": {"phase": "Pending"}}, True, id="not scheduled yet"),
        pytest.param(pod(unready_for=20), False, id="new, and no longer ready"),
        pytest.param(pod(unready_for=60, restarts=1), False, id="crashed"),
        pytest.param(pod(age=400, unready_for=400), False, id="never gets ready"),
        pytest.param(deleted(pod(), -900), True, id="terminating on a lost node"),
    ],
)
def test_only_a_starting_or_terminating_pod_is_in_transition(
    cluster: Cluster, one: Resource, *, in_transition: bool
) -> None:
    cluster.items = {"deployments": [workload()], "pods": [one]}
    assert workloads.read(cluster.api, NOW)[0].in_transition == {"web-a": in_transition}


@pytest.mark.parametrize(
    ("owner", "one", "updating"),
    [
        pytest.param(workload(conditions=[ROLLING]), STARTING, True, id="rollout"),
        pytest.param(workload(conditions=[DONE]), STARTING, False, id="a lost pod is replaced"),
        pytest.param(workload(60, currentRevision="a", updateRevision="a"), STARTING, True, id="first install"),
        pytest.param(
            workload(currentRevision="a", updateRevision="a"), STARTING, False, id="a lost member is replaced"
        ),
        pytest.param(workload(currentRevision="a", updateRevision="b"), deleted(pod()), True, id="a member stops"),
        pytest.param(workload(currentRevision="a", updateRevision="b"), deleted(pod(), -1), False, id="it never stops"),
        pytest.param(workload(conditions=[ROLLING]), pod(age=400, unready_for=400), False, id="stuck"),
    ],
)
def test_a_workload_is_updating_only_while_its_rollout_progresses(
    cluster: Cluster, owner: Resource, one: Resource, *, updating: bool
) -> None:
    cluster.items = {"statefulsets" if "updateRevision" in owner["status"] else "deployments": [owner], "pods": [one]}
    assert workloads.read(cluster.api, NOW)[0].updating == updating


def test_a_scrape_fails_with_the_api_and_recovers_with_the_rotated_token(cluster: Cluster) -> None:
    cluster.items = {"deployments": [workload(readyReplicas=1)]}
    exporter = workloads.server(cluster.api, ("127.0.0.1", 0))

    def get(path: str) -> tuple[int, str]:
        with closing(HTTPConnection("127.0.0.1", exporter.server_port)) as connection:
            connection.request("GET", path)
            response = connection.getresponse()
            return response.status, response.read().decode()

    with serving(exporter):
        cluster.token = "second"
        assert [get(path)[0] for path in ("/metrics", "/healthz", "/other")] == [503, 200, 404]
        (cluster.api.account / "token").write_text("second")
        lines = get("/metrics")[1].splitlines()
    assert 'workload_wanted_instances{workload="web"} 2.0' in lines
    assert 'workload_ready_instances{workload="web"} 1.0' in lines


@pytest.mark.parametrize(
    ("owner", "pods", "finished"),
    [
        pytest.param(workload(replicas=1, updatedReplicas=1), [STARTING], True, id="first install"),
        pytest.param(workload(), [], True, id="no pods"),
        pytest.param(
            workload(observedGeneration=1, replicas=1, updatedReplicas=1), [pod("old")], False, id="not begun"
        ),
        pytest.param(workload(replicas=1), [pod("old")], False, id="no new pod yet"),
        pytest.param(workload(replicas=1, updatedReplicas=1), [pod(), deleted(pod("old"))], False, id="old one stops"),
        pytest.param(workload(), [deleted(pod("old"))], False, id="all stop first"),
        pytest.param(workload(replicas=1, updatedReplicas=1), [pod(), deleted(pod())], True, id="new one stops"),
        pytest.param(
            workload(replicas=1, updatedReplicas=1),
            [pod(), pod("old") | {"status": {"phase": "Failed"}}],
            True,
            id="evicted",
        ),
    ],
)
def test_a_rollout_is_finished_when_no_old_pod_is_left(
    cluster: Cluster, owner: Resource, pods: list[Resource], *, finished: bool
) -> None:
    cluster.items = {"deployments": [owner], "pods": pods}
    assert rollout.unfinished(cluster.api) == ([] if finished else ["web"])


def test_the_wait_outlasts_a_failing_api(cluster: Cluster, capsys: pytest.CaptureFixture[str]) -> None:
    cluster.token = ""
    with ThreadPoolExecutor() as pool:
        waiting = pool.submit(rollout.wait, cluster.api, 0.01)
        cluster.rejected.wait()
        cluster.token = "first"
        waiting.result()
    assert capsys.readouterr().out == "cannot list deployments: the Kubernetes API responds with status 401; retrying\n"


def test_outside_a_pod_the_error_says_so(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("KUBERNETES_SERVICE_HOST", raising=False)
    with pytest.raises(StackError, match="run this in a pod"):
        Api.of_pod()
