"""Three replicas of a service: the edge finds them, and does without one that dies."""

import asyncio
import re
import time
from collections import Counter

import aiohttp
import pytest

from containers.live.conftest import compose, inside
from outside.waiting import eventually, lasted
from quicksand.runtimes import docker
from quicksand.runtimes.compose import Stack

pytestmark = pytest.mark.long

READS = 60
DROPPED_SECONDS = 5.0


def edge_metrics(project: Stack) -> str:
    return inside(project, "edge", "bash", "-c", METRICS).stdout


def retries(project: Stack) -> int:
    """How often the edge has repeated a request for the order service, at the same instance or at another one."""
    counters = r'^haproxy_backend_(?:retry|redispatch)_warnings_total\{proxy="order"\} (\d+)$'
    same, other = re.findall(counters, edge_metrics(project), re.MULTILINE)
    return int(same) + int(other)


def has_init_state(project: Stack) -> bool:
    (version,) = re.findall(r'haproxy_process_build_info\{version="(\d+)\.(\d+)', edge_metrics(project))
    return tuple(map(int, version)) >= (3, 1)


def scale(project: Stack, replicas: int) -> None:
    done = compose(project, "up", "--detach", "--wait", "--no-recreate", "--scale", f"order={replicas}")
    assert done.returncode == 0, done.stderr


def servers_up(project: Stack) -> int:
    """How many instances of the order service the edge takes for ready."""
    return sum(
        line.startswith('haproxy_server_status{proxy="order"') and 'state="UP"' in line and line.endswith(" 1")
        for line in edge_metrics(project).splitlines()
    )


METRICS = r"exec 3<>/dev/tcp/127.0.0.1/8404; printf 'GET /metrics HTTP/1.0\r\n\r\n' >&3; cat <&3"


@pytest.fixture
def three(project: Stack) -> "object":
    """Inside, the order service has three replicas."""
    scale(project, 3)
    yield project.instances("order")
    scale(project, 1)


async def test_replicas_that_are_still_starting_get_no_request(project: Stack, session: aiohttp.ClientSession) -> None:
    """An older HAProxy sends them requests, which it retries. That hides one such replica, but not two."""
    waits, before = has_init_state(project), retries(project)
    url, statuses = f"{project.url('edge')}/orders", Counter()
    scaling = asyncio.create_task(asyncio.to_thread(scale, project, 3 if waits else 2))

    async def client() -> None:
        while not scaling.done():
            async with session.get(url) as answer:
                statuses[answer.status] += 1
            await asyncio.sleep(0.05)

    try:
        await asyncio.gather(scaling, client(), client())
        retried = retries(project) - before
    finally:
        await asyncio.wait([scaling])
        scale(project, 1)
    assert statuses.keys() == {401}, statuses
    if waits:
        assert retried == 0


async def test_the_edge_finds_three_replicas_and_does_without_a_dead_one(
    project: Stack, three: list[str], session: aiohttp.ClientSession
) -> None:
    url = f"{project.url('edge')}/products"
    assert three == ["order", "order-2", "order-3"]
    await eventually(lambda: asyncio.to_thread(servers_up, project), lambda up: up == 3)

    docker.run("kill", project.find("order-3").id)
    killed = time.monotonic()
    for _ in range(READS):  # while the edge does not know it yet
        async with session.get(url) as answer:
            assert answer.status == 200
    known = lasted(lambda: asyncio.to_thread(servers_up, project), lambda up: up == 2, since=killed)
    assert await known < DROPPED_SECONDS
