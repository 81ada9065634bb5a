"""The shop's load script. A virtual user browses, or places an order and may cancel, poll or review it."""

from quicksand.base.errors import StackError
from quicksand.load.session import Session
from shop.journeys import bank
from shop.journeys.choices import Choices, draw_choices
from shop.journeys.options import Options, product

__all__ = ["ENDS", "START", "SUCCESSFUL_END", "Options", "probe", "set_up", "visit", "visits_per_saga"]

START = "POST /orders"
ENDS = ("order.confirmed", "order.cancelled")
SUCCESSFUL_END = "order.confirmed"
CANCEL_AFTER_SECONDS = 0.3


def set_up(admin: Session) -> list[str]:
    """Create and stock the products. Return their SKUs, starting with the hot (most ordered) products."""
    mix = admin.options.mix
    if (mix.confirmations or mix.cards.get(bank.CARD)) and "provider" not in admin.plan.simulators:
        raise StackError("customers cannot confirm payments without the provider's simulator: set PROVIDER_URL")
    stock = admin.options.shelf.stock(admin.plan.run, admin.plan.expected)
    for sku, units in stock.items():
        admin.put("/products/{sku}", product(sku, units), sku=sku)
    return list(stock)


def visits_per_saga(options: Options) -> float:
    return 1 + options.mix.browses_per_order


def visit(user: Session) -> None:
    choices = draw_choices(user.plan, user.number)
    user.name = choices.customer
    if choices.card is None:
        user.get("/products?limit=20")
        user.get("/products/{sku}", sku=choices.sku)
        user.get("/products/{sku}/stock", sku=choices.sku)
    elif order := _place(user, choices, choices.card):
        if choices.card == bank.CARD:
            bank.visit(user, order, choices.reaction)
        elif choices.cancels:
            user.wait(CANCEL_AFTER_SECONDS)
            user.post("/orders/{id}/cancel", id=order)
        if choices.polls:
            _outcome(user, order)
        if choices.reads_timeline:
            user.get("/orders/{id}/timeline", id=order)


def probe(user: Session) -> bool:
    """Place an order with a good card, and return whether it is confirmed."""
    choices = draw_choices(user.plan, user.number)
    user.name = choices.customer
    order = _place(user, choices, "tok_ok")
    return order is not None and _outcome(user, order) == "confirmed"


def _place(user: Session, choices: Choices, card: str) -> str | None:
    items = [{"sku": choices.sku, "quantity": choices.quantity}]
    placed = user.command("/orders", {"items": items, "payment_token": card, "email": choices.email})
    return placed.json["id"] if placed.ok else None


def _outcome(user: Session, order: str) -> str | None:
    response = user.poll("/orders/{id}", lambda found: found["status"] != "pending", id=order)
    return response.json["status"] if response.ok else None
