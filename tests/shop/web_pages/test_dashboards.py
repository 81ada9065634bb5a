"""The live dashboards in a real browser. PICTURES=docs/control-room saves the README's picture of the overview."""

import asyncio
import json
import os
from urllib.parse import urlsplit

from quicksand.clients.prometheus import Prometheus
from web_pages.chromium import chromium
from web_pages.room import DRILL_SECONDS

SCREEN, PHONE = (1280, 860), (360, 780)
HEALTH = "[aria-label='Component health']"
CALM_SECONDS = 100  # before the fault, in the picture


def shows(selector, text):
    return f"[...document.querySelectorAll({json.dumps(selector)})].some((one) => one.textContent.includes({text!r}))"


async def test_the_overview_shows_a_drills_fault_and_leads_to_its_cause(room, room_stack, tmp_path, keep):
    await room.without_animation()
    await room.page.until(shows("#links a", "Dashboards"))
    assert await room.page.run("""document.querySelector('#links [href="/dashboards/d/overview"]') !== null""")
    async with chromium(tmp_path / "second") as page:  # the control room repairs its fault if its page is left
        await page.screen(SCREEN)
        await page.open(f"{room.url}/dashboards?minutes=2")
        await page.until(shows(HEALTH, "provider"))
        if os.environ.get("PICTURES"):
            await room.page.click("[data-rate='4']")
            await room.page.run("fetch('/room/books', {method: 'POST'})")  # for the tile of the invariants
            await asyncio.sleep(CALM_SECONDS)

        await room.play("provider-down")
        await page.until(shows("#faults b", "provider"), DRILL_SECONDS)
        await page.until(shows(f"{HEALTH} rect.red", "circuit open"), DRILL_SECONDS)
        await page.until(shows("[aria-label='Firing alerts'] text", "CircuitBreakerOpen"), DRILL_SECONDS)
        alerts = await asyncio.to_thread(Prometheus(room_stack.url("prometheus")).alerts)
        if os.environ.get("PICTURES"):
            await page.until(shows("[aria-label='Oldest pending order'] .large.red", "s"), DRILL_SECONDS)
        keep("overview", await page.picture(SCREEN))

        await page.click(f"{HEALTH} a[href*=resilience]:has(rect.red)")
        await page.until(shows("[aria-label='Circuit breakers'] rect.red", "open"))
        assert await page.run("location.search") == "?minutes=2"
        assert await page.run("document.querySelectorAll('details svg').length") == 0
        await page.click("summary")
        await page.until("document.querySelector('details svg')")

        await page.open(link := alerts[0]["annotations"]["dashboard_url"])
        await page.until(f"location.href === {link!r} && document.querySelector('svg')")
        await page.screen(PHONE)
        await page.until(f"[...document.querySelectorAll('svg')].every((svg) => svg.clientWidth <= {PHONE[0]})")
        assert {urlsplit(url).netloc for url in page.asked} == {urlsplit(room.url).netloc}
        assert page.complaints == []


async def test_the_edge_shows_pages_for_a_wrong_address_and_a_stopped_control_room(room_stack, page):
    await page.open(f"{room_stack.url('edge')}/dashbords")
    await page.until(shows("h1", "Not found"))
    await asyncio.to_thread(room_stack.stop, "room")
    try:
        await page.open(f"{room_stack.url('edge')}/dashboards/d/data")
        await page.until(shows("p", "The control room is unavailable"))
    finally:
        await asyncio.to_thread(room_stack.start, "room")
    await page.until(f"{shows('h1', 'Data')} && document.querySelector('svg')")
