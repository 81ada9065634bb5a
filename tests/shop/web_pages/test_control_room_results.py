"""What the control room says about a drill agrees with the databases."""

import re
import time

import asyncpg

from outside.waiting import eventually
from quicksand.clients.prometheus import Prometheus
from quicksand.drill.declared import drills
from quicksand.runtimes.native import NativeStack
from web_pages.conftest import Keep
from web_pages.room import DESK, DRILL_SECONDS, OVER, SENTENCE, VOIDED, Room

CANCELLED = "SELECT count(*) FROM orders WHERE reason = 'provider_unavailable'"
LAST_LATE_EMAIL = """
    SELECT coalesce(extract(epoch FROM max(handled_at))::float8, 0)
    FROM inbox, LATERAL (SELECT ('x' || left(replace(id::text, '-', ''), 12))::bit(48)::bigint / 1000 AS at) AS uuid7
    WHERE type = 'order.confirmed.v1' AND handled_at > to_timestamp(uuid7.at + 7)
"""
STATE = """new Promise((resolve) => {
    const stream = new EventSource('/room/stream');
    stream.onmessage = ({data}) => { stream.close(); resolve(JSON.parse(data)); };
})"""


async def value(stack: NativeStack, database: str, query: str) -> float:
    connection = await asyncpg.connect(stack.dsn("verifier", database))
    try:
        return await connection.fetchval(query)
    finally:
        await connection.close()


async def test_a_provider_outage_reports_the_orders_that_it_has_cancelled(
    room: Room, room_stack: NativeStack, keep: Keep
) -> None:
    before = await value(room_stack, "orders", CANCELLED)
    await room.without_animation()
    await room.play("provider-down")
    await room.step("The card provider is down")
    await room.page.until(f"{SENTENCE}.includes('voided') || {OVER}", DRILL_SECONDS)
    assert re.match(r"The card provider is down\..* \d+ charges? (is|are) being voided", await room.text("#now"))
    keep("provider-during", await room.page.picture(DESK))
    await room.ends_well(VOIDED)
    keep("provider-result", await room.page.picture(DESK))

    cancelled = await value(room_stack, "orders", CANCELLED) - before
    (shown,) = re.findall(r"(\d+) cancelled \(provider unavailable\)", await room.text(".outcomes"))
    assert cancelled - 2 <= int(shown) <= cancelled, "an order or two were in flight at the injection"
    assert "cancelled unexpectedly" in await room.text("#course")


async def test_the_recovery_after_a_kill_includes_the_emails(room: Room, room_stack: NativeStack, keep: Keep) -> None:
    await room.without_animation()
    await room.harm("notification", "kill")
    await room.ends_well()
    keep("killed-result", await room.page.picture(DESK))

    steps = {step["what"]: step for step in (await room.page.run(STATE))["run"]["facts"]}
    recovered_at = steps["fault in"]["at"] + steps["recovered"]["seconds"]
    assert recovered_at >= await value(room_stack, "notifications", LAST_LATE_EMAIL) - 1
    assert [*steps["recovered"]["outcomes"]] == ["confirmed"]
    assert [one for one in await room.page.run("[...said]") if "hangs" in str(one)] == []


async def test_a_fault_outdates_the_result_although_no_page_was_open(room: Room, room_stack: NativeStack) -> None:
    await room.page.click("#check")
    await room.page.until("document.querySelector('#books h2').innerText.includes('verifying')")
    await room.page.until("document.querySelector('#books h2').innerText.includes(' at ')", DRILL_SECONDS)
    assert "Outdated" not in await room.text("#books")
    await room.page.open("about:blank")

    async def scraped() -> object:
        return Prometheus(room_stack.url("prometheus")).at("faults_active == 1", time.time())

    async with drills()["mail-refused"].fault.at_work(room_stack):
        await eventually(scraped, bool)
    await eventually(scraped, lambda found: not found)
    await room.open()
    await room.page.until("document.querySelector('#books .outdated')")
