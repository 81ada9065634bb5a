"""Draws each virtual user's choices from the load profile."""

from dataclasses import dataclass, replace
from random import Random

from quicksand.load.plan import Plan
from shop.journeys import bank

MAX_UNITS = 3


@dataclass(frozen=True)
class Choices:
    """One virtual user's choices. `card` is `None` for a user who only browses."""

    customer: str
    sku: str
    quantity: int
    card: str | None
    polls: bool
    cancels: bool
    reads_timeline: bool
    reaction: bank.Reaction  # used only if the bank asks for a confirmation

    @property
    def email(self) -> str:
        return f"{self.customer}@mail.example"


def draw_choices(plan: Plan, number: int) -> Choices:
    """Draw a user's choices. They depend only on the seed and the user's number, so a run is reproducible."""
    random, mix = Random(f"{plan.seed}/{number}"), plan.options.mix  # noqa: S311  seeded, and no secret
    orders = random.random() < 1 / (1 + mix.browses_per_order)
    on_sale = plan.options.shelf.on_sale
    choices = Choices(
        customer=f"load-{random.randrange(plan.customers)}",
        sku=_sku(plan, random),
        quantity=1 if on_sale else random.randint(1, MAX_UNITS),
        card=random.choices(list(mix.cards), list(mix.cards.values()))[0] if orders else None,
        polls=random.random() < mix.watched,
        cancels=random.random() < mix.cancelled,
        reads_timeline=random.random() < mix.timelines,
        reaction=random.choices(list(bank.REACTIONS), list(bank.REACTIONS.values()))[0],
    )
    # Draw this last, so that changing `mix.confirmations` does not change a seed's other choices.
    return replace(choices, card=bank.CARD) if orders and random.random() < mix.confirmations else choices


def _sku(plan: Plan, random: Random) -> str:
    shelf = plan.options.shelf
    hot, others = plan.data[: shelf.hot], plan.data[shelf.hot :]
    sku: str = random.choice(hot if not others or random.random() < shelf.hot_share else others)
    return sku
