"""Three machines are one shop: three of everything that must not be lost, and an edge on each."""

import asyncio

import pytest

from oncall.typed import run
from outside.shop import fresh
from outside.waiting import eventually
from quicksand.runtimes.swarm import SwarmStack, lab, services
from quicksand.stack import StackError
from swarm.conftest import EveryEdge, quorum_queues
from swarm.watched import HEALED_SECONDS, LOOK_SECONDS

pytestmark = pytest.mark.phase("idle")

MEMBERS = 3


async def test_every_edge_takes_an_order(swarm: SwarmStack, shop: EveryEdge) -> None:
    sku = await shop.stock_up()
    for _ in swarm.edges:
        customer = fresh("customer")
        assert (await shop.ended(customer, await shop.placed(customer, {sku: 1})))["status"] == "confirmed"


def test_the_services_decide_whether_it_is_in_production_not_the_shell(swarm, monkeypatch):
    monkeypatch.setenv("ENVIRONMENT", "production")
    assert not swarm.in_production


async def test_parked_events_can_be_listed(swarm: SwarmStack) -> None:
    done = await run(swarm, "quicksand parked list payment")
    assert (done.status, done.said.strip()) == (0, "0 parked")


async def test_a_subscriber_can_be_backfilled(swarm: SwarmStack) -> None:
    done = await run(swarm, "quicksand backfill notification --yes")
    assert done.status == 0, done.said
    assert "notification consumes again" in done.said


@pytest.mark.long
async def test_an_edge_has_a_route_only_while_it_has_an_instance(swarm: SwarmStack) -> None:
    assert swarm.unrouted == []
    replicas = len(swarm.instances("order"))
    await asyncio.to_thread(services.scale, swarm.name, "order", 0)
    try:
        every = [machine.name for machine in lab.MACHINES]
        await eventually(lambda: asyncio.to_thread(lambda: swarm.unrouted), lambda names: names == every)
    finally:
        await asyncio.to_thread(services.scale, swarm.name, "order", replicas)
    await eventually(
        lambda: asyncio.to_thread(swarm.lacking), lambda gap: not gap, seconds=HEALED_SECONDS, poll_seconds=LOOK_SECONDS
    )


def test_every_quorum_queue_has_three_members_and_the_leaders_are_spread(swarm: SwarmStack) -> None:
    queues = quorum_queues(swarm)
    assert {len(queue["members"]) for queue in queues} == {MEMBERS}
    assert len({queue["leader"] for queue in queues}) == MEMBERS


def test_a_commit_waits_for_one_other_machine(swarm: SwarmStack) -> None:
    states = swarm.sql("SELECT sync_state FROM pg_stat_replication").split()
    assert sorted(states) == ["async", "sync"]


def test_etcd_hears_only_who_has_its_key(swarm: SwarmStack) -> None:
    member, words = swarm.find("etcd-1"), ("etcdctl", "--command-timeout=2s", "member", "list")
    assert member.execute(*words).count("https://") == 2 * MEMBERS  # for the others, and for Patroni
    with pytest.raises(StackError):
        member.execute(*words, options=("--env", "ETCDCTL_CERT=", "--env", "ETCDCTL_KEY="))


@pytest.mark.parametrize("component", ["order", "edge", "rabbitmq-1", "postgres-1", "redis"])
async def test_a_container_is_nobody_and_can_change_nothing_of_its_own(swarm: SwarmStack, component: str) -> None:
    status = await asyncio.to_thread(swarm.find(component).execute, "cat", "/proc/1/status")
    assert "CapEff:\t0000000000000000" in status
    assert "NoNewPrivs:\t1" in status
    assert "Uid:\t0" not in status
