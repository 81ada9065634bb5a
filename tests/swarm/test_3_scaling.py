"""`autoscale` puts an instance on the third machine and takes it away again, while orders flow."""

import asyncio
from pathlib import Path

import pytest

from containers.live.conftest import say
from outside.autoscale import autoscale
from outside.waiting import eventually
from quicksand.swarm import Stack
from swarm.conftest import EveryEdge
from swarm.watched import HEALED_SECONDS, LOOK_SECONDS, under_load

pytestmark = pytest.mark.long


async def test_an_instance_comes_and_goes_unnoticed(
    swarm: Stack, shop: EveryEdge, told: Path, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    log = tmp_path / "autoscale.log"

    async def step(words: str, *options: str) -> int:
        """Returns how many instances there are afterwards."""
        async with autoscale(swarm, log, "payment", *options):
            await eventually(
                lambda: asyncio.to_thread(log.read_text),
                lambda said: words in said,
                seconds=HEALED_SECONDS,
                poll_seconds=LOOK_SECONDS,
            )
        say(request, log.read_text())
        return len(await asyncio.to_thread(swarm.instances, "payment"))

    # The lab's three machines share two cores, so a third instance would end no backlog: a bound asks for it.
    async with under_load(swarm, shop, told, request) as watched, watched.fault("autoscale", unnoticed=True):
        assert await step("payment went from 2 to 3", "--min", "3") == 3
        assert await step("payment went from 3 to 2: fewer would have done", "--calm", "10") == 2
