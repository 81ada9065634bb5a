"""The commands of the other runtimes, on a release."""

import asyncio

import pytest

from oncall.typed import run
from outside.autoscale import autoscale
from outside.waiting import eventually
from quicksand.runtimes.kubernetes.components import HOLD
from quicksand.runtimes.kubernetes.install import CHART
from web_pages.chromium import chromium
from web_pages.room import STALL, Room

pytestmark = pytest.mark.long


async def typed(stack, command):
    done = await run(stack, command)
    assert done.status == 0, done.said
    return done.said


def replicas(stack):
    return {name: workload.replicas for name, workload in stack.release().workloads.items()}


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("quicksand logs order", '"service": "order"'),
        ("quicksand doctor", ""),
        ("quicksand admin rabbitmq list_queues --vhost orders", "payment.p00"),
        ("quicksand check", "order"),
        ("quicksand failover", "serves again"),
    ],
)
async def test_a_command_succeeds(stack, command, expected):
    assert expected in await typed(stack, command)


async def test_an_upgrade_between_stop_and_start_adds_no_pod(stack):
    before = replicas(stack)
    for component in ("redis", "order-2"):
        await typed(stack, f"quicksand stop {component}")
    assert replicas(stack) == before | {"redis": 0, "order": before["order"] - 1}

    stack.cluster.helm("upgrade", stack.name, str(CHART), "--reuse-values", "--force-conflicts")
    for component in ("redis", "order-2"):
        await typed(stack, f"quicksand start {component}")

    assert replicas(stack) == before


async def test_up_starts_what_a_killed_restore_has_stopped(stack):
    before, standby = replicas(stack), stack.nodes[1]
    stack.close()
    stack.cluster.run("exec", standby, "--container=postgres", "--", "touch", HOLD)
    stack.cluster.run("delete", "pod", standby)

    await typed(stack, "quicksand up")

    assert (replicas(stack), stack.lacking()) == (before, "")


async def test_autoscale_removes_idle_pods_down_to_the_releases_minimum(stack, tmp_path):
    before = replicas(stack)
    stack.scale({"notification": before["notification"] + 1})

    async with autoscale(stack, tmp_path / "log", "notification", "--calm=5", "--pause=5"):
        await eventually(lambda: asyncio.to_thread(replicas, stack), before.__eq__, seconds=300, poll_seconds=3)


async def test_the_control_room_freezes_every_pod_of_a_service(stack, tmp_path):
    async with chromium(tmp_path) as page, Room.opened(page, stack.url("edge")) as room:
        await room.order()
        await room.play("payment-frozen")
        await room.says(r"^Payment (does not respond|is down)\.")
        await room.repair()
        await room.ends_well(STALL)
