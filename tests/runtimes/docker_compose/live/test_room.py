"""The control room breaks containers over the network, without their engine, and nothing is lost."""

import asyncio
from pathlib import Path

import pytest

from quicksand.runtimes.compose import ComposeStack
from web_pages.chromium import chromium
from web_pages.room import STALL, Room


async def test_an_order_is_placed_and_payment_is_broken_from_the_page(project: ComposeStack, tmp_path: Path) -> None:
    async with chromium(tmp_path) as page, Room.opened(page, project.url("edge")) as room:
        await room.order()
        await page.click("[data-part=broker]")
        assert "only the container engine can kill rabbitmq" in await room.text("#part")
        await page.press("Escape")
        assert await page.run("fetch('/room/files/docs/runbooks/TargetDown.md').then((answer) => answer.ok)")

        await room.play("payment-frozen")
        await room.says(r"^Payment (does not respond|is down)\. \d+ orders wait for it")
        await room.repair()
        await room.ends_well(STALL)
        assert page.complaints == []


@pytest.mark.long
async def test_the_broker_and_the_leading_database_are_broken_from_the_page(
    project: ComposeStack, tmp_path: Path
) -> None:
    async with chromium(tmp_path) as page, Room.opened(page, project.url("edge")) as room:
        await room.play("broker-closed")
        await room.says(r"^RabbitMQ is unreachable\. \d\d+ orders wait in Postgres")
        await room.step("Alert: ")
        await room.repair()
        await room.ends_well(STALL)

        led = await asyncio.to_thread(lambda: project.primary)
        await room.play("primary-switched")
        await room.has_said("has taken over")
        await room.repair()
        await room.ends_well(STALL)
        assert await asyncio.to_thread(lambda: project.primary) != led
        assert page.complaints == []

    for name in project.containers:
        await asyncio.to_thread(project.wait_ready, name)
