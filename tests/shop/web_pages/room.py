"""The control room as a person uses it, whichever way its stack runs."""

import asyncio
import json
import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Self

from outside.waiting import eventually
from quicksand.runtimes.native import NativeStack
from web_pages.chromium import Page

DESK = (1440, 900)
MB = 1e6
MOST_SERVER_MB = 125  # its imports alone take 90 MB on Python 3.15, and under drills it levels off at 107
DRILL_SECONDS = 420.0  # on a busy machine an alert takes minutes, and so does the wait for orders as fast as usual
SENTENCE = "(document.getElementById('now')?.innerText ?? '')"
# A sentence may be there for a moment only.
REMEMBER = """
    window.said = new Set();
    new MutationObserver(() => said.add(document.getElementById('now')?.textContent))
        .observe(document, {childList: true, subtree: true});
"""
# An SLO's alert may fire for an hour after a drill, and a busy machine is slow.
WORKS = r"^(Everything works|\d+ alerts? (is|are) firing|Orders are slow\. An order takes)"
LISTED = "fetch('/room/offers').then((response) => response.json()).then((offers) => offers.final, () => false)"
OVER = "document.querySelector('#course.over')"

WARNINGS = "[...document.querySelectorAll('#course .found.degraded')].map((one) => one.textContent)"
# The warnings of `verify` that a test may expect. An outage causes them only if it lasts, as it may on a busy machine.
STALL = r"Liveness: 0 cancelled unexpectedly, "
VOIDED = r"Liveness: (\d+) cancelled unexpectedly, \1 of them because the provider was unavailable, "


class Room:
    def __init__(self, page: Page, url: str) -> None:
        self.page = page
        self.url = url

    @classmethod
    @asynccontextmanager
    async def opened(cls, page: Page, url: str) -> AsyncIterator[Self]:
        """Inside, the page is open and every component is up. Afterwards nothing is broken, and nobody orders."""
        room = cls(page, url)
        await page.screen(DESK)
        await room.open()
        await room.says(f"{WORKS}|^Orders are slow")  # an earlier test may have left an order
        try:
            yield room
        finally:
            if await page.run("document.querySelector('#course:not([hidden], .over)') !== null"):
                await page.run("document.getElementById('repair').click()")  # it may have been asked for already
                await page.until(f"{OVER} || document.getElementById('course').hidden", DRILL_SECONDS)
            await page.run(
                "fetch('/room/visitors', {method: 'PUT', headers: {'Content-Type': 'application/json'}, body: '{}'})"
            )

    async def open(self) -> None:
        """Load it, and wait for the final list of drills: the process that lists them would count in `sizes`."""
        await self.page.preload(f"if (!window.said) {{{REMEMBER}}}")
        await self.page.run("document.body?.replaceChildren()")  # what was loaded before is not taken for it
        await self.page.open(self.url)
        try:
            await self.page.until("document.querySelector('#map svg')")
        except AssertionError:  # Chromium gives up its requests when any container of the machine gets a network
            await self.page.open(self.url)
        await self.page.until("document.querySelector('#breaking [data-drill]')", DRILL_SECONDS)
        await eventually(lambda: self.page.run(LISTED), bool, seconds=DRILL_SECONDS, poll_seconds=0.5)

    async def without_animation(self) -> None:
        """Without a graphics card, moving dots take a third of a core from the stack."""
        reduced = {"name": "prefers-reduced-motion", "value": "reduce"}
        await self.page.tell("Emulation.setEmulatedMedia", features=[reduced])

    async def sizes(self, stack: NativeStack) -> dict[str, float]:
        """The memory of the server and of the page, after a garbage collection."""
        await self.page.tell("Network.disable")  # the browser would keep the whole stream for us
        await self.page.tell("Performance.enable")
        await self.page.tell("HeapProfiler.collectGarbage")
        page = {each["name"]: each["value"] for each in (await self.page.tell("Performance.getMetrics"))["metrics"]}
        memory, _ = await asyncio.to_thread(stack.footprint)
        return {
            "server MB": memory["room"] / MB,
            "page MB": page["JSHeapUsedSize"] / MB,
            "elements": page["Nodes"],
            "listeners": page["JSEventListeners"],
        }

    async def says(self, pattern: str) -> None:
        """Wait until the sentence on top is like this."""
        await self.page.until(f"new RegExp({json.dumps(pattern)}).test({SENTENCE})", DRILL_SECONDS)

    async def has_said(self, pattern: str) -> None:
        """The same, if only for a moment since the last drill began."""
        await self.page.until(f"[...said].some((one) => new RegExp({json.dumps(pattern)}).test(one))", DRILL_SECONDS)

    async def order(self, card: str = "pays") -> str:
        """Order one ticket, and wait until its mail is sent. Returns the selector of its row."""
        rows = "[...document.querySelectorAll('#subjects .chosen')]"
        before = json.dumps(await self.page.run(f"{rows}.map((row) => row.dataset.id)"))
        await self.page.click(f"[name=card][value='{card}']")
        await self.page.click("#one")
        new = f"{rows}.find((row) => !{before}.includes(row.dataset.id))"
        await self.page.until(f"{new}?.cells[6].matches('.at:not(.wait)')")
        return f"#subjects [data-id='{await self.page.run(f'{new}.dataset.id')}']"

    async def play(self, drill: str, within: str = "#breaking") -> None:
        """Click on a drill, and wait until the page shows it."""
        await self.page.run("said.clear()")
        await self.page.click(f"{within} [data-drill='{drill}']")
        await self.page.until(f"document.querySelector('#course[data-run={drill}]:not(.over)')")

    async def harm(self, part: str, action: str, *, one: bool = False) -> None:
        """Click on a part of the map, and there on what is to be done to it, or to one of its instances."""
        await self.page.click(f"[data-part='{part}']")
        if one:
            await self.page.click("#part [value=one]")
        await self.play(f"{action}-one-{part}" if one else f"{action}-{part}", "#part")

    async def step(self, words: str) -> None:
        """Wait until a step that begins with these words has happened in the drill."""
        steps = "[...document.querySelectorAll('#course .steps li:not(.soft) span')]"
        happened = f"{steps}.some((step) => step.textContent.startsWith({json.dumps(words)}))"
        await self.page.until(f"{happened} || {OVER}", DRILL_SECONDS)
        assert await self.page.run(happened), f"'{words}' has not happened:\n{await self.text('#course')}"

    async def repair(self) -> None:
        """Click the button, unless the drill has begun its own repair meanwhile."""
        await self.page.run("document.querySelector('#repair:not([aria-disabled=true])')?.click()")

    async def ends_well(self, *expected: str) -> None:
        """Wait for the drill's end: everything works again, and `verify` finds at most the `expected` warnings."""
        await self.step("Recovered in")
        await self.page.until(OVER, DRILL_SECONDS)
        is_unviolated = await self.page.run("document.querySelector('.verdict:is(.good, .degraded)') !== null")
        assert is_unviolated, await self.text("body")
        warnings = await self.page.run(WARNINGS)
        assert [one for one in warnings if not any(re.match(pattern, one) for pattern in expected)] == []
        await self.says(WORKS)

    async def text(self, selector: str) -> str:
        return str(await self.page.run(f"document.querySelector({json.dumps(selector)}).innerText"))
