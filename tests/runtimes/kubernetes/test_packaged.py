"""A release's packaged chart, with images from a registry, behind Traefik. The lab runs under another context."""

import asyncio
import json
import os
import re
import ssl
import subprocess
from contextlib import ExitStack, contextmanager

import aiohttp
import pytest

from docker_compose.live.test_released import INSTALLED_SECONDS, forget
from kubernetes.conftest import NAME
from kubernetes.test_page import RELEASE, select
from outside.checkout import run
from outside.shop import Shop, fresh
from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.base.ports import free_base
from quicksand.base.waiting import until
from quicksand.clients.tokens import Tokens
from quicksand.runtimes import docker
from quicksand.runtimes.kubernetes import images, lab, target
from quicksand.runtimes.kubernetes.cluster import Cluster
from quicksand.runtimes.kubernetes.lab import layout, network
from quicksand.stack import probes
from repo_tools.release.images import version
from simulator.testing import free_port

pytestmark = [pytest.mark.long, pytest.mark.phase("no_stack")]  # two releases do not fit on two cores

CLUSTER = Cluster("another-cluster", RELEASE)
HOST = "shop.example"
CLIENTS = 20
JOB = """
from sqlalchemy import text
from chassis.cron import Cron

cron = Cron()

@cron.job("report", "@yearly", missed="latest")
async def report(due, transaction):
    print("as", (await transaction.execute(text("SELECT current_user"))).scalar())

service = Service("""
CANCEL = """
import sys
from uuid import UUID
from chassis.messaging import emit
from order.api import CancelRequested, Order, OrderCancelled

async def main(database):
    async with database.transaction("repair") as transaction:
        order = await transaction.locked(Order, UUID(sys.stdin.read()))
        if order.apply(CancelRequested(), transaction):
            emit(transaction, order, OrderCancelled.of(order))
"""


@contextmanager
def serving(*command):
    with subprocess.Popen(command) as process:
        try:
            yield
        finally:
            process.terminate()


@pytest.fixture(scope="module")
def directory(tmp_path_factory):
    return tmp_path_factory.mktemp("packaged")


@pytest.fixture(scope="module")
def shell(cluster, directory):
    """Runs a line in `directory`, and returns its output."""
    (config := directory / "kubeconfig").write_text(lab.KUBECONFIG.read_text())
    config.chmod(0o600)
    path = [PYTHON.parent, lab.program("kubectl").parent, lab.program("helm").parent, os.environ["PATH"]]
    variables = {"PATH": os.pathsep.join(map(str, path)), "KUBECONFIG": str(config), "NO_PROXY": "*"}
    variables |= {target.CONTEXT: CLUSTER.context, target.NAMESPACE: RELEASE, "STACK": RELEASE}
    with pytest.MonkeyPatch.context() as patch:
        for name, value in (variables | {"BASE_PORT": str(free_base())}).items():
            patch.setenv(name, value)
        run(directory, "kubectl", "config", "rename-context", lab.CONTEXT, CLUSTER.context)
        yield lambda line, status=0: run(directory, "bash", "-eo", "pipefail", "-c", line, status=status)


@pytest.fixture(scope="module")
def registry(cluster, directory):
    """One store, served on the loopback of this host and of each node: only there do engines pull without TLS."""
    port = free_port()
    command = (CHECKOUT / "infra" / "offline" / "registry", str(port), directory / "registry")
    with ExitStack() as servers:
        servers.enter_context(serving(*command))
        assert until(lambda: probes.http_ok(port, "/v2/"), INSTALLED_SECONDS)
        for node in lab.NODES:
            servers.enter_context(serving("nsenter", f"--net={network.namespace(node)}", *command))
        yield f"127.0.0.1:{port}/team"
        forget(f"127.0.0.1:{port}")


@pytest.fixture(scope="module")
def pushed(shell, registry, directory):
    """Push as `up --registry` does, then under the release's names. Returns the names of the third-party images.

    The shop has no scheduled job, so payment's image gets one.
    """
    values = images.provide(NAME, CLUSTER, registry, print)
    for name in images.BUILT:
        docker.run("tag", f"{NAME}-{name}", f"{registry}/{name}:{version()}")
    (context := directory / "payment").mkdir()
    app = (CHECKOUT / "services/payment/payment/app.py").read_text()
    (context / "app.py").write_text(app.replace("service = Service(", JOB).replace("CONTRACT, *", "CONTRACT, cron, *"))
    (context / "Dockerfile").write_text(f"FROM {NAME}-payment\nCOPY --chmod=644 app.py /opt/service/payment/\n")
    run(context, "docker", "buildx", "build", "--load", f"--tag={registry}/payment:{version()}", ".")
    for name in images.BUILT:
        docker.run("push", "--quiet", f"{registry}/{name}:{version()}", timeout_seconds=images.TRANSFER_SECONDS)
    return {key: values[key] for key in ("images", "grafana")}


