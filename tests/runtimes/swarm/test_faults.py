"""Machines are lost, cut off and drained in turn, and a service is updated, while orders flow. Then `verify`."""

import asyncio
from contextlib import suppress
from pathlib import Path

import pytest

from outside.waiting import eventually
from quicksand.runtimes import docker
from quicksand.runtimes.swarm import SwarmStack, nodes
from quicksand.stack import StackError
from swarm.conftest import EveryEdge
from swarm.watched import HEALED_SECONDS, LOOK_SECONDS, Watched, under_load

LEADS = "SELECT NOT pg_is_in_recovery()"


def leading(stack: SwarmStack) -> list[str]:
    """The Postgres nodes that would accept writes, cut off or not."""
    nodes = []
    for node in stack.postgres:
        with suppress(StackError):
            if stack.control(node, "-Atc", LEADS).strip() == "t":
                nodes.append(node)
    return nodes


def machine_with(stack: SwarmStack, role: str) -> str:
    """The machine of the primary, or of a standby: of the synchronous one, if possible.

    Never the provider's, because without payments no orders are accepted after a while.
    """
    spared = machine_of(stack, "provider")
    if role == "primary" and machine_of(stack, stack.primary) == spared:
        stack.failover()
    primary, synchronous = stack.nodes
    candidates = [primary] if role == "primary" else [synchronous, *({*stack.postgres} - {primary})]
    return next(machine for node in candidates if (machine := machine_of(stack, node)) != spared)


@pytest.mark.parametrize("fault", ["killed", "partitioned", "drained"])
@pytest.mark.parametrize("role", ["primary", "standby"])
async def test_a_node_fault_loses_no_order(
    swarm: SwarmStack, shop: EveryEdge, told: Path, request: pytest.FixtureRequest, role: str, fault: str
) -> None:
    inject = {"killed": lost, "partitioned": cut_off, "drained": drained}[fault]
    async with under_load(swarm, shop, told, request) as watched:
        await inject(watched, await asyncio.to_thread(machine_with, swarm, role))


@pytest.mark.long
async def test_nothing_is_lost_with_the_providers_machine(
    swarm: SwarmStack, shop: EveryEdge, told: Path, request: pytest.FixtureRequest
) -> None:
    async with under_load(swarm, shop, told, request) as watched:
        await lost(watched, await asyncio.to_thread(machine_of, swarm, "provider"))


@pytest.mark.long
async def test_nothing_is_lost_in_an_update(
    swarm: SwarmStack, shop: EveryEdge, told: Path, request: pytest.FixtureRequest
) -> None:
    async with under_load(swarm, shop, told, request) as watched:
        await updated(watched)


async def lost(watched: Watched, machine: str) -> None:
    """Its power fails while orders flow, and comes back."""
    stack = watched.stack
    async with watched.fault(f"{machine} is lost, with {role_on(stack, machine)}"):
        await asyncio.to_thread(stack.lose, machine)
        await watched.ordered()
        assert state(machine) == "off"
        await asyncio.to_thread(stack.start, machine)


async def cut_off(watched: Watched, machine: str) -> None:
    """It keeps running alone. Its Postgres must not be a primary when another one is."""
    stack = watched.stack
    (isolated,) = (node for node in stack.postgres if machine_of(stack, node) == machine)
    async with watched.fault(f"{machine} is cut off, with {role_on(stack, machine)}"):
        await asyncio.to_thread(stack.freeze, machine)
        found = [isolated]
        while isolated in found or not found:
            found = await asyncio.to_thread(leading, stack)
            assert len(found) <= 1, f"split brain: {found}"
        await eventually(
            lambda: asyncio.to_thread(state, machine), "lost".__eq__, seconds=HEALED_SECONDS, poll_seconds=LOOK_SECONDS
        )
        await watched.ordered()
        await asyncio.to_thread(stack.resume, machine)


async def drained(watched: Watched, machine: str) -> None:
    """Swarm moves its tasks to the other machines."""
    stack = watched.stack

    async def left() -> list[str]:
        tasks = await asyncio.to_thread(lambda: stack.containers)
        return [name for name, task in tasks.items() if task.machine.name == machine and task.runs]

    async with watched.fault(f"{machine} is drained, with {role_on(stack, machine)}"):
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


def role_on(stack: SwarmStack, machine: str) -> str:
    return "the primary" if machine_of(stack, stack.primary) == machine else "a standby"


def machine_of(stack: SwarmStack, component: str) -> str:
    """Where it runs."""
    return stack.containers[component].machine.name
