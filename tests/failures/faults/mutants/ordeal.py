"""One run of all mutants at once: everybody lives through their scenario, then `verify` is asked."""

import re
from collections import defaultdict
from collections.abc import AsyncIterator, Iterable, Iterator
from contextlib import asynccontextmanager
from functools import partial
from itertools import cycle
from uuid import UUID, uuid5

from faults.mutants.__main__ import VICTIMS
from faults.mutants.catalogue import MUTANTS, UNHARMED
from faults.mutants.customers import AT_THE_BANK, SECOND_SKU, STOCKED, Customers, Life, Victim, all_of
from faults.mutants.mutant import Mutant
from faults.mutants.victims import alias
from faults.system import System
from faults.together import together
from faults.verdict import Verdict, verify_live
from outside.waiting import eventually
from quicksand.base.services import SERVICES

VICTIMS_EACH = 2
UNHARMED_APART = 8
AT_ONCE = 8
ALIASES = 10
WORD = re.compile(r"[A-Za-z0-9._-]+")
KINDS = ("order_confirmed", "order_cancelled", "payment_refunded")
OVERDUE = "SELECT bool_and(expires_at < now() - interval '3 seconds') FROM orders WHERE id = ANY($1)"
NOBODY_AT_THE_BANK = "SELECT NOT EXISTS (SELECT FROM orders WHERE action IS NOT NULL)"
# `verify` allows 30 s to notice a confirmation, so only a longer time to confirm shows one that was never noticed.
WAITING = {"QS_ACTION_TTL_SECONDS": "50", "QS_PROVIDER_POLL_SECONDS": "1"}
BANK_SECONDS = 120.0
GIVEN_UP = "SELECT count(*) FROM effects WHERE kind = 'charge' AND done_at IS NOT NULL AND subject = ANY($1)"


class Ordeal:
    """Who took part, and what `verify` says: `before` anybody was harmed, after, and `live` without a history."""

    def __init__(
        self, before: Verdict, unharmed: list[Victim], victims: list[Victim], after: list[Verdict], live: Verdict
    ) -> None:
        self.before = before
        self.unharmed = unharmed
        self.after = after
        self.live = live
        self._victims = victims
        self._said = {False: _by_word(after), True: _by_word([live])}

    def of(self, mutant: Mutant) -> list[Victim]:
        """Its victims."""
        return [victim for victim in self._victims if victim.mutant == mutant]

    def said(self, victim: Victim, *, live: bool = False) -> dict[int, set[str]]:
        """The invariants that name the victim, their orders, keys, mails or product, and what they say."""
        said: defaultdict[int, set[str]] = defaultdict(set)
        for name in names_of(victim):
            for number, words in self._said[live].get(name, ()):
                said[number].add(words)
        return dict(said)

    def invariants(self, victim: Victim) -> set[int]:
        """Only the invariants."""
        return set(self.said(victim))


def names_of(victim: Victim) -> set[str]:
    """Everything by which a finding can mean this victim."""
    mails = [uuid5(order, kind) for order in victim.orders for kind in KINDS]
    aliases = [alias(order, number) for order in victim.orders for number in range(ALIASES)]
    return {victim.sku, victim.customer, *victim.keys, *map(str, [*victim.orders, *mails, *aliases])}


def _by_word(verdicts: list[Verdict]) -> dict[str, set[tuple[int, str]]]:
    """Each word that a finding names, with the findings that name it."""
    said: defaultdict[str, set[tuple[int, str]]] = defaultdict(set)
    findings = [found for verdict in verdicts for found in verdict.findings.items()]
    for number, found in findings:
        for words, names in found.items():
            for word in WORD.findall(" ".join(names)):
                said[word.rstrip(".")].add((number, words))
    return said


@asynccontextmanager
async def mutated(system: System) -> AsyncIterator[None]:
    """Inside, one instance of each service has all the mutants over it, and no other one runs."""
    first = [system.replicas(service)[0] for service in SERVICES]
    async with (
        system.told_otherwise({"payment": WAITING}),
        together([system.by_hand(name, mutant=VICTIMS, alone=True) for name in first]),
    ):
        yield


async def live_through(system: System) -> Ordeal:
    """Everybody's lives, and the verdicts on them: those whom nobody harms come first, what never ends comes last."""
    unharmed = await lived(system, UNHARMED)
    before = await system.verdict()
    victims = await lived(system, list(_side_by_side()))
    await eventually(partial(system.books.value, "orders", NOBODY_AT_THE_BANK), bool, seconds=BANK_SECONDS)
    after = await system.verdict()
    waiting = await lived(system, [mutant for mutant in MUTANTS if mutant.endless])
    await eventually(partial(system.books.value, "orders", OVERDUE, list(orders_of(waiting))), bool)
    unharmed += [victim for victim in victims if not victim.mutant.named]
    live = await verify_live(system.stack.name, "--overdue", "10s")  # the endless orders are older than that
    return Ordeal(before, unharmed, victims + waiting, [after, await system.verdict(wait_seconds=0)], live)


def _side_by_side() -> Iterator[Mutant]:
    """The mutants, as they are declared, and now and then somebody whom nobody harms."""
    unharmed = cycle(UNHARMED)
    for number, mutant in enumerate(mutant for mutant in MUTANTS if not mutant.endless):
        yield mutant
        if number % UNHARMED_APART == 0:
            yield next(unharmed)


async def lived(system: System, mutants: list[Mutant]) -> list[Victim]:
    """The lives of two victims of each of these mutants; those that need a provider that fails come first."""
    customers = Customers(system.shop, system.provider, system.books)
    await system.shop.stock_up(STOCKED, sku=SECOND_SKU)
    await all_of([partial(customers.stock_up, mutant) for mutant in mutants], at_once=AT_ONCE)
    victims = []
    for scenario, faults in (("given up", {"down": True}), ("unanswered", {"lost_answer_rate": 1})):
        async with system.provider.faults(**faults):
            chosen = [mutant for mutant in mutants if mutant.scenario == scenario]
            found = await all_of(_lives(customers, chosen), at_once=AT_ONCE)
            await _given_up(system, orders_of(found))
            victims += found
    others = [mutant for mutant in mutants if mutant.scenario not in ("given up", "unanswered")]
    others.sort(key=lambda mutant: mutant.scenario not in AT_THE_BANK)  # their orders take longest to expire
    return victims + await all_of(_lives(customers, others), at_once=AT_ONCE)


def _lives(customers: Customers, mutants: Iterable[Mutant]) -> list[Life]:
    return [partial(customers.live, mutant) for mutant in mutants for _ in range(VICTIMS_EACH)]


async def _given_up(system: System, orders: set[UUID]) -> None:
    """Wait until no charge of these orders is tried any more."""
    look = partial(system.books.value, "payments", GIVEN_UP, list(orders))
    await eventually(look, lambda count: count == len(orders))


def orders_of(victims: Iterable[Victim]) -> set[UUID]:
    """Theirs."""
    return {order for victim in victims for order in victim.orders}
