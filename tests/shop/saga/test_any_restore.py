"""After any restore and `reconcile --apply`, the provider keeps the money of confirmed orders, and no other.

An order is taken through all its states, with the services' own handlers. For each state at the restored second, and
each that can follow it in the lost time, the databases are rewound and the provider is not.
"""

from contextlib import asynccontextmanager
from itertools import product
from typing import NamedTuple
from uuid import UUID

import pytest

from order_ops.reconcile import search
from order_ops.reconcile.witnesses import Observed
from quicksand.explore import Call, Deliver, GiveUp, Run, Wait
from quicksand.system.steps import effects
from quicksand.system.system import started
from quicksand_payment.fakes import FakeProvider
from quicksand_payment.gateways.interface import LedgerEntry
from shop import actions

STEPS = ("to_payment", "to_order", "perform", "lose", "give_up", "expire", "cancel")
CENTS = 500


class Outside(NamedTuple):
    """What a restore leaves as it is."""

    charge: object
    entries: tuple[str, ...]
    told_cancelled: bool


class Restorable:
    """One order without its emails. Its databases are rewound by playing the same steps again."""

    def __init__(self, system, order):
        self.system, self.world, self.order = system, system.world, order
        self.provider, self.told_cancelled = system.fake(FakeProvider), False

    async def unplace(self):
        """The order is placed after the restored second."""
        await self.system.fetch("order", "DELETE FROM orders")
        self.world.broker.waiting.clear()

    async def to_payment(self):
        await self._next("payment")

    async def to_order(self):
        await self._next("order")

    async def _next(self, service):
        for label in self._waiting(service)[:1]:
            await Deliver(service, label).run(self.world)

    def _waiting(self, service):
        return tuple(message.label for message in self.world.broker.waiting if message.service == service)

    async def perform(self, fault=None):
        for label in effects(self.world, "payment"):
            await Call("payment", label, fault).run(self.world)

    async def lose(self):
        await self.perform("response lost")

    async def give_up(self):
        await GiveUp("payment", "charge #1").run(self.world)

    async def expire(self):
        """The order's deadline alone: the charge may have been requested just before it."""
        await self.system.fetch("order", "UPDATE orders SET expires_at = now() WHERE status = 'pending'")
        await Run("order", "expiry").run(self.world)

    async def cancel(self):
        await actions.cancel(self.system, self.order)
        self.told_cancelled = True

    async def settle_down(self):
        await Wait(5).run(self.world)  # beyond every backoff
        await self.system.settle()
        await self.expire()
        await self.system.settle()

    async def status(self):
        return next((row[0] for row in await self.system.fetch("order", "SELECT status FROM orders")), None)

    async def state(self):
        payment = await self.system.fetch("payment", "SELECT status, reason FROM payments")
        calls = await self.system.fetch("payment", "SELECT kind FROM effects WHERE open ORDER BY seq")
        entries = tuple(entry.kind for entry in self.provider.ledger)
        outside = Outside(self.provider.charges.get(self.order), entries, self.told_cancelled)
        waiting = self._waiting("payment") + self._waiting("order")
        return await self.status(), tuple(map(tuple, (*payment, *calls))), waiting, outside

    async def restored(self, outside, *, late):
        """`late`: the restore ends after the deadlines of the order and its charge."""
        if outside.charge:
            self.provider.charges[self.order] = outside.charge
        fields = {"key": self.order, "amount_cents": CENTS, "currency": "EUR", "at": self.system.now}
        self.provider.ledger = [LedgerEntry(kind=kind, **fields) for kind in outside.entries]
        self.told_cancelled = outside.told_cancelled
        if late:
            await Wait(600).run(self.world)
            await self.give_up()
            await self.expire()

    async def reconciled(self, *, with_record):
        """Whether `reconcile --apply` would exit with 0."""
        heard = Observed(cancelled=with_record and self.told_cancelled)
        for entry in self.provider.ledger:
            heard.add_entry(entry.kind, CENTS, "EUR")
        databases = await self.world.databases()
        cases, _ = await search.search(databases, [{UUID(self.order): heard}], self.is_kept, wait_seconds=0)
        for case in cases:
            if case.remedy == "refund":
                await self.provider.refund(self.order)
            elif case.remedy == "cancel":
                await self.cancel()
        return all(case.remedy != "wait" for case in cases)

    async def is_kept(self, _=None):
        return self.provider.kept_cents(self.order) > 0


@asynccontextmanager
async def after(host, token, steps):
    async with started(host) as system:
        with system.paused("notification"):
            await actions.prepare(system)
            world = Restorable(system, await actions.place(system, token))
            for step in steps:
                await getattr(world, step)()
            yield world


async def state_after(host, token, steps):
    async with after(host, token, steps) as world:
        return await world.state()


async def restores(host, token, steps):
    """The steps to each state, with each state of the outside world that can follow it."""
    paths, following = {await state_after(host, token, ()): ()}, {}
    while unexplored := [state for state in paths if state not in following]:
        for state in unexplored:
            following[state] = set()
            for step in steps:
                reached = await state_after(host, token, (*paths[state], step))
                paths.setdefault(reached, (*paths[state], step))
                following[state].add(reached)
    found = [(("unplace",), outside) for outside in {state[-1] for state in paths}]
    for state, path in paths.items():
        reachable = {state}
        while more := set().union(*(following[each] for each in reachable)) - reachable:
            reachable |= more
        found += [(path, outside) for outside in {each[-1] for each in reachable}]
    return found


@pytest.mark.timeout(1200)
@pytest.mark.parametrize(
    ("token", "steps", "least"),
    [
        pytest.param("tok_ok", STEPS[:3], 5, id="undisturbed"),
        pytest.param("tok_ok", STEPS, 50, id="paying", marks=pytest.mark.long),
        pytest.param("tok_declined", STEPS, 50, id="declined", marks=pytest.mark.long),
    ],
)
async def test_the_provider_keeps_the_money_of_confirmed_orders_only(system_host, token, steps, least):
    cases, wrong = await restores(system_host, token, steps), []
    print(len(cases), "pairs of states")
    assert len(cases) >= least
    for (path, outside), late, at_once in product(cases, (False, True), (False, True)):
        async with after(system_host, token, path) as world:
            await world.restored(outside, late=late)
            if not (at_once and await world.reconciled(with_record=True)):
                await world.settle_down()
                assert await world.reconciled(with_record=at_once)
            await world.settle_down()
            status = await world.status()
            if status == "pending" or (status == "confirmed") != await world.is_kept():
                wrong.append(f"{path}, then {outside.entries}, {late=}, {at_once=}: {status}")
    assert not wrong