@pytest.fixture(scope="module")
def release(shell, registry, pushed, directory):
    """Installed by the manual's command, from the package. Returns Helm's notes."""
    shell(f"python -m repo_tools.release chart {registry}")
    package = f"quicksand-{version()}.tgz"
    shell(f"tar --extract --file {package} quicksand/values-laptop.yaml")
    ingress = {"enabled": True, "className": "traefik", "host": HOST, "tlsSecret": "shop-tls"}
    edge = {"trustedProxies": [f"{layout.HOST_ADDRESS}/32"], "env": {"EDGE_HSTS": "max-age=60"}}
    own = {"ingress": ingress, "edge": edge, "acceptRisks": ["public-development"]}
    (directory / "own.yaml").write_text(json.dumps(pushed | own))
    (install,) = select("Install with Helm", "helm install")
    install = install.replace("infra/kubernetes/chart/", "quicksand/").replace("infra/kubernetes/chart", package)
    with ExitStack() as at_end:
        at_end.callback(shell, f"quicksand down --volumes && kubectl delete namespace {RELEASE} --ignore-not-found")
        at_end.callback(CLUSTER.show, "logs", "--selector=app.kubernetes.io/name=postgres", "--prefix", "--tail=30")
        at_end.callback(CLUSTER.show, "get", "events", "--field-selector=type=Warning")
        at_end.callback(CLUSTER.show, "get", "pods", "--output=wide")
        shell("quicksand down --volumes")  # what an interrupted run has left
        yield shell(f"{install} --values own.yaml")


@pytest.fixture(scope="module")
def traefik(shell, release, directory):
    """The port of the Ingress controller. It runs on this host, which reaches the pods, and terminates TLS."""
    subject = f"-subj /CN={HOST} -addext subjectAltName=DNS:{HOST} -addext keyUsage=digitalSignature,keyCertSign"
    shell(f"openssl req -x509 -newkey rsa:2048 -nodes -days 1 -keyout tls.key -out tls.crt {subject}")
    shell(f"kubectl --namespace {RELEASE} create secret tls shop-tls --cert tls.crt --key tls.key")
    kind = {"apiVersion": "networking.k8s.io/v1", "kind": "IngressClass", "metadata": {"name": "traefik"}}
    CLUSTER.apply(kind | {"spec": {"controller": "traefik.io/ingress-controller"}})
    prefix = subprocess.check_output([CHECKOUT / "infra/offline/conda", "traefik=3.6.12"], text=True).strip()
    port = free_port()
    options = (f"--entrypoints.https.address=127.0.0.1:{port}", "--entrypoints.https.http.tls=true")
    silent = ("--global.checknewversion=false", "--global.sendanonymoususage=false")
    with serving(f"{prefix}/bin/traefik", "--providers.kubernetesingress", *options, *silent):
        address = f"--cacert tls.crt --resolve {HOST}:{port}:127.0.0.1 https://{HOST}:{port}/front/health"
        shell(f"curl --fail --silent --show-error --retry 60 --retry-all-errors --retry-delay 1 {address}")
        yield port
    CLUSTER.run("delete", "ingressclass", "traefik")


class Loopback(aiohttp.ThreadedResolver):
    async def resolve(self, host, port=0, family=0):
        return await super().resolve("127.0.0.1", port, family)


def client(directory, address="127.0.0.1"):
    """A session from this address, which trusts only the Ingress' certificate."""
    trusted = ssl.create_default_context(cafile=directory / "tls.crt")
    connector = aiohttp.TCPConnector(ssl=trusted, resolver=Loopback(), local_addr=(address, 0))
    return aiohttp.ClientSession(connector=connector)


def test_the_nodes_pull_from_the_registry_and_helm_test_passes(shell, registry, release):
    (test,) = select("Install with Helm", "helm test")
    assert "every invariant holds" in shell(test)
    running = [one for pod in CLUSTER.get("pods") for one in pod["status"]["containerStatuses"]]
    assert all(one["imageID"].startswith(registry) for one in running if "/order:" in one["image"])
    assert f"{registry}/order:{version()}" in {one["image"] for one in running}


async def test_an_order_through_the_ingress_is_cancelled_by_a_script(shell, traefik, directory):
    async with client(directory) as session:
        shop, customer = Shop(session, f"https://{HOST}:{traefik}", Tokens.load(RELEASE)), fresh("customer")
        order = await shop.placed(customer, {await shop.stock_up(): 1})
        assert (await shop.ended(customer, order))["status"] == "confirmed"

        (directory / "cancel.py").write_text(CANCEL)
        (directory / "id").write_text(str(order))
        await asyncio.to_thread(shell, "quicksand run-script --input id order cancel.py")
        await shop.payment_is(customer, order, "refunded")


def test_run_job_runs_a_job_and_passes_on_a_failure(shell, release):
    assert "report  " in shell("quicksand run-job payment")
    output = shell("quicksand run-job payment report --due 2030-01-01T00:00Z")
    assert "as payment_app" in output
    assert "report ran for 2030-01-01" in output
    assert "choose one of report" in shell("quicksand run-job payment typo", status=1)


async def test_the_edge_sees_each_clients_address_and_that_it_used_https(traefik, directory):
    for number in range(CLIENTS):
        async with (
            client(directory, f"127.0.1.{number + 1}") as session,
            session.get(f"https://{HOST}:{traefik}/shop") as response,
        ):
            assert (response.status, response.headers["Strict-Transport-Security"]) == (200, "max-age=60")

    (edge,) = CLUSTER.get("pods", "--selector=app.kubernetes.io/name=edge")
    async with aiohttp.ClientSession() as session, session.get(f"http://{edge['status']['podIP']}:8404/metrics") as got:
        tracked = re.findall(r"^haproxy_sticktable_used\S* (\d+)", await got.text(), re.MULTILINE)
    assert max(map(int, tracked)) >= CLIENTS


async def test_the_control_room_is_closed_at_the_ingress_and_the_notes_say_where_it_is(release, traefik, directory):
    async with client(directory) as session, session.get(f"https://{HOST}:{traefik}/") as response:
        assert response.status == 421
    assert "port-forward service/edge" in release
