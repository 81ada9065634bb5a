"""A stack of the fault suite's own, because what it does to one would disturb every other test."""

import os
import random
from collections.abc import AsyncIterator, Iterator
from contextlib import contextmanager
from pathlib import Path

import aiohttp
import pytest

from faults import capacity
from faults.reset import reset
from faults.system import System
from outside.books import open_books
from outside.measured import measured
from outside.shop import Shop
from quicksand.clients.tokens import Tokens
from quicksand.dev.stacks import lock_stack
from quicksand.runtimes.native import NativeStack, free_base

# Every time is shortened: call < lease < charge give-up < order expiry. A broker hands the queues of a frozen consumer
# on after two to three heartbeats.
COMMON = {"QS_BROKER_HEARTBEAT_SECONDS": "4"}
EFFECTS = {"QS_EFFECT_TIMEOUT_SECONDS": "0.5", "QS_EFFECT_LEASE_SECONDS": "2"}
SETTINGS = {
    "order": {**COMMON, "QS_ORDER_TTL_SECONDS": "10"},
    "payment": {**COMMON, **EFFECTS, "QS_CHARGE_GIVE_UP_SECONDS": "4"},
    "notification": {**COMMON, **EFFECTS},
}
CONNECTIONS = 500


@pytest.fixture(scope="session")
def faults_seed(request: pytest.FixtureRequest) -> str:
    """From FAULTS_SEED, or a new one; printed, so that a run can be repeated."""
    seed = os.environ.get("FAULTS_SEED") or str(random.SystemRandom().randrange(10**6))
    say(request, f"fault suite: FAULTS_SEED={seed}")
    return seed


@pytest.fixture(scope="package")
def faults_stack() -> Iterator[NativeStack]:
    """FAULTS_STACK gives it another name. Its Postgres nodes are a plain pair."""
    with own_stack(os.environ.get("FAULTS_STACK", "faults"), patroni=False) as stack:
        yield stack


@contextmanager
def own_stack(name: str, *, patroni: bool) -> Iterator[NativeStack]:
    """Two replicas of each service; KEEP_STACK=1 leaves them running."""
    stack = NativeStack(name)
    with lock_stack(stack, "FAULTS_STACK"):
        if not stack.running:
            stack = NativeStack(name, base_port=free_base())
        stack.up(replicas=2, settings=measured(SETTINGS), patroni=patroni)
        yield stack
        if "KEEP_STACK" not in os.environ:
            stack.down(volumes=True)


@pytest.fixture(scope="package")
async def faults_system(faults_stack: NativeStack, request: pytest.FixtureRequest) -> AsyncIterator[System]:
    """The stack with its outside world, and a third of its capacity as the pace."""
    connector = aiohttp.TCPConnector(limit=CONNECTIONS)
    async with aiohttp.ClientSession(connector=connector) as session, open_books(faults_stack) as books:
        pace = await capacity.per_second(Shop(session, faults_stack.url("edge"), Tokens.load(faults_stack.name)), books)
        say(request, f"fault suite: {pace:.0f} orders a second, a third of what this machine carries now")
        yield System(faults_stack, session, books, pace)


@pytest.fixture
async def system(faults_system: System, faults_seed: str, request: pytest.FixtureRequest, tmp_path: Path) -> System:
    """The same, with nothing in it but products on the shelf."""
    faults_system.seed = f"{faults_seed} {request.node.name}"
    faults_system.recorded(tmp_path / "told.jsonl", request.node.name)
    await reset(faults_system)
    return faults_system


def say(request: pytest.FixtureRequest, words: str) -> None:
    """To the terminal, whatever is captured."""
    reporter = request.config.pluginmanager.get_plugin("terminalreporter")
    capture = request.config.pluginmanager.get_plugin("capturemanager")
    assert reporter is not None
    assert capture is not None
    with capture.global_and_fixture_disabled():
        reporter.write_line(f"\n{words}")
