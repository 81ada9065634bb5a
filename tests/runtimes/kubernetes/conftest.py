"""A release of the tests' own in the lab. KEEP_STACK=1 leaves both running, so that the next run starts at once."""

import os
from collections.abc import AsyncIterator, Iterator
from pathlib import Path

import aiohttp
import pytest

from docker_compose.live.conftest import have_images, say
from faults import capacity
from outside.recording import RecordingShop
from outside.rotated import use_copy_of_secrets
from outside.shop import EDGE_SECONDS, Shop
from quicksand.base.ports import free_base
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.kubernetes import lab, target
from quicksand.runtimes.kubernetes.stack import KubernetesStack
from quicksand.stack import remembered

NAME = os.environ.get("TEST_STACK", "quicksand-kubernetes")


@pytest.fixture(scope="session")
def cluster(request: pytest.FixtureRequest) -> Iterator[None]:
    """The lab, with three ready nodes."""
    have_images()
    was_running = lab.running()
    lab.up(lambda line: say(request, line))
    yield
    if not (was_running or "KEEP_STACK" in os.environ):
        lab.down()


@pytest.fixture(scope="session")
def stack(request: pytest.FixtureRequest, cluster: None) -> Iterator[KubernetesStack]:
    """A release in the lab, ready."""
    keep = "KEEP_STACK" in os.environ
    with pytest.MonkeyPatch.context() as patch:
        for variable, value in {target.CONTEXT: lab.CONTEXT, target.NAMESPACE: NAME}.items():
            patch.setenv(variable, value)
        if not keep:
            KubernetesStack(NAME).down(volumes=True)  # what an interrupted run has left
        is_new = not KubernetesStack(NAME).exists
        use_copy_of_secrets(request, NAME, anew=is_new)
        found = KubernetesStack(NAME, base_port=free_base() if is_new else None, report=lambda line: say(request, line))
        try:
            remembered.started(NAME, found.runtime, None)  # for the commands that the tests start
            found.up()
            yield found
        finally:
            if not keep:
                lab.up()  # a failed test may have left a node down
                found.down(volumes=True)
                remembered.deleted(NAME, named=True)


@pytest.fixture(scope="session")
async def rate(request: pytest.FixtureRequest, stack: KubernetesStack) -> float:
    """The orders/s of the long tests: RATE, or a share of the release's measured throughput."""
    async with aiohttp.ClientSession() as session:
        shop = Shop(session, stack.url("edge"), Tokens.load(stack.name))
        found = float(os.environ.get("RATE") or await capacity.of_cluster(stack, shop))
    say(request, f"offering {found:.1f} orders/s")
    return found


@pytest.fixture(scope="session")
def told(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The client history."""
    file = tmp_path_factory.mktemp("clients") / "told.jsonl"
    file.touch()
    return file


@pytest.fixture
async def shop(stack: KubernetesStack, told: Path) -> AsyncIterator[RecordingShop]:
    connector, timeout = aiohttp.TCPConnector(limit=500), aiohttp.ClientTimeout(EDGE_SECONDS)
    async with aiohttp.ClientSession(connector=connector, timeout=timeout) as session:
        found = RecordingShop(session, stack.url("edge"), Tokens.load(stack.name))
        found.told = told
        yield found
