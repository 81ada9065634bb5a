"""A headless Chromium, told what to do over its DevTools protocol."""

import asyncio
import base64
import itertools
import json
import os
import shutil
import signal
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import aiohttp

from outside.waiting import PATIENCE_SECONDS, eventually

NAMES = ("chromium-headless-shell", "chromium", "google-chrome")
OPTIONS = (
    "--headless",
    "--no-sandbox",  # root may have none, and only the stack's own pages are opened
    "--no-proxy-server",
    "--disable-gpu",
    "--hide-scrollbars",
    "--disable-dev-shm-usage",
    "--remote-debugging-port=0",
)
LONGEST_MESSAGE = 64 * 1024 * 1024  # a picture
SHOWN_ERRORS = 10
NAVIGATED = "Inspected target navigated or closed"  # the error of a script that a navigation has interrupted


class Page:
    """One tab. `asked` has the address of every request, `complaints` what the console and the policy objected to."""

    def __init__(self, socket: aiohttp.ClientWebSocketResponse) -> None:
        self.asked: list[str] = []
        self.complaints: list[str] = []
        self._network_errors: list[str] = []
        self._socket = socket
        self._numbers = itertools.count(1)
        self._answers: dict[int, asyncio.Future[Any]] = {}

    async def open(self, url: str) -> None:
        """Go there; the page's script may still be at work."""
        await self.tell("Page.navigate", url=url)

    async def reload(self) -> None:
        await self.tell("Page.reload")

    async def preload(self, script: str) -> None:
        """Run this in every later document, before its own scripts."""
        await self.tell("Page.addScriptToEvaluateOnNewDocument", source=script)

    async def run(self, script: str) -> Any:
        """What the script comes to. Raises `AssertionError` where it throws."""
        found = await self.tell("Runtime.evaluate", expression=script, awaitPromise=True, returnByValue=True)
        assert "exceptionDetails" not in found, found["exceptionDetails"]
        return found["result"].get("value")

    async def click(self, selector: str) -> None:
        """Click it, once it is there and can be clicked."""
        element = f"document.querySelector({json.dumps(selector)})"
        await self.until(f"{element} && !{element}.disabled && {element}.ariaDisabled !== 'true'")
        await self.run(f"{element}.dispatchEvent(new MouseEvent('click', {{bubbles: true, cancelable: true}}))")

    async def click_at(self, x: float, y: float, times: int) -> None:
        """Click with the mouse, on whatever is at that place of the screen."""
        for count in range(1, times + 1):
            for what in ("mousePressed", "mouseReleased"):
                await self.tell("Input.dispatchMouseEvent", type=what, clickCount=count, x=x, y=y, button="left")

    async def press(self, key: str) -> None:
        """Press a key, as somebody without a mouse does."""
        text = "\r" if key == "Enter" else None
        for what in ("keyDown", "keyUp"):
            code = {"Enter": 13, "Escape": 27}[key]
            more = {"text": text} if text and what == "keyDown" else {}
            await self.tell("Input.dispatchKeyEvent", type=what, key=key, windowsVirtualKeyCode=code, **more)

    async def until(self, condition: str, seconds: float = PATIENCE_SECONDS) -> None:
        """Wait until the script comes to something true, in this document or in one that replaces it."""

        async def holds() -> bool:
            try:
                return await self.run(f"Boolean({condition})")
            except AssertionError as error:
                if NAVIGATED not in str(error):
                    raise
                return False

        try:
            await eventually(holds, bool, seconds=seconds, poll_seconds=0.2)
        except AssertionError as error:
            seen = (await self.run("document.body?.innerText"), *self.complaints, *self._network_errors[-SHOWN_ERRORS:])
            raise AssertionError("\n".join([f"{condition}: {error}", *map(str, seen)])) from None

    async def picture(self, size: tuple[int, int], *, dark: bool = False, whole: bool = False) -> bytes:
        """The page as it is now on a screen of this size, as a PNG; or the `whole` of it, however long."""
        await self.screen(size, dark=dark)
        found = await self.tell("Page.captureScreenshot", format="png", captureBeyondViewport=whole)
        return base64.b64decode(found["data"])

    async def screen(self, size: tuple[int, int], *, dark: bool = False) -> None:
        """Show the page on a screen of this size from now on."""
        width, height = size
        scheme = {"name": "prefers-color-scheme", "value": "dark" if dark else "light"}
        await self.tell("Emulation.setEmulatedMedia", features=[scheme])
        await self.tell(
            "Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1, mobile=width < 500
        )

    async def tell(self, method: str, **parameters: Any) -> Any:
        """One command of the protocol, and its result."""
        number = next(self._numbers)
        answer = self._answers[number] = asyncio.get_running_loop().create_future()
        await self._socket.send_json({"id": number, "method": method, "params": parameters})
        async with asyncio.timeout(PATIENCE_SECONDS):
            return await answer

    async def listen(self) -> None:
        """Take what the browser says, until it ends."""
        async for message in self._socket:
            said = json.loads(message.data)
            if "method" in said:
                self._note(said["method"], said.get("params", {}))
            elif "error" in said:
                self._answers.pop(said["id"]).set_exception(AssertionError(said))
            else:
                self._answers.pop(said["id"]).set_result(said["result"])

    def _note(self, event: str, parameters: dict[str, Any]) -> None:
        match event:
            case "Network.requestWillBeSent":
                self.asked.append(parameters["request"]["url"])
            case "Runtime.exceptionThrown":
                self.complaints.append(str(parameters["exceptionDetails"]))
            case "Log.entryAdded" if parameters["entry"]["source"] == "security":
                self.complaints.append(parameters["entry"]["text"])
            case "Log.entryAdded" if (entry := parameters["entry"])["source"] == "network":
                self._network_errors.append(f"{entry.get('url')}: {entry['text']}")


@asynccontextmanager
async def chromium(directory: Path) -> AsyncIterator[Page]:
    """A browser without a past, which keeps its files in `directory`, and its first tab."""
    program = next(filter(None, map(shutil.which, NAMES)), None)
    assert program is not None, "there is no Chromium: make test-web-pages installs one"
    command = [program, *OPTIONS, f"--user-data-dir={directory}", "about:blank"]
    process = await asyncio.create_subprocess_exec(
        *command,
        stderr=asyncio.subprocess.DEVNULL,
        start_new_session=True,  # Debian's program is a shell that starts the browser: they end together
    )
    try:
        async with tab(directory, new=False) as page:
            yield page
    finally:
        os.killpg(process.pid, signal.SIGKILL)
        await process.wait()


@asynccontextmanager
async def tab(directory: Path, *, new: bool = True) -> AsyncIterator[Page]:
    """A further tab, or the first one, of the browser that keeps its files in `directory`."""
    port = (await eventually(lambda: _port(directory), bool)).split()[0]
    async with aiohttp.ClientSession(f"http://127.0.0.1:{port}") as session:
        async with session.put("/json/new") if new else session.get("/json/list") as answer:
            target = await answer.json() if new else (await answer.json())[0]
        async with session.ws_connect(target["webSocketDebuggerUrl"], max_msg_size=LONGEST_MESSAGE) as socket:
            page = Page(socket)
            listening = asyncio.create_task(page.listen())
            for domain in ("Page", "Network", "Runtime", "Log"):
                await page.tell(f"{domain}.enable")
            yield page
            listening.cancel()


async def _port(directory: Path) -> str:
    file = directory / "DevToolsActivePort"
    return file.read_text() if file.exists() else ""
