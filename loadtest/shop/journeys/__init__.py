"""The shop's load script. A virtual user browses, or places an order and may cancel, poll or review it."""

from quicksand.base.errors import StackError
from quicksand.load.session import Session
from shop.journeys import bank
from shop.journeys.options import Options, product
from shop.journeys.wishes import Wish, wish

__all__ = ["ENDS", "START", "SUCCESSFUL_END", "Options", "probe", "set_up", "visit", "visits_per_saga"]

START = "POST /orders"
ENDS = ("order.confirmed", "order.cancelled")
SUCCESSFUL_END = "order.confirmed"
REGRET_SECONDS = 0.3


def set_up(admin: Session) -> list[str]:
    """Create and stock the products. Return their SKUs, the hot ones first."""
    mix = admin.options.mix
    if (mix.confirmations or mix.cards.get(bank.CARD)) and "provider" not in admin.plan.simulators:
        raise StackError("customers cannot confirm payments without the provider's simulator: set PROVIDER_URL")
    stock = admin.options.shelf.stock(admin.plan.run, admin.plan.expected)
    for sku, pieces in stock.items():
        admin.put("/products/{sku}", product(sku, pieces), sku=sku)
    return list(stock)


def visits_per_saga(options: Options) -> float:
    return 1 + options.mix.browses_per_order


def visit(user: Session) -> None:
    wanted = wish(user.plan, user.number)
    user.name = wanted.customer
    if wanted.card is None:
        user.get("/products?limit=20")
        user.get("/products/{sku}", sku=wanted.sku)
        user.get("/products/{sku}/stock", sku=wanted.sku)
    elif order := _place(user, wanted, wanted.card):
        if wanted.card == bank.CARD:
            bank.visit(user, order, wanted.reaction)
        elif wanted.regrets:
            user.wait(REGRET_SECONDS)
            user.post("/orders/{id}/cancel", id=order)
        if wanted.watches:
            _outcome(user, order)
        if wanted.looks_back:
            user.get("/orders/{id}/timeline", id=order)


def probe(user: Session) -> bool:
    """Place an order with a good card, and return whether it is confirmed."""
    wanted = wish(user.plan, user.number)
    user.name = wanted.customer
    order = _place(user, wanted, "tok_ok")
    return order is not None and _outcome(user, order) == "confirmed"


def _place(user: Session, wanted: Wish, card: str) -> str | None:
    items = [{"sku": wanted.sku, "quantity": wanted.quantity}]
    placed = user.command("/orders", {"items": items, "payment_token": card, "email": wanted.email})
    return placed.json["id"] if placed.ok else None


def _outcome(user: Session, order: str) -> str | None:
    seen = user.poll("/orders/{id}", lambda found: found["status"] != "pending", id=order)
    return seen.json["status"] if seen.ok else None
