"""Fixtures of the tests of `verify` and `demo`: a plugin, because a stack's orders are made once for all of them."""

from collections.abc import AsyncIterator
from pathlib import Path

import aiohttp
import pytest

from quicksand.clients import broker, database
from quicksand.clients.addresses import Addresses
from quicksand.clients.history import Recorder
from quicksand.clients.http import ask, session
from quicksand.clients.tokens import Tokens
from quicksand.demo.chain import Chains
from quicksand.runtimes.native import NativeStack
from quicksand.verify import quiescence
from shop.demo import stories
from shop.demo.shop import Shop
from shop.demo.stories import Stage
from shop.simulators import provider_faults
from tools.verify.world import UNMAILABLE, World


@pytest.fixture(scope="session")
def addresses(stack: NativeStack) -> Addresses:
    """Where the tests' stack is."""
    return Addresses.load(stack.name)


@pytest.fixture(scope="session")
async def stage(stack: NativeStack, addresses: Addresses, record: Path) -> AsyncIterator[Stage]:
    """What the demonstration's stories are played with."""
    with Recorder(record) as recorder:
        async with database.connect(addresses) as databases, aiohttp.ClientSession() as http:
            shop = Shop(http, addresses.edge, recorder, Tokens.load(stack.name))
            for product in stories.PRODUCTS:
                await shop.stock_up(product)
            chains = Chains(databases.primary, broker.subscriptions())
            yield Stage(shop, addresses.simulators["provider"], chains, stack, None)


@pytest.fixture(scope="session")
def record(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Where the clients' answers are written down."""
    return tmp_path_factory.mktemp("verify") / "told.jsonl"


@pytest.fixture(scope="session")
async def world(stack: NativeStack, addresses: Addresses, stage: Stage, record: Path) -> World:
    """One order of every kind, each at its end."""
    played = [
        await story(stage)
        for story in (stories.paid, stories.declined, stories.cancelled_before_capture, stories.cancelled_after_capture)
    ]
    with Recorder(record) as recorder:
        async with aiohttp.ClientSession() as http:
            shop = Shop(http, addresses.edge, recorder, Tokens.load(stack.name), UNMAILABLE)
            played.append(await shop.place({"qs-test-concert-floor": 1}, "tok_ok"))
    for order in played:
        await stage.chains.complete(order)
    # The voided order's charge may still be delayed at the provider. A later request with the same delay ends after it.
    async with (
        provider_faults(addresses.simulators["provider"], latency_ms=stories.SLOW_MS),
        session() as http,
    ):
        await ask(http, "GET", f"{addresses.simulators['provider']}/v1/charges/{played[2]}")
    return World(stack, addresses, record, *played)


@pytest.fixture
def quickly(monkeypatch: pytest.MonkeyPatch) -> None:
    """Two samples are taken sooner after each other: the world is at rest anyway."""
    monkeypatch.setattr(quiescence, "INTERVAL_SECONDS", 0.05)
    monkeypatch.setattr(quiescence, "STATISTICS_AGE_SECONDS", 0.2)
