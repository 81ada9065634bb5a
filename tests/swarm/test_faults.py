"""Machines are lost, cut off and drained in turn, and a service is updated, while orders flow. Then `verify`."""

import asyncio
from contextlib import suppress
from pathlib import Path

import pytest

from outside.waiting import eventually
from quicksand.runtimes import docker
from quicksand.runtimes.swarm import Stack, lab, nodes
from quicksand.stack import StackError
from swarm.conftest import EveryEdge
from swarm.watched import HEALED_SECONDS, LOOK_SECONDS, Watched, under_load

LEADS = "SELECT NOT pg_is_in_recovery()"


def leading(stack: Stack) -> list[str]:
    """The Postgres nodes that would accept writes, cut off or not."""
    nodes = []
    for node in stack.postgres:
        with suppress(StackError):
            if stack.control(node, "-Atc", LEADS).strip() == "t":
                nodes.append(node)
    return nodes


async def test_nothing_is_lost_with_the_machine_that_leads(
    swarm: Stack, shop: EveryEdge, told: Path, request: pytest.FixtureRequest
) -> None:
    async with under_load(swarm, shop, told, request) as watched:
        await lost(watched, machine_of(swarm, swarm.primary))


@pytest.mark.long
async def test_nothing_is_lost_with_each_machine_in_turn(
    swarm: Stack, shop: EveryEdge, told: Path, request: pytest.FixtureRequest
) -> None:
    async with under_load(swarm, shop, told, request) as watched:
        for machine in lab.MACHINES:
            await lost(watched, machine.name)


@pytest.mark.long
async def test_nothing_is_lost_in_a_partition_a_drain_or_an_update(
    swarm: Stack, shop: EveryEdge, told: Path, request: pytest.FixtureRequest
) -> None:
    async with under_load(swarm, shop, told, request) as watched:
        await cut_off(watched)
        await drained(watched)
        await updated(watched)


async def lost(watched: Watched, machine: str) -> None:
    """Its power fails while orders flow, and comes back."""
    stack = watched.stack
    led = "with the leading Postgres" if machine_of(stack, stack.primary) == machine else ""
    async with watched.fault(f"{machine} is lost {led}"):
        await asyncio.to_thread(stack.lose, machine)
        await watched.ordered()
        assert state(machine) == "off"
        await asyncio.to_thread(stack.start, machine)


async def cut_off(watched: Watched) -> None:
    """The machine whose Postgres leads goes on alone: it must not lead any more when another one does."""
    stack, led = watched.stack, watched.stack.primary
    machine = machine_of(stack, led)
    async with watched.fault(f"{machine} is cut off, with the leading Postgres"):
        await asyncio.to_thread(stack.freeze, machine)
        found = [led]
        while led in found or not found:
            found = await asyncio.to_thread(leading, stack)
            assert len(found) <= 1, f"split brain: {found}"
        await watched.ordered()
        assert state(machine) == "lost"
        await asyncio.to_thread(stack.resume, machine)


async def drained(watched: Watched) -> None:
    """A machine is emptied on purpose, the one whose Postgres leads.

    Not the third: the provider is there and nowhere else, and without payments no orders are accepted after a while.
    """
    stack = watched.stack
    if machine_of(stack, stack.primary) == machine_of(stack, "provider"):
        await asyncio.to_thread(stack.failover)
    machine = machine_of(stack, stack.primary)

    async def left() -> list[str]:
        tasks = await asyncio.to_thread(lambda: stack.containers)
        return [name for name, task in tasks.items() if task.machine.name == machine and task.runs]

    async with watched.fault(f"{machine} is drained, with the leading Postgres"):
        await asyncio.to_thread(stack.stop, machine)
        await eventually(left, lambda names: not names, seconds=HEALED_SECONDS, poll_seconds=LOOK_SECONDS)
        assert state(machine) == "drained"
        await asyncio.to_thread(stack.start, machine)


async def updated(watched: Watched) -> None:
    """A service gets a new version while orders flow, which nobody notices; and one that does not start."""
    stack = watched.stack
    image = stack.containers["order"].image
    async with watched.fault("order is updated", unnoticed=True):
        await asyncio.to_thread(stack.update, "order", derived(image, "LABEL version=next"))
    async with watched.fault("order gets an image that does not start", unnoticed=True):
        with pytest.raises(StackError, match="Swarm rolled back"):
            await asyncio.to_thread(stack.update, "order", derived(image, 'CMD ["false"]'))


def derived(image: str, line: str) -> str:
    """The same image with one line more."""
    name = f"{image}-{len(line)}"
    docker.run("build", "--quiet", "--tag", name, "-", stdin=f"FROM {image}\n{line}\n")
    return name


def state(machine: str) -> str:
    """What the others think of it."""
    found = nodes.find(machine)
    assert found
    return nodes.state(found)


def machine_of(stack: Stack, component: str) -> str:
    """Where it runs."""
    return stack.containers[component].machine.name
