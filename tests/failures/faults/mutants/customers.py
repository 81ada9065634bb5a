"""What customers and the shop do in each scenario. All that they are told is in the record that `verify` reads."""

import asyncio
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from uuid import UUID

from faults.mutants.mutant import Mutant, Scenario
from faults.mutants.victims import customer_of
from outside.books import Books
from outside.http import Answer
from outside.provider import Provider
from outside.shop import Shop, fresh
from outside.waiting import eventually

STOCKED, PRICE_CENTS = 100, 1250
FEW = 4  # of a product of which more is asked for
ANOTHER_STOCKED, ANOTHER_PRICE_CENTS = 200, 1500
QUANTITY = 2
SECOND_SKU = "beside"  # of an order with two lines
WITH_ANOTHER = ("returned beside another", "declined beside another")

GOOD_CARD = "tok_ok"
AT_THE_BANK: tuple[Scenario, ...] = ("confirmed", "webhook lost", "rejected", "abandoned", "cancelled at the bank")
CARDS: Mapping[Scenario, str] = {
    **dict.fromkeys(("declined", "declined beside another", "declined and followed"), "tok_declined"),
    **dict.fromkeys(AT_THE_BANK, "tok_3ds"),
    **dict.fromkeys(("refunded slowly", "voided slowly"), "tok_slow_refund"),
    "refund fails": "tok_refund_fails_once",
}

BUSY, BUSY_SECONDS = (429, 500, 502, 503, 504), 0.5
HAS_CANCELLATION = "SELECT EXISTS (SELECT FROM inbox WHERE subject = $1 AND type = 'order.cancelled.v1')"


@dataclass
class Victim:
    """One customer, and everything by which `verify` could name what became of them."""

    mutant: Mutant
    customer: str
    keys: list[str] = field(default_factory=list)
    orders: list[UUID] = field(default_factory=list)

    @property
    def sku(self) -> str:
        """What they order: a product of the mutant's own."""
        return self.mutant.name


Life = Callable[[], Awaitable[Victim]]


