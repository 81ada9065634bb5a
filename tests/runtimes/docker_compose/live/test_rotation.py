"""Every kind of secret is replaced while orders flow.

It comes last: afterwards the passwords that other tests have read are refused, and so is the committed visitor's token.
"""

import asyncio
import shutil
from pathlib import Path

import aiohttp
import pytest

from faults.load import Load
from outside.recording import RecordingShop
from outside.rotated import BUSY, admitted, passwords, reasons, rotate_by_hand
from outside.shop import fresh
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.compose import ComposeStack
from quicksand.runtimes.docker.production import COMMITTED
from quicksand.stack.rotation import rotate

pytestmark = [pytest.mark.long, pytest.mark.phase("new_secrets")]

MANY = 1_000_000
PER_SECOND = 4.0
RESTARTED = ("rabbitmq", "redis", "order")


class InterruptedStack(ComposeStack):
    def tell_servers(self, kinds: object) -> None:
        raise InterruptedError


def test_secrets_that_the_project_does_not_run_with_stay(project: ComposeStack, tmp_path: Path) -> None:
    copy = shutil.copytree(project.secrets, tmp_path / "copy")
    for directory, why in ((copy, f"runs with the secrets in {project.secrets}"), (COMMITTED, "is development's")):
        assert why in rotate_by_hand(project, "all", SECRETS=str(directory)).stderr


@pytest.mark.server_version
async def test_secrets_are_replaced_while_orders_flow(
    project: ComposeStack, session: aiohttp.ClientSession, told: Path
) -> None:
    shop = RecordingShop(session, project.url("edge"), Tokens.load(project.name))
    await shop.opened()
    sku = await shop.stock_up(MANY)
    load, refused = Load(shop, told, [sku], "rotation"), reasons(shop)
    old, old_key = passwords(project), shop.tokens
    started = {name: project.find(name).started for name in (*RESTARTED, *project.postgres)}

    async with load.closed_loop(PER_SECOND), asyncio.TaskGroup() as group:
        group.create_task(load.run(MANY, PER_SECOND))
        with pytest.raises(InterruptedError):
            await asyncio.to_thread(rotate, InterruptedStack(project.name), ["postgres"])
        done = await asyncio.to_thread(rotate_by_hand, project, "all")
        load.stop()

    assert done.returncode == 0, done.stderr
    print(f"{load.answers}, refused: {refused}")
    assert load.accepted
    assert set(load.answers) <= {202, 503}
    assert refused.keys() <= BUSY
    assert {name: project.find(name).started for name in started} == started
    assert await admitted(project, old) == set()
    assert await admitted(project, passwords(project)) == old.keys()

    # Without a restart, the nodes hand over and follow with the new passwords, and the services connect with them.
    await asyncio.to_thread(project.failover)
    servers = ("rabbitmq", "redis", project.nodes[1])
    await asyncio.gather(*(asyncio.to_thread(project.restart, name) for name in servers))
    await asyncio.to_thread(project.restart, "order")  # it does not start without the broker
    assert await admitted(project, old) == set()

    # The key before is accepted for an hour, or until the next rotation.
    await shop.opened()
    assert (await shop.ask("GET", "/orders", customer="me")).status == 200
    assert (await asyncio.to_thread(rotate_by_hand, project)).returncode == 0
    shop.tokens, customer = Tokens.load(project.name), fresh("customer")
    placed = await shop.insist(customer, {sku: 1})
    assert (await shop.ended(customer, placed.json()["id"]))["status"] == "confirmed"
    assert (await shop.ask("GET", "/orders", headers=old_key.header("me"))).status == 401
    for name in project.containers:
        await asyncio.to_thread(project.wait_ready, name)
