"""What every whole-stack test has at hand: the shop at the edge, the outside world's own books, and the databases."""

from collections.abc import AsyncIterator
from pathlib import Path

import aiohttp
import pytest

from outside.books import Books, open_books
from outside.bus import Bus
from outside.mailbox import Mailbox
from outside.meters import Meters
from outside.provider import Provider
from outside.release import Release
from outside.shop import EDGE_SECONDS, Shop, fresh
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import NativeStack
from repo_tools.compatibility.release import RELEASES

CONNECTIONS = 500  # more than any test has requests at once


@pytest.fixture(scope="session")
async def session() -> AsyncIterator[aiohttp.ClientSession]:
    """One HTTP client for all."""
    connector = aiohttp.TCPConnector(limit=CONNECTIONS)
    async with aiohttp.ClientSession(connector=connector, timeout=aiohttp.ClientTimeout(EDGE_SECONDS)) as session:
        yield session


@pytest.fixture(scope="session")
def shop(stack: NativeStack, session: aiohttp.ClientSession, tokens: Tokens) -> Shop:
    """The shop's API, at the edge."""
    return Shop(session, stack.url("edge"), tokens)


@pytest.fixture(scope="session")
def provider(stack: NativeStack, session: aiohttp.ClientSession) -> Provider:
    """The payment provider."""
    return Provider(session, stack.url("provider"))


@pytest.fixture(scope="session")
def mailbox(stack: NativeStack, session: aiohttp.ClientSession) -> Mailbox:
    """The mail server."""
    return Mailbox(session, stack.url("mailsink"))


@pytest.fixture(scope="session")
async def books(stack: NativeStack) -> AsyncIterator[Books]:
    """The three databases."""
    async with open_books(stack) as books:
        yield books


@pytest.fixture(scope="session")
def meters(stack: NativeStack, session: aiohttp.ClientSession) -> Meters:
    """What the services say about themselves."""
    return Meters(stack, session)


@pytest.fixture(scope="session")
def bus(stack: NativeStack) -> Bus:
    """The broker."""
    return Bus(stack)


@pytest.fixture(params=RELEASES[4:], ids=lambda each: each.name)
def release(request: pytest.FixtureRequest, tmp_path: Path) -> Release:
    """Each release that runs on today's schema: 1.2.0 and later. It needs a clone with its history."""
    (tmp_path / "release").mkdir()
    return Release(tmp_path / "release", request.param.commit)


@pytest.fixture
def customer() -> str:
    """A customer nobody else is."""
    return fresh("customer")


@pytest.fixture
async def sku(shop: Shop) -> str:
    """A product nobody else sells: 1000 pieces at 12.50 EUR."""
    return await shop.stock_up(1000)
