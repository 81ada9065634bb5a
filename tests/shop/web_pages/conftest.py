"""A browser, a place for its pictures, and a stack for the control room to break."""

import os
from collections.abc import AsyncIterator, Callable, Iterator
from pathlib import Path
from urllib.parse import urlsplit

import aiohttp
import pytest

from outside.shop import Shop
from quicksand.dev.stacks import lock_stack
from quicksand.runtimes.native import NativeStack, free_base
from web_pages.chromium import Page, chromium
from web_pages.room import Room
from web_pages.storefront import Customer, new_customer

Keep = Callable[[str, bytes], None]
PHONE, DESK = (390, 844), (1000, 760)


@pytest.fixture
async def page(tmp_path: Path) -> AsyncIterator[Page]:
    """A tab that asks this machine only, and whose pages have no errors."""
    async with chromium(tmp_path) as page:
        yield page
        assert {urlsplit(url).hostname for url in page.asked} <= {"127.0.0.1", "localhost", None}
        assert page.complaints == []


@pytest.fixture
async def buyer(page: Page, session: aiohttp.ClientSession, shop: Shop, stack: NativeStack) -> AsyncIterator[Customer]:
    """A new customer at the storefront."""
    await shop.opened()
    async with new_customer(page, session, shop, stack.url("edge")) as buyer:
        yield buyer


@pytest.fixture(scope="session")
def room_stack() -> Iterator[NativeStack]:
    """With two instances of each service, or ROOM_REPLICAS. ROOM_STACK names it, and KEEP_STACK=1 leaves it running."""
    stack, keep = NativeStack(os.environ.get("ROOM_STACK", "room")), "KEEP_STACK" in os.environ
    with lock_stack(stack, "ROOM_STACK"):
        if not keep:
            stack.down(volumes=True)  # what a run that was broken off has left
        if not stack.running:
            stack = NativeStack(stack.name, base_port=free_base())
        stack.up(replicas=int(os.environ.get("ROOM_REPLICAS", "2")))
        yield stack
        if not keep:
            stack.down(volumes=True)


@pytest.fixture
async def room(room_stack: NativeStack, page: Page) -> AsyncIterator[Room]:
    """Its control room, open, with everything working."""
    async with Room.opened(page, room_stack.url("edge")) as room:
        yield room


@pytest.fixture
def keep() -> Keep:
    """Keeps a picture under this name in the directory PICTURES, to look at it; or nowhere."""
    directory = os.environ.get("PICTURES")

    def write(name: str, picture: bytes) -> None:
        if directory:
            Path(directory, f"{name}.png").write_bytes(picture)

    return write
