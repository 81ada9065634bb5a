"""The storefront, the control room and the dashboards in Firefox. PICTURES=DIRECTORY keeps what it has shown."""

import json
from collections.abc import AsyncIterator
from pathlib import Path
from urllib.parse import urlsplit

import aiohttp
import pytest

from outside.provider import Provider
from outside.shop import Shop
from quicksand.base.checkout import CHECKOUT
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import NativeStack
from web_pages import storefront
from web_pages.accessibility import violations
from web_pages.chromium import Page
from web_pages.conftest import PHONE, Keep
from web_pages.firefox import firefox
from web_pages.room import DESK, STALL, Room
from web_pages.storefront import Storefront, part

FITS = "document.documentElement.scrollWidth <= document.documentElement.clientWidth"
DRAWN = "[...document.querySelectorAll('.panels')].every((row) => row.querySelector('svg'))"


@pytest.fixture
async def page(request: pytest.FixtureRequest, tmp_path: Path) -> AsyncIterator[Page]:
    """A tab that asks this machine only, and whose pages have no errors."""
    async with firefox(tmp_path, dark=getattr(request, "param", "light") == "dark") as page:
        yield page
        assert {urlsplit(url).hostname for url in page.asked} <= {"127.0.0.1", None}
        assert page.complaints == []


async def look(page: Page, keep: Keep, name: str) -> None:
    """The page is no wider than a phone or a desktop."""
    for device, size in (("phone", PHONE), ("desk", DESK)):
        await page.screen(size)
        await page.until(FITS)
        keep(f"firefox-{name}-{device}", await page.picture(size))


async def test_the_storefront_sells_and_refunds_and_charges_once_through_reloads(
    page: Page, room_stack: NativeStack, session: aiohttp.ClientSession, keep: Keep
) -> None:
    edge, provider = room_stack.url("edge"), Provider(session, room_stack.url("provider"))
    shop, visitor = Shop(session, edge, Tokens.load(room_stack.name)), Storefront(page, edge)
    await shop.opened()
    await visitor.go()
    await visitor.says("Festival, one day", "€129.00", "available")
    await look(page, keep, "events")
    await visitor.click("a[href='#/checkout/concert-floor']")
    await visitor.says("Pay €45.00", "available")
    await look(page, keep, "checkout")
    assert await violations(page) == []
    await visitor.click(part("pay"), times=2)
    order_id = await visitor.order_id()
    await visitor.says("Your tickets are booked")
    await visitor.has_step("Confirmation email", "Sent")
    await look(page, keep, "confirmed")
    await visitor.click(part("cancel"))
    await look(page, keep, "question")
    await visitor.click("dialog [value=cancel]")
    await visitor.says("Your order is cancelled", "Refunded")
    assert await provider.ledger(order_id) == ["capture", "refund"]

    async with storefront.new_customer(page, session, shop, edge) as buyer:
        await storefront.buy_while_payment_is_killed(buyer, room_stack, provider)


@pytest.mark.parametrize("page", ["dark"], indirect=True)
async def test_the_control_room_follows_an_order_and_a_drill(room: Room, keep: Keep) -> None:
    page, row = room.page, await room.order("answer lost")
    await page.run(f'document.querySelector("{row} button").focus()')
    await page.press("Enter")
    await page.until("document.querySelector('#story[open] [data-lane=provider] .failed')")
    await look(page, keep, "waterfall")
    await page.press("Escape")
    await page.click("[data-part=payment]")
    await page.until("document.querySelector('#part[open] .harm')")
    await look(page, keep, "part")
    await page.press("Escape")

    await page.click("[data-rate='4']")
    await room.play("payment-gone")
    await room.says(r"^Payment is down\. \d+ orders wait for it")
    await look(page, keep, "drill")
    await room.repair()
    await room.ends_well(STALL)
    await look(page, keep, "verdict")


async def test_every_dashboard_is_drawn(page: Page, room_stack: NativeStack, keep: Keep) -> None:
    for file in sorted((CHECKOUT / "grafana" / "dashboards").glob("*.json")):
        uid = json.loads(file.read_text())["uid"]
        await page.screen(DESK)
        await page.open(f"{room_stack.url('edge')}/dashboards/d/{uid}?minutes=5")
        await page.run("document.querySelectorAll('details').forEach((row) => row.open = true)")
        await page.until(f"document.querySelector('svg') && {DRAWN}")
        keep(f"firefox-dashboard-{uid}", await page.picture(DESK, whole=True))
    await look(page, keep, "dashboard")
