"""A headless Firefox, told what to do over WebDriver BiDi."""

import asyncio
import base64
import json
import os
import shutil
import signal
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any, Self

import aiohttp

from outside.waiting import eventually
from web_pages.chromium import LONGEST_MESSAGE, Page

# Under remote control Firefox switches off most of its background connections. These are the others.
PREFERENCES = {
    "network.dns.disabled": True,
    "network.proxy.type": 0,
    "network.captive-portal-service.enabled": False,
    "network.connectivity-service.enabled": False,
    "app.normandy.enabled": False,
    "browser.newtabpage.enabled": False,
    "browser.region.network.url": "",
    "datareporting.healthreport.uploadEnabled": False,
    "datareporting.policy.dataSubmissionEnabled": False,
    "datareporting.usage.uploadEnabled": False,
    "media.gmp-manager.updateEnabled": False,
    "services.settings.server": "data:,#remote-settings-dummy/v1",
    "toolkit.telemetry.unified": False,
}
VARIABLES = {"MOZ_CRASHREPORTER_DISABLE": "1", "MOZ_REMOTE_SETTINGS_DEVTOOLS": "1"}  # the second allows that server
START_SECONDS = 180.0
KEYS = {"Enter": "\ue006", "Escape": "\ue00c"}


class FirefoxPage(Page):
    """Firefox cannot change its colour scheme while it runs: the option `dark` of `firefox` decides."""

    _context: str

    async def attach(self) -> Self:
        await self.tell("session.new", capabilities={})
        await self.tell("session.subscribe", events=["log.entryAdded", "network.beforeRequestSent"])
        # In the first tab the address bar has the focus, and keys would activate nothing in the page.
        self._context = (await self.tell("browsingContext.create", type="tab"))["context"]
        return self

    async def open(self, url: str) -> None:
        await self.tell("browsingContext.navigate", context=self._context, url=url, wait="interactive")

    async def reload(self) -> None:
        await self.tell("browsingContext.reload", context=self._context, wait="interactive")

    async def preload(self, script: str) -> None:
        await self.tell("script.addPreloadScript", functionDeclaration=f"() => {{{script}}}")

    async def run(self, script: str) -> Any:
        found = await self.tell(
            "script.evaluate", expression=script, target={"context": self._context}, awaitPromise=True
        )
        assert "exceptionDetails" not in found, found["exceptionDetails"]
        return _plain(found["result"])

    async def click_at(self, x: float, y: float, times: int) -> None:
        click = [{"type": what, "button": 0} for what in ("pointerDown", "pointerUp")]
        await self._perform("pointer", [{"type": "pointerMove", "x": round(x), "y": round(y)}, *click * times])

    async def press(self, key: str) -> None:
        await self._perform("key", [{"type": what, "value": KEYS[key]} for what in ("keyDown", "keyUp")])

    async def picture(self, size: tuple[int, int], *, dark: bool = False, whole: bool = False) -> bytes:
        await self.screen(size, dark=dark)
        origin = "document" if whole else "viewport"
        found = await self.tell("browsingContext.captureScreenshot", context=self._context, origin=origin)
        return base64.b64decode(found["data"])

    async def screen(self, size: tuple[int, int], *, dark: bool = False) -> None:
        viewport = {"width": size[0], "height": size[1]}
        await self.tell("browsingContext.setViewport", context=self._context, viewport=viewport)

    async def _perform(self, device: str, actions: list[dict[str, Any]]) -> None:
        source = {"type": device, "id": device, "actions": actions}
        await self.tell("input.performActions", context=self._context, actions=[source])

    def _note(self, event: str, parameters: dict[str, Any]) -> None:
        if event == "network.beforeRequestSent":
            self.asked.append(parameters["request"]["url"])
        elif parameters["level"] == "error":
            self.complaints.append(parameters["text"])


def _plain(remote: dict[str, Any]) -> Any:
    """The value of a BiDi `RemoteValue`, as JSON would have it."""
    match remote["type"]:
        case "array":
            return [_plain(item) for item in remote["value"]]
        case "object":
            return {key: _plain(value) for key, value in remote.get("value", ())}
    return remote.get("value")


@asynccontextmanager
async def firefox(directory: Path, *, dark: bool = False) -> AsyncIterator[Page]:
    """A browser without a past, which keeps its files in `directory`, and a tab. It resolves no host name."""
    program = shutil.which("firefox-esr") or shutil.which("firefox")
    assert program is not None, "there is no Firefox: make test-web-pages installs one"
    preferences = PREFERENCES | {"ui.systemUsesDarkTheme": int(dark), "ui.useOverlayScrollbars": 1}
    lines = (f"user_pref({json.dumps(name)}, {json.dumps(value)});\n" for name, value in preferences.items())
    (directory / "user.js").write_text("".join(lines))
    process = await asyncio.create_subprocess_exec(
        *(program, "--headless", "--no-remote", "--profile", directory, "--remote-debugging-port=0", "about:blank"),
        env=os.environ | VARIABLES | {"HOME": str(directory)},
        stdout=asyncio.subprocess.DEVNULL,
        stderr=asyncio.subprocess.DEVNULL,
        start_new_session=True,
    )
    try:
        server = json.loads(await eventually(lambda: _server(directory), bool, seconds=START_SECONDS))
        url = f"ws://127.0.0.1:{server['ws_port']}/session"
        async with aiohttp.ClientSession() as session, session.ws_connect(url, max_msg_size=LONGEST_MESSAGE) as socket:
            page = FirefoxPage(socket)
            listening = asyncio.create_task(page.listen())
            yield await page.attach()
            listening.cancel()
    finally:
        os.killpg(process.pid, signal.SIGKILL)
        await process.wait()


async def _server(directory: Path) -> str:
    file = directory / "WebDriverBiDiServer.json"
    return file.read_text() if file.exists() else ""
