"""What an operator does to a release, and what happens to it, each under load."""

import asyncio
import time

import aiohttp
import pytest

from kubernetes.watched import LOW_RATE, NODE_FAULTS, RECOVERY_SECONDS, SIMULATORS_NODE, under_load
from outside.probing import REACHED, statuses_during
from outside.rotated import passwords, rotate_by_hand
from outside.waiting import eventually
from quicksand.clients.prometheus import Prometheus
from restore.story import Scene, deleted_and_restored

pytestmark = pytest.mark.long

FROZEN_SECONDS = 35  # longer than the primary's lease
RETRIES = 'sum({__name__=~"haproxy_backend_(retry|redispatch)_warnings_total",proxy="order"})'


@pytest.fixture
def loaded(stack, shop, told, request, rate):
    return under_load(stack, shop, told, request, rate)


@pytest.mark.parametrize("fault", NODE_FAULTS)
async def test_the_simulators_node_fails(loaded, fault):
    """test_faults.py has the other two nodes."""
    async with loaded as watched:
        await watched.fail_node(SIMULATORS_NODE, fault)


async def test_the_primary_is_deleted(stack, loaded):
    async with loaded as watched:
        primary = stack.nodes[0]
        async with watched.fault("the primary deleted"):
            await asyncio.to_thread(stack.restart, primary)
        assert stack.nodes[0] != primary


async def test_the_api_server_is_frozen(stack, loaded):
    """Patroni's failsafe mode keeps the primary. When the API server is back, Patroni may restart it once."""
    async with loaded as watched, watched.fault("the API server frozen"):
        stack.freeze("control-plane")
        try:
            async with watched.unnoticed():
                await asyncio.sleep(FROZEN_SECONDS)
                await watched.ordered()
        finally:
            watched.repairing()
            stack.resume("control-plane")


async def test_a_version_that_never_gets_ready_is_rolled_back(stack, loaded):
    def pods():
        return stack.release().pods_of("order")

    async with loaded as watched:
        serving = {pod.name for pod in pods()}
        async with watched.fault("a bad version, and helm rollback", unnoticed=True):
            await watched.upgrade("--set=services.order.env.QS_BROKER_HOST=missing")
            try:
                await eventually(
                    lambda: asyncio.to_thread(stack.lacking),
                    "order is not ready".__eq__,  # the jobs have ended
                    seconds=RECOVERY_SECONDS,
                    poll_seconds=5,
                )
                await watched.ordered()
            finally:
                await watched.helm("rollback", stack.name, "--force-conflicts")
        assert {pod.name for pod in pods() if pod.ready} == serving


async def test_with_downtime_a_migration_starts_after_the_old_pods_have_ended(stack, shop, told, request):
    async with under_load(stack, shop, told, request, LOW_RATE) as watched:
        old, earlier = ({pod.name for pod in stack.release().pods_of(name)} for name in ("order", "migrate-order"))

        def migrating_beside():
            pods = stack.release().pods
            migrations = [pod for pod in pods if pod.workload == "migrate-order" and pod.name not in earlier]
            began = any(pod.status.get("state", {}).keys() & {"running", "terminated"} for pod in migrations)
            return {pod.name for pod in pods if pod.name in old and pod.started} if began else None

        async with watched.fault("an upgrade with downtime"):
            await watched.upgrade("--set=migrations.allowDowntime=true", "--set=service.pod.annotations.version=next")
            try:
                beside = await eventually(
                    lambda: asyncio.to_thread(migrating_beside),
                    lambda found: found is not None,
                    seconds=RECOVERY_SECONDS,
                    poll_seconds=1,
                )
            finally:
                await watched.upgrade("--set=migrations.allowDowntime=false")
        assert beside == set()


async def test_a_service_is_scaled_from_one_to_three_and_back(stack, loaded):
    async with loaded as watched, watched.fault("scaling 1, 3, 1", unnoticed=True):
        for replicas in (1, 3, 1, 2):
            await asyncio.to_thread(stack.scale, {"order": replicas})
            await watched.ordered()


async def test_pods_that_are_still_starting_get_no_request(stack):
    """The edge would retry those requests, and two such pods would use up the retries."""
    prometheus = Prometheus(stack.url("prometheus"))

    async def retries():
        now = time.time()
        scraped = f'min(timestamp(up{{job="edge"}})) > {now}'
        await eventually(lambda: asyncio.to_thread(prometheus.at, scraped, time.time()), bool, poll_seconds=1)
        (total,) = prometheus.at(RETRIES, time.time())
        return total.values[-1]

    await asyncio.to_thread(stack.scale, {"order": 1})
    try:
        before = await retries()
        statuses = await statuses_during(lambda: stack.scale({"order": 3}), stack.url("edge"))
        assert statuses.keys() == {REACHED}, statuses
        assert await retries() == before
    finally:
        await asyncio.to_thread(stack.scale, {"order": 2})


async def test_all_secrets_are_rotated(stack, loaded):
    before = passwords(stack)
    async with loaded as watched, watched.fault("all secrets rotated", unnoticed=True):
        done = await asyncio.to_thread(rotate_by_hand, stack, "all")
        assert done.returncode == 0, done.stderr
    assert not {*before.values()} & {*passwords(stack).values()}


@pytest.mark.phase("data_loss")
async def test_deleted_orders_are_restored(stack, tmp_path, rate):
    async with aiohttp.ClientSession() as session:
        await deleted_and_restored(Scene(stack, session, tmp_path, rate))
