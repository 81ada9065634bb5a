"""Every kind of secret is replaced while orders flow. The faults after it restart everything with the new ones."""

import asyncio
import shutil
from contextlib import suppress
from pathlib import Path

import pytest

from docker_compose.live.conftest import say
from outside.rotated import admitted, passwords, rotate_by_hand
from outside.shop import fresh
from outside.waiting import eventually
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.docker.production import make_secrets
from quicksand.runtimes.swarm import SwarmStack, lab
from quicksand.runtimes.swarm.__main__ import check_passwords, edge_port
from quicksand.stack import StackError
from quicksand.stack.rotation import rotate
from swarm.conftest import EveryEdge
from swarm.watched import HEALED_SECONDS, LOOK_SECONDS, under_load

pytestmark = [pytest.mark.long, pytest.mark.phase("healthy")]

# As for machines of one's own, of which this one knows the engines and nothing else.
MANAGERS = [f"--manager={machine.engine[1]}" for machine in lab.MACHINES]


def interrupt(_: str) -> None:
    """At the first report: the files have both passwords, and the swarm has the old ones."""
    raise InterruptedError


def instances(stack: SwarmStack) -> dict[str, str]:
    return {name: one.id for name, one in stack.containers.items()}


def test_nothing_is_replaced_with_other_secrets_or_without_all_machines(swarm: SwarmStack, tmp_path: Path) -> None:
    make_secrets(tmp_path)
    assert "does not use the secrets" in rotate_by_hand(swarm, "all", *MANAGERS, SECRETS=str(tmp_path)).stderr
    stale = shutil.copytree(swarm.secrets, tmp_path / "stale")
    shutil.copytree(tmp_path / "token-keys", stale / "token-keys", dirs_exist_ok=True)
    assert "does not use the secrets" in rotate_by_hand(swarm, "all", *MANAGERS, SECRETS=str(stale)).stderr
    assert "node-3 belongs to the swarm, too" in rotate_by_hand(swarm, "all", *MANAGERS[:2]).stderr
    assert "'another' does not run on this swarm" in rotate_by_hand(swarm, "--stack=another", *MANAGERS).stderr


async def test_secrets_are_replaced_while_orders_flow(
    swarm: SwarmStack, shop: EveryEdge, told: Path, request: pytest.FixtureRequest
) -> None:
    old = passwords(swarm)
    async with (
        under_load(swarm, shop, told, request) as watched,
        watched.fault("all secrets are replaced", unnoticed=True),
    ):
        with pytest.raises(InterruptedError):
            await asyncio.to_thread(rotate, SwarmStack(swarm.name, report=interrupt), ["rabbitmq"])
        done = await asyncio.to_thread(rotate_by_hand, swarm, "all", *MANAGERS)
        say(request, done.stdout)
        assert done.returncode == 0, done.stderr
        shop.tokens = Tokens.load(swarm.name)
    assert await admitted(swarm, old) == set()
    assert await admitted(swarm, passwords(swarm)) == old.keys()


def test_the_next_deploy_replaces_nothing(swarm: SwarmStack) -> None:
    check_passwords(swarm.name, lab.manager().docker, swarm.secrets)
    assert edge_port(swarm.name, lab.manager().docker) == str(swarm.published["edge"])
    before = instances(swarm)
    swarm.up()
    assert instances(swarm) == before


async def test_a_stack_that_was_removed_goes_on_with_other_secrets(swarm: SwarmStack, shop: EveryEdge) -> None:
    """What docs/how-to/secrets.md says. Only so does etcd get another key."""
    old, sku, customer = passwords(swarm), await shop.stock_up(), fresh("customer")
    shutil.rmtree(swarm.secrets)
    make_secrets(swarm.secrets)
    with pytest.raises(StackError, match="runs with a different postgres/"):
        check_passwords(swarm.name, lab.manager().docker, swarm.secrets)

    def given() -> bool:
        with suppress(StackError):
            swarm.find(swarm.primary).execute("psql", "-f", "/etc/quicksand/bootstrap.sql")
            return True
        return False

    await asyncio.to_thread(swarm.down)
    giving = eventually(lambda: asyncio.to_thread(given), bool, seconds=HEALED_SECONDS, poll_seconds=LOOK_SECONDS)
    await asyncio.gather(asyncio.to_thread(swarm.up), giving)
    shop.tokens = Tokens.load(swarm.name)
    placed = await shop.insist(customer, {sku: 1})
    assert (await shop.ended(customer, placed.json()["id"]))["status"] == "confirmed"
    assert await admitted(swarm, old) == set()
