"""Under load: an upgrade, and each fault of the primary's node and of the synchronous standby's."""

import asyncio
import time

import pytest

from kubernetes.watched import LOW_RATE, NODE_FAULTS, RECOVERY_SECONDS, SIMULATORS_NODE, under_load
from outside.waiting import eventually
from quicksand.clients.prometheus import Prometheus
from quicksand.stack import StackError

pytestmark = pytest.mark.long

PAGES = 'ALERTS{alertstate="firing",severity="page"}'
ROLES = ("primary", "standby")  # as in `stack.nodes`


async def test_a_healthy_rollout_pages_nobody(stack, shop, told, request):
    """At a rate that leaves the new pods the CPU to start: overload would be a reason to page."""
    async with under_load(stack, shop, told, request, LOW_RATE) as watched:
        began = time.time()
        async with watched.fault("helm upgrade", unnoticed=True):
            await watched.replace_pods()
    alerts = Prometheus(stack.url("prometheus"))
    fired = alerts.at(f"max_over_time({PAGES}[{time.time() - began:.0f}s]) unless {PAGES} @ {began:.0f}", time.time())
    assert [alert.labels for alert in fired] == []


async def node_with(stack, role):
    """The node that has this role. The role leaves the simulators' node first: no order completes without that one."""

    def node():
        try:
            pod = stack.nodes[ROLES.index(role)]
        except StackError:  # no standby is synchronous yet
            return None
        if (found := stack.release().components[pod].node) != SIMULATORS_NODE:
            return found
        stack.restart(pod)  # Patroni gives its role to another pod
        return None

    return await eventually(lambda: asyncio.to_thread(node), bool, seconds=RECOVERY_SECONDS, poll_seconds=5)


@pytest.mark.parametrize("fault", NODE_FAULTS)
@pytest.mark.parametrize("role", ROLES)
async def test_a_node_fault_loses_no_order(stack, shop, told, request, role, fault):
    async with under_load(stack, shop, told, request, LOW_RATE) as watched:
        node, primary = await node_with(stack, role), stack.primary
        await watched.fail_node(node, fault)
        assert (stack.primary == primary) == (role == "standby")
