"""The page is left open while orders flow, and neither it nor its server grows.

SOAK_MINUTES (60) says for how long, SOAK_RATE (20) how many orders come each second.
"""

import asyncio
import os
import time
from statistics import median

import pytest

from front.room import DRILL_SECONDS, Room
from quicksand.native import Stack

pytestmark = pytest.mark.long

SECONDS = 60 * float(os.environ.get("SOAK_MINUTES", "60"))
RATE = int(os.environ.get("SOAK_RATE", "20"))
LOOKS = 12
MB = 1e6
# From the second quarter to the last: in the first, caches fill.
MOST_GROWTH = {"server MB": 3.0, "page MB": 1.0, "elements": 300, "listeners": 30}
MOST_SERVER_MB = 100


async def sizes(room: Room, stack: Stack) -> dict[str, float]:
    await room.page.tell("HeapProfiler.collectGarbage")
    page = {each["name"]: each["value"] for each in (await room.page.tell("Performance.getMetrics"))["metrics"]}
    memory, _ = await asyncio.to_thread(stack.footprint)
    return {
        "server MB": memory["room"] / MB,
        "page MB": page["JSHeapUsedSize"] / MB,
        "elements": page["Nodes"],
        "listeners": page["JSEventListeners"],
    }


async def accepted(room: Room) -> int:
    return int((await room.text(".sum b")).replace(",", ""))


async def test_memory_stays_flat(room: Room, room_stack: Stack) -> None:
    await room.page.tell("Network.disable")  # the browser would keep the whole stream for us
    await room.page.tell("Performance.enable")
    wish = f"headers: {{'Content-Type': 'application/json'}}, body: JSON.stringify({{per_second: {RATE}}})"
    assert await room.page.run(f"fetch('/room/visitors', {{method: 'PUT', {wish}}}).then((answer) => answer.ok)")
    began, orders, cpu, seen = time.monotonic(), await accepted(room), room_stack.cpu_seconds(), []
    for look in range(1, LOOKS + 1):
        await asyncio.sleep(began + look * SECONDS / LOOKS - time.monotonic())
        seen.append(await sizes(room, room_stack))
        figures = ", ".join(f"{size:.1f} {what}" for what, size in seen[-1].items())
        print(f"{time.monotonic() - began:5.0f} s, {await accepted(room) - orders:6,} orders: {figures}", flush=True)
    used = {name: seconds - cpu[name] for name, seconds in room_stack.cpu_seconds().items()}
    print(
        f"the room took {used['room'] / SECONDS:.1%} of a core, {used['room'] / sum(used.values()):.1%} of the stack's"
    )

    assert await accepted(room) - orders > RATE * SECONDS / 2, "the orders did not flow"
    early, late = seen[LOOKS // 4 : LOOKS // 2], seen[-LOOKS // 4 :]
    grown = {what: median(one[what] for one in late) - median(one[what] for one in early) for what in MOST_GROWTH}
    assert {what: more for what, more in grown.items() if more > MOST_GROWTH[what]} == {}
    assert seen[-1]["server MB"] < MOST_SERVER_MB
    await room.page.click("#check")
    await room.page.until("document.querySelector('#books h2').innerText.includes('no rule is broken')", DRILL_SECONDS)
