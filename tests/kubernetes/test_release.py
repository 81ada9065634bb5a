"""Install, `helm test`, bad input, then an upgrade and a killed node under one load."""

import asyncio

import pytest

from kubernetes.watched import LOW_RATE, SIMULATORS_NODE, under_load
from quicksand.runtimes.kubernetes.install import CHART
from quicksand.stack import StackError


def test_helm_test_passes(stack):
    output = stack.cluster.helm("test", stack.name, "--logs", "--timeout=10m", timeout_seconds=660)

    assert "Succeeded" in output


@pytest.mark.parametrize(
    ("release", "option", "sentence"),
    [
        (None, "postgres.member=3", "'member' not allowed"),
        (None, "existingSecret=missing", "has no Secret missing"),
        (None, "existingSecret=incomplete", "the Secret incomplete has no key"),
        (None, "storageClass=fast", "the cluster has no StorageClass fast"),
        (None, "environment=production,existingSecret=quicksand", "is a development secret"),
        (None, "rabbitmq.members=1", "lose their majority"),
        ("second", "preflight=true", "already has the release"),
    ],
)
def test_bad_input_changes_nothing(stack, release, option, sentence):
    stack.cluster.apply({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "incomplete"}})
    before = stack.cluster.run("get", "secrets", "--selector=owner=helm", "--output=name")

    with pytest.raises(StackError, match=sentence):
        stack.cluster.helm("upgrade", "--install", release or stack.name, str(CHART), f"--set={option}")

    assert stack.cluster.run("get", "secrets", "--selector=owner=helm", "--output=name") == before


async def test_an_upgrade_fails_no_request_and_a_killed_node_loses_no_order(stack, shop, told, request):
    async with under_load(stack, shop, told, request, LOW_RATE) as watched:
        async with watched.fault("helm upgrade", unnoticed=True):
            await watched.replace_pods()

        if watched.node_of(stack.nodes[0]) == SIMULATORS_NODE:
            await asyncio.to_thread(stack.failover)
        node = watched.node_of(stack.nodes[0])
        async with watched.fault(f"{node} killed, with the primary"):
            await asyncio.to_thread(stack.lose, node)
            await watched.without(node)
            await asyncio.to_thread(stack.start, node)
