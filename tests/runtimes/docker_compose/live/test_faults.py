"""Containers are killed, frozen or restarted in turn while orders flow at a third of what the stack carries."""

import asyncio
from collections.abc import Iterator
from itertools import cycle, product
from pathlib import Path

import aiohttp
import pytest

from docker_compose.live.conftest import memory, say
from faults import capacity
from faults.length import FULL
from faults.load import Load
from faults.verdict import verify
from outside.books import Books
from outside.recording import RecordingShop
from quicksand.clients.history import record_fault
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.compose import ComposeStack

pytestmark = pytest.mark.long

FROZEN_SECONDS = 6.0
PAUSE_SECONDS = 2.0
REST_SECONDS = 180.0
MANY = 1_000_000
SKUS = tuple(f"ticket-{number}" for number in range(8))
PROMISED = 20  # the least that makes a verdict worth something
CORE = ("order", "payment", "notification", "postgres-1", "postgres-2", "rabbitmq", "redis", "edge")
WAYS = ("kill", "freeze", "restart")


def attacks(project: ComposeStack) -> Iterator[tuple[str, str]]:
    """Component and way: what orders pass in one way each or, at full length, every container in every way."""
    return product(project.containers, WAYS) if FULL else zip(CORE, cycle(WAYS), strict=False)


async def attack(project: ComposeStack, component: str, way: str) -> None:
    """Break it, and wait until everything is ready again."""
    await asyncio.to_thread(getattr(project, way), component)
    if way == "freeze":
        await asyncio.sleep(FROZEN_SECONDS)
        await asyncio.to_thread(project.resume, component)
    for name in project.containers:
        await asyncio.to_thread(project.wait_ready, name)
    await asyncio.sleep(PAUSE_SECONDS)  # orders flow through the whole stack again


async def test_whatever_is_broken_nothing_is_lost(
    project: ComposeStack, session: aiohttp.ClientSession, books: Books, told: Path, request: pytest.FixtureRequest
) -> None:
    shop = RecordingShop(session, project.url("edge"), Tokens.load(project.name))
    pace = await capacity.per_second(shop, books)
    shop.told = told
    record_fault(told, "containers killed, frozen and restarted")
    for sku in SKUS:
        await shop.stock_up(MANY, sku=sku)
    load = Load(shop, told, SKUS, "containers")
    say(request, f"{pace:.0f} orders a second, a third of what the stack carries now")

    async with asyncio.TaskGroup() as group:
        group.create_task(load.run(MANY, pace))
        for component, way in attacks(project):
            await attack(project, component, way)
            say(request, f"  {way:<8}{component:<22}{len(load.accepted)} orders so far")
        used = await asyncio.to_thread(memory, project)
        load.stop()

    say(request, "\n".join(f"{name:<22}{size}" for name, size in used.items()))
    assert len(load.accepted) > PROMISED, load.answers
    verdict = await verify(project.name, told, wait_seconds=REST_SECONDS)
    assert verdict.ok, f"verify is red\n{verdict}"


@pytest.mark.server_version
async def test_a_planned_switchover_while_orders_flow_loses_nothing(
    project: ComposeStack, session: aiohttp.ClientSession, told: Path
) -> None:
    shop = RecordingShop(session, project.url("edge"), Tokens.load(project.name))
    record_fault(told, "switchover")
    load = Load(shop, told, [await shop.stock_up(MANY)], "switchover")
    led = project.primary

    async with asyncio.TaskGroup() as group:
        group.create_task(load.run(MANY, capacity.LEAST_PER_SECOND))
        await asyncio.to_thread(project.failover)
        load.stop()

    assert project.primary != led
    assert load.accepted
    verdict = await verify(project.name, told, wait_seconds=REST_SECONDS)
    assert verdict.ok, f"verify is red\n{verdict}"
