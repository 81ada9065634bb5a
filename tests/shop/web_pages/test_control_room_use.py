"""What else people do with the control room: other cards, the keyboard, single parts, company, reloads, restarts."""

import asyncio
from pathlib import Path

import aiohttp
import pytest

from outside.waiting import eventually
from quicksand.drill.declared import drills
from quicksand.metrics import faults
from quicksand.metrics.gateway import groups
from quicksand.runtimes.native import NativeStack
from web_pages.accessibility import violations
from web_pages.chromium import chromium
from web_pages.room import DESK, DRILL_SECONDS, STALL, VOIDED, WORKS, Room

WAITING = r"^The card provider is down\. \d+ orders wait"


@pytest.mark.parametrize(("card", "said"), [("declined", "cancelled"), ("slow", "tries"), ("answer lost", "2 tries")])
async def test_what_becomes_of_each_card_is_said_in_a_word(room: Room, card: str, said: str) -> None:
    assert said in await room.text(await room.order(card))


async def test_a_story_and_a_part_are_opened_by_the_keyboard(room: Room) -> None:
    page, row = room.page, await room.order("answer lost")
    await page.run(f'document.querySelector("{row} button").focus()')
    await page.press("Enter")
    await page.until("document.querySelector('#story[open] .waterfall')")
    story = await room.text("#story")
    assert [
        words for words in ("captured: ", "2 attempts", "response lost", "confirmed: sent") if words not in story
    ] == []
    await page.press("Escape")
    await page.until(f'document.activeElement.matches("{row} button")')

    await page.run("document.querySelector('[data-part=payment]').focus()")
    await page.press("Enter")
    await page.until("document.activeElement.matches('#part [data-drill=kill-payment]')")


@pytest.mark.parametrize("dark", [False, True])
async def test_axe_finds_nothing_in_the_page_or_its_dialogs(room: Room, *, dark: bool) -> None:
    page, row = room.page, await room.order("declined")
    await page.screen(DESK, dark=dark)
    assert await violations(page) == []
    for opener, content in ((f"{row} button", "#story .waterfall"), ("[data-part=payment]", "#part .harm")):
        await page.click(opener)
        await page.until(f"document.querySelector('{content}')")
        assert await violations(page) == []
        await page.click("dialog[open] .close")


async def test_links_lead_to_the_manual_and_the_code(room: Room) -> None:
    page, found = room.page, set()
    for part in await page.run("[...document.querySelectorAll('[data-part]')].map((part) => part.dataset.part)"):
        await page.click(f"[data-part='{part}']")
        found |= {*await page.run("[...document.querySelectorAll('a[href*=read]')].map((link) => link.href)")}
        await page.press("Escape")
    assert len(found) > 10
    for link in (*found, f"{room.url}/room/read/docs/concepts/patterns.md#transactional-outbox"):
        await page.open("about:blank")
        await page.open(link)
        await page.until("document.querySelector('main h1, main pre')")
    await page.until("scrollY > 0")
    await room.open()


async def test_single_parts_are_broken_from_the_map(room: Room) -> None:
    await room.harm("notification", "freeze")
    await room.says(r"^Notification does not respond\. \d+ emails wait in its queue")
    await room.repair()
    await room.ends_well()

    await room.harm("order", "stop", one=True)
    await room.says(r"^One instance of order is down\. Another one is ready")
    await room.repair()
    await room.ends_well()


async def test_two_people_see_one_drill_which_outlasts_a_reload_and_either_repairs_it(
    room: Room, tmp_path: Path
) -> None:
    async with chromium(tmp_path / "other") as page, Room.opened(page, room.url) as other:
        ask = "fetch('/room/drills/provider-down', {method: 'POST'}).then((answer) => answer.status)"
        assert sorted(await asyncio.gather(room.page.run(ask), other.page.run(ask))) == [202, 409]
        await room.says(WAITING)
        await room.open()
        for each in (room, other):
            await each.says(WAITING)
            await each.step("The card provider is down")
        await other.repair()
        for each in (room, other):
            await each.ends_well(STALL, VOIDED)
        assert page.complaints == []


async def test_a_fault_ends_when_nobody_looks(
    room: Room, room_stack: NativeStack, session: aiohttp.ClientSession
) -> None:
    await room.harm("provider", "freeze")
    await room.says("^The card provider does not respond")
    await room.page.open("about:blank")
    async with session.get(
        f"{room_stack.url('provider')}/healthz", timeout=aiohttp.ClientTimeout(DRILL_SECONDS)
    ) as answer:
        assert answer.ok
    await room.open()
    await room.page.until("document.querySelector('#course .unjudged')")
    assert "nobody had the page open" in await room.text("#course")
    await room.page.until("document.querySelector('[data-rate=\"0\"][aria-pressed=true]')")


async def test_a_fault_from_the_command_line_is_seen(room: Room, room_stack: NativeStack) -> None:
    async with drills()["mail-refused"].fault.at_work(room_stack):
        await room.says("^The mail server rejects emails")
        await eventually(lambda: room.text(".elsewhere"), lambda words: "errors mailsink" in words)
    await room.says(WORKS)


async def test_the_page_goes_on_when_the_stack_is_stopped_in_a_drill_and_started_behind_it(
    room: Room, room_stack: NativeStack
) -> None:
    await room.play("broker-closed")
    await room.says(r"^RabbitMQ is unreachable\. \d+ orders wait")
    await room.page.run("window.same = true")
    await asyncio.to_thread(room_stack.down)
    await room.says("^The stack does not respond")
    await asyncio.to_thread(room_stack.up, replicas=2)
    assert groups(room_stack.url("pushgateway"), faults.JOB) == [], "the page would go on showing the fault"
    await room.says(WORKS)
    await room.order()
    await room.page.click("#check")
    await room.page.until("document.querySelector('#books h2').innerText.includes(' hold ')", DRILL_SECONDS)
    assert await room.page.run("window.same")