class Customers:
    """Lives through the scenarios, at the shop's edge."""

    def __init__(self, shop: Shop, provider: Provider, books: Books) -> None:
        self._shop = shop
        self._books = books
        self._provider = provider
        self._scenarios: Mapping[Scenario, Callable[[Victim], Awaitable[object]]] = {
            "followed": self._follow,
            "declined and followed": self._follow,
            "withdrawn": self._withdraw,
            "overtaken": self._withdraw,
            "returned": self._return,
            "returned beside another": self._return,
            "refunded slowly": self._return,
            "refund fails": self._return,
            "refunded by hand": self._refund_by_hand,
            "charged back": partial(self._dispute, "lost"),
            "dispute won": partial(self._dispute, "won"),
            **dict.fromkeys(AT_THE_BANK, self._go_to_the_bank),
            "two lines": self._order_two_lines,
            "repeated": self._repeat,
            "rewritten": self._rewrite,
            "short": self._ask_for_more,
            "changed": self._change,
            "ordered around a change": self._order_around_a_change,
            "lowered": self._lower,
            "ordered again": partial(self._order_again, GOOD_CARD),
            "two cards": partial(self._order_again, CARDS["declined"]),
        }

    async def stock_up(self, mutant: Mutant) -> None:
        """Put the mutant's product on the shelf, and sell some of it to somebody who is served as promised."""
        stocked = FEW if mutant.scenario == "short" else STOCKED
        await self._put(mutant.name, stocked, PRICE_CENTS, "JPY" if mutant.scenario == "in yen" else "EUR")
        if mutant.scenario in WITH_ANOTHER:
            another = Victim(mutant, fresh("another"))
            await self._placed(another, {mutant.name: 2 * QUANTITY}, card=GOOD_CARD)
            await self._shop.ended(another.customer, another.orders[0])

    async def live(self, mutant: Mutant) -> Victim:
        """One customer's life."""
        victim = Victim(mutant, customer_of(mutant.name, refused=mutant.scenario == "refused"))
        await self._scenarios.get(mutant.scenario, self._order)(victim)
        return victim

    async def _order(self, victim: Victim) -> None:
        answer = await self._placed(victim, {victim.sku: QUANTITY})
        if answer.status == 202:
            await self._shop.ask("GET", f"/orders/{victim.orders[0]}", customer=victim.customer)

    async def _follow(self, victim: Victim) -> None:
        def mailed(answer: Answer) -> bool:
            found = answer.json() if answer.status == 200 else {}
            return bool(found.get("payments")) and any(n["status"] != "waiting" for n in found["notifications"] or ())

        await self._order(victim)
        await self._shop.ended(victim.customer, victim.orders[0])
        ask = partial(self._shop.ask, "GET", customer=victim.customer)
        await eventually(partial(ask, f"/orders/{victim.orders[0]}/timeline"), mailed, poll_seconds=BUSY_SECONDS)
        await _insist(partial(ask, "/orders"))

    async def _go_to_the_bank(self, victim: Victim) -> None:
        def changed(answer: Answer) -> bool:
            order = answer.json() if answer.status == 200 else placed
            return bool(order.get("action")) or any(order[name] != placed[name] for name in ("status", "expires_at"))

        placed = (await self._placed(victim, {victim.sku: QUANTITY})).json()
        look = partial(self._shop.ask, "GET", f"/orders/{victim.orders[0]}", customer=victim.customer)
        action = (await eventually(look, changed, poll_seconds=BUSY_SECONDS)).json()["action"]
        if victim.mutant.scenario == "cancelled at the bank":
            await _insist(lambda: self._shop.cancel(victim.customer, victim.orders[0]))
            # A confirmation that overtakes the cancellation is an ordinary payment, and is refunded.
            await eventually(partial(self._books.value, "payments", HAS_CANCELLATION, victim.orders[0]), bool)
        if action and victim.mutant.scenario != "abandoned":
            await self._provider.confirm(action["url"], confirmed=victim.mutant.scenario != "rejected")

    async def _order_two_lines(self, victim: Victim) -> None:
        await self._placed(victim, {victim.sku: QUANTITY, SECOND_SKU: 1})

    async def _withdraw(self, victim: Victim) -> None:
        await self._placed(victim, {victim.sku: QUANTITY})
        await _insist(lambda: self._shop.cancel(victim.customer, victim.orders[0]))

    async def _return(self, victim: Victim) -> None:
        await self._order(victim)
        await self._shop.ended(victim.customer, victim.orders[0])
        await _insist(lambda: self._shop.cancel(victim.customer, victim.orders[0]))
        await self._shop.ask("GET", f"/orders/{victim.orders[0]}", customer=victim.customer)

    async def _refund_by_hand(self, victim: Victim) -> None:
        await self._order(victim)
        await self._shop.ended(victim.customer, victim.orders[0])
        await self._provider.refund_by_hand(victim.orders[0])

    async def _dispute(self, status: str, victim: Victim) -> None:
        await self._order(victim)
        await self._shop.ended(victim.customer, victim.orders[0])
        await self._provider.dispute(victim.orders[0], status)

    async def _repeat(self, victim: Victim) -> None:
        key = fresh("key")
        for _ in range(2):
            await self._placed(victim, {victim.sku: QUANTITY}, key=key)

    async def _rewrite(self, victim: Victim) -> None:
        key = fresh("key")
        for quantity in (QUANTITY, QUANTITY + 1):
            await self._placed(victim, {victim.sku: quantity}, key=key)

    async def _ask_for_more(self, victim: Victim) -> None:
        for _ in range(2):
            await self._placed(victim, {victim.sku: FEW - 1})

    async def _change(self, victim: Victim) -> None:
        product = f"/products/{victim.sku}"
        await self._shop.ask("GET", product)
        await self._put(victim.sku, ANOTHER_STOCKED, ANOTHER_PRICE_CENTS)
        await self._shop.ask("GET", product)
        await self._shop.ask("GET", f"{product}/stock")
        await self._order(victim)

    async def _order_around_a_change(self, victim: Victim) -> None:
        await self._order(victim)
        await self._change(victim)

    async def _lower(self, victim: Victim) -> None:
        await self._put(victim.sku, QUANTITY - 1, PRICE_CENTS)
        await self._order(victim)

    async def _order_again(self, card: str, victim: Victim) -> None:
        await self._order(victim)
        await self._shop.ended(victim.customer, victim.orders[0])
        await self._placed(victim, {victim.sku: QUANTITY}, card=card)

    async def _put(self, sku: str, stocked: int, price_cents: int, currency: str = "EUR") -> None:
        product = {"name": f"Ticket {sku}", "price_cents": price_cents, "currency": currency, "stocked": stocked}
        await _insist(lambda: self._shop.ask("PUT", f"/products/{sku}", customer="admin", body=product))

    async def _placed(self, victim: Victim, items: Mapping[str, int], *, key: str = "", card: str = "") -> Answer:
        key = key or fresh("key")
        victim.keys.append(key)
        token = card or CARDS.get(victim.mutant.scenario, GOOD_CARD)
        answer = await _insist(lambda: self._shop.place(victim.customer, items, token=token, key=key))
        if answer.status == 202:
            victim.orders.append(UUID(answer.json()["id"]))
        return answer


async def _insist(ask: Callable[[], Awaitable[Answer]]) -> Answer:
    """Ask again for as long as the shop is too busy."""
    return await eventually(ask, lambda answer: answer.status not in BUSY, poll_seconds=BUSY_SECONDS)


async def all_of[T](lives: Sequence[Callable[[], Awaitable[T]]], *, at_once: int) -> list[T]:
    """What each gives; so many at the same time, for a machine of any speed."""
    room = asyncio.Semaphore(at_once)

    async def one(life: Callable[[], Awaitable[T]]) -> T:
        async with room:
            return await life()

    return list(await asyncio.gather(*(one(life) for life in lives)))
