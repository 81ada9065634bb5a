"""A fault does not outlive the control room that has injected it."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager

import aiohttp
import pytest

from outside.room import next_state
from outside.waiting import eventually
from quicksand.drill.declared import drills
from quicksand.drill.journal import Record
from quicksand.metrics import faults
from quicksand.metrics.gateway import groups
from quicksand.runtimes.native import NativeStack
from quicksand.topology.management import Management

pytestmark = pytest.mark.long
SECONDS = 200.0


@asynccontextmanager
async def watching(stack: NativeStack) -> AsyncIterator[aiohttp.ClientResponse]:
    """The stream of an open page."""
    async with aiohttp.ClientSession() as http, http.get(f"{stack.url('room')}/room/stream") as stream:
        yield stream


def bands(stack: NativeStack) -> list[str]:
    return [group["drill"] for group in groups(stack.url("pushgateway"), faults.JOB) or ()]


async def interrupt(stack: NativeStack, session: aiohttp.ClientSession, drill: str, how: Callable[[str], None]) -> None:
    """Run this drill from the page, and do that to the control room while its fault is active."""

    async def start() -> int:
        async with session.post(f"{stack.url('room')}/room/drills/{drill}") as response:
            await response.read()
            return response.status

    async with watching(stack) as stream:
        await eventually(start, lambda status: status == 202, seconds=SECONDS)  # it lists the drills first
        await next_state(stream, lambda state: state["seen"]["faults"] and state["run"] and state["run"]["facts"])
        await eventually(lambda: asyncio.to_thread(bands, stack), bool, seconds=SECONDS)
        await asyncio.to_thread(how, "room")


async def test_after_a_kill_the_fault_is_repaired_and_reported_as_its_own(
    stack: NativeStack, session: aiohttp.ClientSession
) -> None:
    await interrupt(stack, session, "freeze-notification", stack.kill)
    await asyncio.to_thread(stack.wait_ready, "room")
    async with watching(stack) as stream:
        state = await next_state(stream, lambda state: state["interrupted"] and state["interrupted"]["repaired"])
    assert state["interrupted"]["name"] == "freeze-notification"
    assert (state["seen"]["fault"], bands(stack)) == (None, [])
    await asyncio.to_thread(stack.wait_ready, "notification")


async def test_the_fault_ends_although_the_control_room_stays_down(
    stack: NativeStack, session: aiohttp.ClientSession
) -> None:
    try:
        await interrupt(stack, session, "stop-notification", stack.lose)
        await eventually(lambda: asyncio.to_thread(bands, stack), lambda shown: not shown, seconds=SECONDS)
        await asyncio.to_thread(stack.wait_ready, "notification")
    finally:
        await asyncio.to_thread(stack.start, "room")


async def test_without_a_watchdog_it_repairs_its_fault_at_the_start_and_no_other(
    stack: NativeStack,
) -> None:
    api, gateway = Management(stack.url("rabbitmq"), "topology", stack.secret("topology")), stack.url("pushgateway")
    record = Record(name="broker-closed", fault=drills()["broker-closed"].fault.model_dump(), others=["other redis"])
    await asyncio.to_thread(stack.stop, "room")
    with faults.fault(gateway, "other", "redis"):
        (stack.layout.journal).write_text(record.model_dump_json())
        api.put("vhost-limits", "orders", "max-connections", body={"value": 0})
        faults.begin(gateway, "close", "rabbitmq")
        await asyncio.to_thread(stack.start, "room")
        async with watching(stack) as stream:
            state = await next_state(stream, lambda state: state["interrupted"] and state["interrupted"]["repaired"])
        assert state["interrupted"]["name"] == "broker-closed"
        assert ([limit for limit in api.get("vhost-limits") if limit["value"]], bands(stack)) == ([], ["other redis"])
