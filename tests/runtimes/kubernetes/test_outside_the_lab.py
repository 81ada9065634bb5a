"""What other clusters need and the lab does not: `kubectl port-forward`, and servers outside the release."""

import asyncio
import json
import os

import aiohttp
import pytest

from faults.verdict import verify
from kubernetes.watched import RECOVERY_SECONDS
from oncall.typed import run
from outside.shop import Shop, fresh
from quicksand.base.ports import free_base
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.kubernetes import forwarder, lab, target
from quicksand.runtimes.kubernetes.cluster import Cluster
from quicksand.runtimes.kubernetes.install import CHART

pytestmark = pytest.mark.long

CONTEXT = "another-cluster"


async def test_the_commands_reach_another_cluster_through_kubectl(stack, tmp_path):
    """Under another name, the lab is a cluster like any other."""
    config = tmp_path / "kubeconfig"
    config.write_text(lab.KUBECONFIG.read_text())
    variables = {"KUBECONFIG": str(config), target.CONTEXT: CONTEXT, "SECRETS": str(stack.secrets), "NO_PROXY": "*"}
    variables["PATH"] = f"{lab.program('kubectl').parent}:{os.environ['PATH']}"

    async def typed(command):
        done = await run(stack, command, environment=os.environ | variables)
        assert done.status == 0, done.said
        return done.said

    await typed(f"kubectl config rename-context {lab.CONTEXT} {CONTEXT}")
    try:
        assert "postgres-3" in await typed("quicksand status")
        assert "every invariant holds" in await typed("quicksand demo")
        await typed("quicksand restart edge && quicksand restart edge")  # the older pod, twice: each tunnel ends
        await typed("quicksand failover")
        assert "every invariant holds" in await typed("quicksand demo")
    finally:
        await typed("quicksand kubernetes disconnect")


@pytest.fixture
def guest(stack):
    """The namespace of a second release. The services of the first are stopped meanwhile."""
    cluster = Cluster(lab.CONTEXT, f"{stack.name}-guest")
    cluster.run("create", "namespace", cluster.namespace)
    reopen = stack.close()
    yield cluster
    forwarder.stop(cluster)
    cluster.run("delete", "namespace", cluster.namespace, timeout_seconds=300)
    reopen()


async def test_a_release_uses_external_servers(stack, guest, told):
    values = json.loads(stack.cluster.helm("get", "values", stack.name, "--output=json"))
    (secret,) = stack.cluster.get("secret", values["existingSecret"])
    guest.apply({**secret, "metadata": {"name": values["existingSecret"]}})
    there = stack.cluster.namespace
    values |= {
        "postgres": {"enabled": False, "hosts": [f"{node}.{there}:5432" for node in stack.postgres_nodes]},
        "rabbitmq": {"enabled": False, "host": f"rabbitmq.{there}", "managementUrl": f"http://rabbitmq.{there}:15672"},
        "redis": {"enabled": False, "host": f"redis.{there}"},
        "simulators": {"enabled": False},
        "monitoring": {"enabled": False},
        "grafana": {"enabled": False},
        "service": {"minReplicas": 1},
        "services": {
            "payment": {"env": {"QS_PROVIDER_URL": f"http://provider.{there}:8080"}},
            "notification": {"env": {"QS_SMTP_HOST": f"mail.{there}"}},
        },
    }

    def helm(*words, stdin=""):
        return asyncio.to_thread(guest.helm, *words, "--timeout=8m", stdin=stdin, timeout_seconds=500)

    await helm("install", "guest", str(CHART), "--values=-", "--wait", "--wait-for-jobs", stdin=json.dumps(values))

    jobs = {job["metadata"]["name"].rpartition("-")[0]: job["status"].get("succeeded") for job in guest.get("jobs")}
    assert jobs["check-order"] == jobs["check-payment"] == jobs["check-notification"] == 1
    assert not guest.get("statefulsets")
    edge = forwarder.ports(guest, free_base())["edge"]
    async with aiohttp.ClientSession() as session:
        shop, customer = Shop(session, f"http://127.0.0.1:{edge}", Tokens.load(stack.name)), fresh("customer")
        order = await shop.placed(customer, {await shop.stock_up(): 1})
        assert (await shop.ended(customer, order))["status"] == "confirmed"
    assert "Succeeded" in await helm("test", "guest", "--logs")
    verdict = await verify(stack.name, told, wait_seconds=RECOVERY_SECONDS)
    assert verdict.ok, verdict
