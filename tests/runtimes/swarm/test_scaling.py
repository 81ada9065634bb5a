"""`autoscale` puts an instance on the third machine and takes it away again, while orders flow."""

import asyncio
from functools import partial
from pathlib import Path

import pytest

from docker_compose.live.conftest import say
from outside.autoscale import autoscale
from outside.waiting import eventually
from quicksand.runtimes.swarm import SwarmStack
from swarm.conftest import EveryEdge
from swarm.watched import HEALED_SECONDS, LOOK_SECONDS, under_load

pytestmark = pytest.mark.long


async def test_an_instance_comes_and_goes_unnoticed(
    swarm: SwarmStack, shop: EveryEdge, told: Path, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    log = tmp_path / "autoscale.log"

    async def step(before: int, after: int, *options: str) -> None:
        patiently = partial(eventually, seconds=HEALED_SECONDS, poll_seconds=LOOK_SECONDS)
        async with autoscale(swarm, log, "payment", *options):
            await patiently(lambda: asyncio.to_thread(log.read_text), lambda said: f"from {before} to {after}" in said)
        say(request, log.read_text())
        # One that is removed finishes its work first.
        await patiently(lambda: asyncio.to_thread(swarm.instances, "payment"), lambda names: len(names) == after)

    # The lab's three machines share two cores, so a third instance would end no backlog: a bound asks for it.
    async with under_load(swarm, shop, told, request) as watched, watched.fault("autoscale", unnoticed=True):
        await step(2, 3, "--min", "3")
        await step(3, 2, "--calm", "10")
