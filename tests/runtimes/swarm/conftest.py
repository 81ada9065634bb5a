"""A stack of the tests' own on the lab's three machines.

KEEP_STACK=1 leaves it running, so that the next run starts at once.
"""

import os
import subprocess
from collections.abc import AsyncIterator, Iterator
from itertools import cycle
from pathlib import Path
from typing import Any

import aiohttp
import pytest

from docker_compose.live.conftest import have_images, say
from outside.http import Answer
from outside.recording import RecordingShop
from outside.rotated import use_copy_of_secrets
from outside.shop import EDGE_SECONDS
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.swarm import SwarmStack, lab
from quicksand.runtimes.swarm.machine import CGROUPS, HOME
from quicksand.stack import StackError
from quicksand.topology.management import Management

NAME = os.environ.get("TEST_STACK", "quicksand-swarm")
CONNECT_SECONDS = 1.0  # a machine that is lost does not even refuse


class EveryEdge(RecordingShop):
    """A client who knows the edges of all machines, and asks another one each time."""

    def __init__(self, session: aiohttp.ClientSession, edges: list[str], tokens: Tokens) -> None:
        super().__init__(session, edges[0], tokens)
        self._edges = cycle(edges)

    async def ask(self, method: str, path: str, **options: Any) -> Answer:
        """Any request."""
        self._url = next(self._edges)
        return await super().ask(method, path, **options)


def quorum_queues(stack: SwarmStack) -> list[dict[str, Any]]:
    """What the broker's management says of each."""
    queues = Management(stack.url("rabbitmq"), "monitor", stack.secret("monitor")).get("queues")
    return [queue for queue in queues if queue["type"] == "quorum"]


@pytest.fixture(scope="session")
def swarm(request: pytest.FixtureRequest) -> Iterator[SwarmStack]:
    """Three machines and everything on them, up."""
    try:
        lab.check_requirements()
    except StackError as error:
        pytest.fail(str(error), pytrace=False)
    have_images()
    stack = SwarmStack(NAME, report=lambda line: say(request, line))
    if "KEEP_STACK" not in os.environ:
        stack.down(volumes=True)  # what a run that was broken off has left
    use_copy_of_secrets(request, NAME, anew=not stack.exists)
    stack.up()
    yield stack
    if "KEEP_STACK" not in os.environ:
        stack.down(volumes=True)
        assert left() == []


def left() -> list[str]:
    """What a lab that is off should not have left: processes, namespaces, links, mounts, control groups."""
    commands = [file.read_bytes().decode() for file in Path("/proc").glob("[0-9]*/cmdline") if file.exists()]
    processes = [command for command in commands if f"{HOME}/node-" in command]
    network = [*listed("netns", "list"), *listed("-brief", "link")]
    links = [line for line in network if "quicksand-" in line or lab.HOST_LINK in line]
    mounts = [line for line in Path("/proc/mounts").read_text().splitlines() if str(HOME) in line]
    return [*processes, *links, *mounts, *map(str, CGROUPS.glob("**/quicksand-node-*"))]


def listed(*words: str) -> list[str]:
    """What `ip <words>` says."""
    return subprocess.run(["ip", *words], capture_output=True, text=True, check=True).stdout.splitlines()


@pytest.fixture(scope="session")
def told(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The clients' record of everything that was asked."""
    file = tmp_path_factory.mktemp("clients") / "told.jsonl"
    file.touch()
    return file


@pytest.fixture(scope="session")
async def shop(swarm: SwarmStack, told: Path) -> AsyncIterator[EveryEdge]:
    """The shop, at whichever edge answers."""
    timeout = aiohttp.ClientTimeout(EDGE_SECONDS, sock_connect=CONNECT_SECONDS)
    async with aiohttp.ClientSession(connector=aiohttp.TCPConnector(limit=500), timeout=timeout) as session:
        shop = EveryEdge(session, [f"http://{edge}" for edge in swarm.edges], Tokens.load(swarm.name))
        shop.told = told
        yield shop
