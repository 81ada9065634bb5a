"""Random steps over two tabs, reloads and outages: the shop does what the customer has asked for, once.

SEED=7 runs other steps. Each click on "Pay" has its own email address, which identifies its order.
"""

import json
import os
import random
from dataclasses import dataclass, field
from pathlib import Path

import pytest

from outside.provider import Provider
from outside.shop import Shop
from web_pages.storefront import NOTICE_LINK, Customer, Storefront, further_tab, part

STEPS = 60
SEEDS = [int(os.environ["SEED"])] if "SEED" in os.environ else [1, 2, 3]
FORM = "document.querySelector('.checkout form')?.dataset.state"
SAYS = "document.body.innerText.includes"
DRAWN = "document.querySelector('#view h1:not(.unseen)')"
REFUSED = f"{SAYS}('We have not placed a second order')"
SOLD_OUT = f"{SAYS}('There are not enough tickets left')"


@dataclass
class Tab:
    """`knows` is the number of purchases that its form may take as known. `paid` is its purchase's email address."""

    front: Storefront
    sku: str = ""
    knows: int = 0
    paid: str = ""


@dataclass
class Journey:
    """The steps, and what the customer has asked for."""

    buyer: Customer
    chance: random.Random
    skus: list[str]
    sold_out: str
    purchases: list[tuple[str, str]] = field(default_factory=list)  # each as SKU and email address
    cancelled: set[str] = field(default_factory=set)
    clicks: int = 0

    async def leave(self, tab: Tab) -> None:
        await tab.front.go()
        await tab.front.says("Be there")
        tab.sku = tab.paid = ""

    async def open_checkout(self, tab: Tab) -> None:
        await self.leave(tab)
        tab.sku, tab.knows = self.chance.choice([*self.skus, *self.skus, self.sold_out]), len(self.purchases)
        await tab.front.go(f"checkout/{tab.sku}")
        await tab.front.page.until(f"{FORM} || document.querySelector('.steps')")

    async def pay(self, tab: Tab) -> None:
        page = tab.front.page
        if not tab.sku or tab.paid:
            await self.open_checkout(tab)
        if await page.run(FORM) != "editing":  # an unfinished purchase has taken it over
            return
        self.clicks += 1
        email, before = f"click-{self.clicks}@shop.example", await page.run("location.hash")
        await page.run(f"document.forms[0].email.value = '{email}'")
        await page.click(part("pay"))
        await page.until(f"location.hash != '{before}' || {REFUSED} && {FORM} == 'editing'")
        is_refused = await page.run(REFUSED)
        if tab.sku != self.sold_out:
            assert is_refused == any(sku == tab.sku for sku, _ in self.purchases[tab.knows :])
        if not is_refused:
            self.purchases.append((tab.sku, email))
            tab.paid = email
        tab.knows = len(self.purchases)

    async def reload(self, tab: Tab) -> None:
        await tab.front.reload()
        await tab.front.page.until(DRAWN)
        if tab.paid:
            await self.offers_no_second_payment(tab)

    async def follow_notice(self, tab: Tab) -> None:
        if link := await tab.front.page.run(f"{NOTICE_LINK}?.href"):
            await self.leave(tab)
            await tab.front.page.open(link)
            await self.offers_no_second_payment(tab)

    async def cancel(self, tab: Tab) -> None:
        share = self.chance.random()  # drawn in any case, so that timing does not change the later steps
        if ids := [order["id"] for order in await self.buyer.orders() if order["id"] not in self.cancelled]:
            id_ = ids[int(share * len(ids))]
            await self.leave(tab)
            await tab.front.go(f"orders/{id_}")
            await tab.front.page.click(part("cancel"))
            await tab.front.page.run("document.querySelector('dialog [value=cancel]').click()")
            await tab.front.page.until(f"{SAYS}('Cancelling…') || {SAYS}('Your order is cancelled')")
            self.cancelled.add(id_)

    async def change_outage(self, _: Tab) -> None:
        self.buyer.network.outage = self.chance.choice([None, "down", "mute"])

    async def offers_no_second_payment(self, tab: Tab) -> None:
        await tab.front.page.until(f"{FORM} == 'sending' || document.querySelector('.steps') || {SOLD_OUT}")

    async def has_ended(self, tab: Tab) -> None:
        """Nothing is unfinished, and a tab that has paid shows the outcome of that very purchase."""
        await tab.front.page.until(f"!{SAYS}('is not finished') && !{SAYS}('Cancelling…') && {FORM} != 'sending'")
        if tab.paid:
            await tab.front.page.until(SOLD_OUT if tab.sku == self.sold_out else f"{SAYS}({json.dumps(tab.paid)})")


@pytest.mark.parametrize("seed", SEEDS)
async def test_each_purchase_and_cancellation_is_made_once_or_refused_aloud(
    buyer: Customer, shop: Shop, provider: Provider, tmp_path: Path, seed: int
) -> None:
    chance = random.Random(seed)  # noqa: S311  no secret
    journey = Journey(buyer, chance, [await shop.stock_up(), await shop.stock_up()], await shop.stock_up(0))
    weights = {
        journey.pay: 5,
        journey.open_checkout: 3,
        journey.change_outage: 3,
        journey.reload: 3,
        journey.follow_notice: 2,
        journey.cancel: 1,
        journey.leave: 1,
    }
    plan = [(chance.randrange(2), *chance.choices([*weights], [*weights.values()])) for _ in range(STEPS)]
    async with further_tab(buyer, tmp_path) as second:
        tabs = [Tab(buyer), Tab(second)]
        for tab in tabs:
            await journey.open_checkout(tab)
        for number, step in plan:
            print(f"tab {number}: {step.__name__}, outage: {buyer.network.outage}")
            await step(tabs[number])
        buyer.network.outage = None
        for tab in tabs:
            await journey.has_ended(tab)

    orders = await buyer.orders()
    made = [(order["items"][0]["sku"], order["email"]) for order in orders]
    assert made
    assert sorted(made) == sorted(each for each in journey.purchases if each[0] != journey.sold_out)
    assert {order["id"] for order in orders if order["reason"] == "customer_request"} == journey.cancelled
    for order in orders:
        if order["id"] not in journey.cancelled:
            await provider.ledger_says(order["id"], "capture")
