"""Orders flow with the page open: neither the page nor its server grows, and no alert fires.

SOAK_MINUTES (20) says for how long. SOAK_RATE (5) orders come each second, as in the README's load test. The stack
must meet its latency objective while the browser, which has no GPU, draws the page on the same two cores. On a slow
host that takes half a core, and 10 orders a second take one.
"""

import asyncio
import os
import time
from statistics import median

import pytest

from outside.waiting import eventually
from quicksand.base.checkout import PYTHON
from quicksand.clients.prometheus import Prometheus
from quicksand.runtimes.native import NativeStack
from web_pages.room import DRILL_SECONDS, MOST_SERVER_MB, Room

SECONDS = 60 * float(os.environ.get("SOAK_MINUTES", "20"))

pytestmark = [pytest.mark.long, pytest.mark.timeout(SECONDS + 1800)]

RATE = int(os.environ.get("SOAK_RATE", "5"))
LOOKS = 12
# From the second quarter to the last: in the first, caches fill.
MOST_GROWTH = {"server MB": 3.0, "page MB": 1.0, "elements": 300, "listeners": 30}


async def accepted(room: Room) -> int:
    return int((await room.text(".sum b")).replace(",", ""))


async def watched(room: Room, stack: NativeStack) -> list[dict[str, float]]:
    """The sizes at each look, from now until the time is over."""
    began, orders, cpu, seen = time.monotonic(), await accepted(room), stack.cpu_seconds(), []
    for look in range(1, LOOKS + 1):
        await asyncio.sleep(began + look * SECONDS / LOOKS - time.monotonic())
        seen.append(await room.sizes(stack))
        figures = ", ".join(f"{size:.1f} {what}" for what, size in seen[-1].items())
        print(f"{time.monotonic() - began:5.0f} s, {await accepted(room) - orders:7,} orders: {figures}", flush=True)
    used = {name: seconds - cpu[name] for name, seconds in stack.cpu_seconds().items()}
    share = used["room"] / sum(used.values())
    print(f"the room took {used['room'] / SECONDS:.1%} of a core, {share:.1%} of the stack's")
    assert await accepted(room) - orders > RATE * SECONDS / 2, "the orders did not flow"
    return seen


def fired(prometheus: Prometheus, since: float) -> set[str]:
    ever = f'max_over_time(ALERTS{{alertstate="firing",severity!="none"}}[{time.time() - since:.0f}s])'
    return {alert.labels["alertname"] for alert in prometheus.at(ever, time.time())}


async def test_memory_stays_flat_and_no_alert_fires(room: Room, room_stack: NativeStack) -> None:
    prometheus = Prometheus(room_stack.url("prometheus"))
    # To Prometheus a slow start looks like an outage.
    await eventually(lambda: asyncio.to_thread(prometheus.alerts), lambda alerts: not alerts, seconds=DRILL_SECONDS)
    began = time.time()
    load = await asyncio.create_subprocess_exec(
        *(PYTHON, "-m", "quicksand", "load", "smoke", "--duration", f"{SECONDS:.0f}", "--rate", str(RATE)),
        env={**os.environ, "STACK": room_stack.name},
    )
    try:
        seen = await watched(room, room_stack)
        assert await load.wait() == 0, "the load test has not passed: see its output"
    finally:
        if load.returncode is None:
            load.terminate()
            await load.wait()

    early, late = seen[LOOKS // 4 : LOOKS // 2], seen[-LOOKS // 4 :]
    grown = {what: median(one[what] for one in late) - median(one[what] for one in early) for what in MOST_GROWTH}
    too_much = {what: more for what, more in grown.items() if more > MOST_GROWTH[what]}
    assert (too_much, fired(prometheus, began)) == ({}, set())
    assert seen[-1]["server MB"] < MOST_SERVER_MB
    await room.page.click("#check")
    await room.page.until("document.querySelector('#books h2').innerText.includes(' hold ')", DRILL_SECONDS)
