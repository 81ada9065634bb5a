"""A Prometheus exporter for the chart's Deployments and StatefulSets. Alerts use it to tell rollouts from failures.

Each scrape of /metrics reads the Kubernetes API, and gets a 503 if that fails. /healthz does not depend on the API.
"""

import signal
import sys
from datetime import UTC, datetime
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from prometheus_client import CONTENT_TYPE_LATEST, generate_latest

from quicksand.base.errors import StackError
from quicksand.metrics.workloads import Workload, registry
from quicksand.runtimes.kubernetes.in_cluster import pods
from quicksand.runtimes.kubernetes.in_cluster.api import Api, Resource

PORT = 8080


def read(api: Api, now: datetime) -> list[Workload]:
    """Every workload of the chart. Raises `StackError`."""
    found = [*api.list("deployments", pods.SELECTOR), *api.list("statefulsets", pods.SELECTOR)]
    all_pods = api.list("pods", pods.SELECTOR)
    return [_workload(one, pods.of_workload(one, all_pods), now) for one in found]


def _workload(resource: Resource, own: list[Resource], now: datetime) -> Workload:
    # `updating` suppresses alerts. Require a starting or stopping pod, so that a stuck rollout soon stops counting.
    progresses = any(pods.is_starting(pod, now) or pods.is_shutting_down(pod, now) for pod in own)
    return Workload(
        name=resource["metadata"]["name"],
        wanted=resource["spec"]["replicas"],
        ready=resource["status"].get("readyReplicas", 0),
        updating=progresses and (pods.is_new(resource, now) or _has_unfinished_rollout(resource)),
        in_transition={pod["metadata"]["name"]: pods.is_starting(pod, now) or pods.is_terminating(pod) for pod in own},
    )


def _has_unfinished_rollout(resource: Resource) -> bool:
    status = resource["status"]
    if "updateRevision" in status:  # a StatefulSet
        return bool(status["updateRevision"] != status.get("currentRevision"))
    progress = pods.condition(resource, "Progressing")
    return progress.get("status") == "True" and progress.get("reason") != "NewReplicaSetAvailable"


def server(api: Api, address: tuple[str, int]) -> ThreadingHTTPServer:
    """The exporter, bound to the address and not serving yet."""

    class Handler(BaseHTTPRequestHandler):
        timeout = 10

        def do_GET(self) -> None:
            status, body = _response(api, self.path)
            self.send_response(status)
            self.send_header("Content-Type", CONTENT_TYPE_LATEST)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            if self.command == "GET":
                self.wfile.write(body)

        def do_HEAD(self) -> None:
            self.do_GET()

        def log_request(self, code: int | str = "-", size: int | str = "-") -> None:
            """Scrapes and probes are not logged."""

    return ThreadingHTTPServer(address, Handler)


def _response(api: Api, path: str) -> tuple[HTTPStatus, bytes]:
    if path != "/metrics":
        return (HTTPStatus.OK if path == "/healthz" else HTTPStatus.NOT_FOUND), b""
    try:
        return HTTPStatus.OK, generate_latest(registry(read(api, datetime.now(UTC))))
    except StackError as error:
        print(error, file=sys.stderr)
        return HTTPStatus.SERVICE_UNAVAILABLE, f"{error}\n".encode()


def main() -> None:
    """Serve until SIGTERM."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())  # process 1 has no default handler
    with server(Api.of_pod(), ("", PORT)) as exporter:
        exporter.serve_forever()


if __name__ == "__main__":
    try:
        main()
    except StackError as error:
        raise SystemExit(str(error)) from None
