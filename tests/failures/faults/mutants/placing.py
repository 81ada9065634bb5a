"""Placing: an order is stored with other data than the customer sent or was told."""

from collections.abc import Awaitable, Callable
from datetime import timedelta
from typing import Any
from uuid import UUID

from chassis.data import Changes, Transaction
from chassis.data.writes import Write
from faults.mutants.mutant import Singles
from faults.mutants.patching import around
from faults.mutants.victims import Hits
from order.models import Order
from order.schemas import OrderAccepted

SINGLES = Singles()
Alter = Callable[[Order], None]
Wanted = dict[str, int]

UNCLAIM = "DELETE FROM idempotency WHERE command_id = ANY(CAST(:forgotten_ids AS uuid[]))"


class Fate:
    """Whether a transaction is forgotten: it ends without a commit. `command` is one that is left out of it."""

    forgotten = False
    command: UUID | None = None


def _placed(hits: Hits, alter: Alter) -> None:
    """Change a victim's new order before it is written."""

    def placing(place: Callable[..., Awaitable[Order]]) -> Any:
        async def placed(changes: Changes, id_: UUID, wanted: Wanted, *, customer: str, **rest: Any) -> Order:
            order = await place(changes, id_, wanted, customer=customer, **rest)
            if hits.customer(customer):
                alter(order)
            return order

        return staticmethod(placed)

    around(Order, "place", placing)


def _wanted(hits: Hits, other: Callable[[Wanted], Wanted]) -> None:
    """Place an order for something else than the victim wanted."""

    def placing(place: Callable[..., Awaitable[Order]]) -> Any:
        async def placed(changes: Changes, id_: UUID, wanted: Wanted, *, customer: str, **rest: Any) -> Order:
            asked = other(wanted) if hits.customer(customer) else wanted
            return await place(changes, id_, asked, customer=customer, **rest)

        return staticmethod(placed)

    around(Order, "place", placing)


@SINGLES.add("order", "paid", "pays for one ticket of two", 13)
def total_without_quantity(hits: Hits) -> None:
    def alter(order: Order) -> None:
        order.total_cents = sum(item["unit_price_cents"] for item in order.items)

    _placed(hits, alter)


@SINGLES.add("order", "paid", "pays another price than the shop asks for", 13)
def another_price(hits: Hits) -> None:
    def alter(order: Order) -> None:
        order.items = [{**item, "unit_price_cents": item["unit_price_cents"] + 1} for item in order.items]
        order.total_cents = sum(item["quantity"] * item["unit_price_cents"] for item in order.items)

    _placed(hits, alter)


@SINGLES.add("order", "paid", "pays in another currency", 13)
def another_currency(hits: Hits) -> None:
    def alter(order: Order) -> None:
        order.currency = "USD"

    _placed(hits, alter)


@SINGLES.add("order", "paid", "somebody else gets the mails", 1)
def another_address(hits: Hits) -> None:
    def alter(order: Order) -> None:
        order.email = f"another-{order.email}"

    _placed(hits, alter)


@SINGLES.add("order", "paid", "somebody else owns the order", 1)
def another_owner(hits: Hits) -> None:
    def alter(order: Order) -> None:
        order.customer = f"another-{order.customer}"

    _placed(hits, alter)


@SINGLES.add("order", "expired", "the order expires before the time that was told", 12)
def expires_early(hits: Hits) -> None:
    def telling(of: Callable[[Order], OrderAccepted]) -> Any:
        def told(order: Order) -> OrderAccepted:
            answer = of(order)
            if not hits.customer(order.customer):
                return answer
            return answer.model_copy(update={"expires_at": answer.expires_at + timedelta(minutes=1)})

        return staticmethod(told)

    around(OrderAccepted, "of", telling)


@SINGLES.add("order", "paid", "gets more than was ordered, and pays for it", 1)
def another_quantity(hits: Hits) -> None:
    _wanted(hits, lambda wanted: {sku: quantity + 1 for sku, quantity in wanted.items()})


@SINGLES.add("order", "two lines", "gets only a part of what was ordered", 1)
def line_dropped(hits: Hits) -> None:
    _wanted(hits, lambda wanted: dict(list(wanted.items())[:1]))


@SINGLES.add("order", "paid", "is promised an order that does not exist", 1)
def never_stored(hits: Hits) -> None:
    def placing(place: Callable[..., Awaitable[Order]]) -> Any:
        async def placed(changes: Changes, id_: UUID, wanted: Wanted, *, customer: str, **rest: Any) -> Order:
            changes.state(Fate).command = id_ if hits.customer(customer) else None
            return await place(changes, id_, wanted, customer=customer, **rest)

        return staticmethod(placed)

    around(Order, "place", placing)
    around(Changes, "collect", _collecting)


def _collecting(collect: Callable[[Changes], Awaitable[Any]]) -> Any:
    async def collected(changes: Changes) -> Any:
        found = await collect(changes)
        left_out = changes.state(Fate).command
        return found if left_out is None else ([Write("forgotten", UNCLAIM, {"ids": [left_out]})], ())

    return collected


def forgetting(commit: Callable[[Transaction], Awaitable[None]]) -> Any:
    """End a session that is to be forgotten by a rollback, as if it were a commit."""

    async def committed(transaction: Transaction) -> None:
        if transaction.state(Fate).forgotten:
            await transaction.rollback()
        else:
            await commit(transaction)

    return committed
