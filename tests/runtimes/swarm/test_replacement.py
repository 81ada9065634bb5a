"""A machine is lost with its disk while orders flow, and an empty one takes its place."""

import asyncio
from pathlib import Path

import pytest

from outside.waiting import eventually
from quicksand.runtimes.swarm import SwarmStack, images, lab, replacement, services
from quicksand.runtimes.swarm.clusters import MEMBERS
from quicksand.stack import StackError
from swarm.conftest import EveryEdge, quorum_queues
from swarm.watched import HEALED_SECONDS, under_load

pytestmark = pytest.mark.long


async def test_an_empty_machine_takes_the_place_of_a_lost_one(
    swarm: SwarmStack, shop: EveryEdge, told: Path, request: pytest.FixtureRequest
) -> None:
    machine = lab.MACHINES[0]

    def replace() -> None:
        """What docs/how-to/docker-swarm.md says."""
        with pytest.raises(StackError, match=r"node 2 is \S+, which is up"):
            replacement.require_node_down(2, lab.manager().docker)
        replacement.expect(swarm.name, machine.number, lab.manager().docker)
        lab.replace(machine)
        images.copy(services.images(swarm.name).values(), [machine])

    async def members() -> set[int]:
        return {len(queue["members"]) for queue in await asyncio.to_thread(quorum_queues, swarm)}

    async with under_load(swarm, shop, told, request) as watched:
        async with watched.fault(f"{machine.name} is replaced by an empty one"):
            await asyncio.to_thread(machine.kill)
            await watched.ordered()
            await asyncio.to_thread(replace)
        await eventually(members, lambda counts: counts == {len(MEMBERS)}, seconds=HEALED_SECONDS)
