"""The control room in a real browser: an order travels, three parts are broken with a click, and nothing is lost.

PICTURES=docs/control-room makes the manual's pictures and its film on the way.
"""

import asyncio
import os
from pathlib import Path

from web_pages.film import Film, smaller
from web_pages.room import DESK, STALL, Room

SIZES = {"phone": (360, 780), "desk": DESK, "wall": (2560, 1540)}
FILM_BYTES = 3_000_000
SETTLE_SECONDS = 0.7  # the page draws its curve anew when it is sent something


class Camera:
    """Does next to nothing unless somebody keeps the pictures."""

    def __init__(self, room: Room) -> None:
        self._page = room.page
        self._film = Film(room.page)
        self._directory = Path(os.environ["PICTURES"]) if os.environ.get("PICTURES") else None

    async def picture(self, name: str, size: str = "desk", *, dark: bool = False) -> None:
        """On no screen is the page wider than that."""
        await self._page.screen(SIZES[size], dark=dark)
        await self._page.until("document.documentElement.scrollWidth <= document.documentElement.clientWidth")
        if self._directory:
            await asyncio.sleep(SETTLE_SECONDS)
            picture = await self._page.picture(SIZES[size], dark=dark)
            (self._directory / f"{name}.png").write_bytes(await asyncio.to_thread(smaller, picture))
        await self._page.screen(DESK)

    async def scene(self, seconds: float) -> None:
        if self._directory:
            await self._film.take(seconds)

    async def keep_film(self) -> None:
        if self._directory:
            assert (self._directory / "film.gif").write_bytes(await asyncio.to_thread(self._film.gif)) < FILM_BYTES


async def test_choices_and_links_work_inside_the_dialogs(room: Room) -> None:
    await room.page.click(f"{await room.order()} button")
    await room.page.until("document.querySelector('#story[open] h2')")
    click = "new MouseEvent('click', {bubbles: true, cancelable: true})"
    assert await room.page.run(f"document.querySelector('#story h2').dispatchEvent({click})"), "it was cancelled"
    await room.page.click("#story")

    await room.page.click("[data-part='payment']")
    await room.page.click("#part [value=one]")
    await room.page.until("document.querySelector('#part [data-drill=kill-one-payment]')")


async def test_payment_is_stopped_and_nothing_is_lost(room: Room) -> None:
    camera = Camera(room)
    await room.page.click(f"{await room.order('answer lost')} button")
    await room.page.until("document.querySelector('#story [data-lane=provider] .failed')")
    await camera.picture("waterfall")
    await room.page.click("#story .close")
    await room.page.click("[data-rate='4']")
    await room.page.until("document.querySelectorAll('#subjects [data-id]').length === 8")
    await camera.scene(3)

    await room.play("payment-gone")
    await room.says(r"^Payment is down")
    await camera.scene(7)
    await room.says(r"^Payment is down\. \d\d+ orders wait for it")
    await room.step("Alert: ")
    await camera.scene(2)
    for size in SIZES:
        await camera.picture(f"{size}-light", size)
        await camera.picture(f"{size}-dark", size, dark=True)
    await room.repair()
    await room.says("^(?!Payment is)")
    await camera.scene(5)
    await room.ends_well(STALL)
    await camera.scene(3)
    await camera.picture("verdict")
    await camera.keep_film()


async def test_the_broker_is_stopped_and_nothing_is_lost(room: Room) -> None:
    await room.play("broker-gone")
    await room.says(r"^RabbitMQ is down\. \d\d+ orders wait in Postgres")
    await room.step("Alert: ")
    await Camera(room).picture("broker")
    await room.repair()
    await room.ends_well(STALL)


async def test_the_primary_is_lost_and_no_order_with_it(room: Room) -> None:
    await room.play("primary-lost")
    await room.has_said(r"^postgres-\d is down\. Orders pause until postgres-\d takes over")
    await room.step("Alert: NoPrimary")
    await room.has_said("has taken over")
    await Camera(room).picture("failover", dark=True)
    await room.repair()
    await room.ends_well(STALL)
