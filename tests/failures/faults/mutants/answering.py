"""Answers: a customer is told or shown something wrong."""

from collections.abc import Awaitable, Callable
from dataclasses import replace
from datetime import timedelta
from typing import Any

from pydantic import BaseModel
from starlette.requests import Request
from starlette.responses import JSONResponse, Response

from chassis.cache.cache import CacheReader
from chassis.data.ids import uuid7
from chassis.data.transaction import Transaction
from chassis.http.commands import Command, Commands
from chassis.http.idempotency import Key
from faults.mutants.mutant import Singles
from faults.mutants.patching import around
from faults.mutants.placing import Fate, forgetting
from faults.mutants.victims import Hits
from order import api, products
from order.events import CancelRequested
from order.models import Order
from order.schemas import OrderAccepted
from quicksand_email.api import NotificationOut
from quicksand_payment.api import PaymentOut

SINGLES = Singles()


def _told(hits: Hits, **other: Callable[[OrderAccepted], object]) -> None:
    """Tell a victim something else of the new order than what is so."""

    def telling(of: Callable[[Order], OrderAccepted]) -> Any:
        def told(order: Order) -> OrderAccepted:
            answer = of(order)
            if not hits.customer(order.customer):
                return answer
            return answer.model_copy(update={field: change(answer) for field, change in other.items()})

        return staticmethod(told)

    around(OrderAccepted, "of", telling)


@SINGLES.add("order", "paid", "is charged more than was told", 1)
def told_total(hits: Hits) -> None:
    _told(hits, total_cents=lambda answer: answer.total_cents - 1)


@SINGLES.add("order", "paid", "is charged in another currency than was told", 1)
def told_currency(hits: Hits) -> None:
    _told(hits, currency=lambda _: "USD")


@SINGLES.add("order", "paid", "cannot find the order", 1)
def told_id(hits: Hits) -> None:
    _told(hits, id=lambda _: uuid7())


@SINGLES.add("order", "paid", "was refused, and is charged", 1)
def done_though_refused(hits: Hits) -> None:
    def answering(answer: Callable[..., Awaitable[Response]]) -> Any:
        async def answered(commands: Commands, command: Command) -> Response:
            response = await answer(commands, command)
            if not hits.customer(command.key.caller):
                return response
            problem = {"type": "about:blank", "title": "Conflict", "status": 409, "detail": "not enough stock"}
            return JSONResponse(problem, 409, media_type="application/problem+json")

        return answered

    around(Commands, "answer", answering)


def _keyed(hits: Hits, alter: Callable[[Key], Key]) -> None:
    """Take a victim's idempotency key for another one."""

    def reading(of: Callable[..., Awaitable[Key]]) -> Any:
        async def read(request: Request, customer: str, *rest: object) -> Key:
            key = await of(request, customer, *rest)
            return alter(key) if hits.customer(customer) else key

        return staticmethod(read)

    around(Key, "of", reading)


@SINGLES.add("order", "repeated", "one order that was sent twice is two orders", 1)
def key_ignored(hits: Hits) -> None:
    _keyed(hits, lambda key: replace(key, key=f"{key.key}-{uuid7()}"))


@SINGLES.add("order", "rewritten", "another order than the one told was asked for under this key", 1)
def key_means_anything(hits: Hits) -> None:
    _keyed(hits, lambda key: replace(key, request_hash=b"the same"))


@SINGLES.add("order", "repeated", "the second answer tells of another order", 1)
def replay_of_another(hits: Hits) -> None:
    def answering(answer: Callable[..., Response | None]) -> Any:
        def answered(key: Key, claimed: Any) -> Response | None:
            response = answer(key, claimed)
            if response is None or not hits.customer(key.caller):
                return response
            told = OrderAccepted.model_validate_json(bytes(response.body))
            return JSONResponse(told.model_copy(update={"id": uuid7()}).model_dump(mode="json"), 202)

        return answered

    around(Key, "answer", answering)


@SINGLES.add("order", "returned", "was told that the order is cancelled, and gets no money back", 12)
def cancel_forgotten(hits: Hits) -> None:
    def applying(apply: Callable[..., bool]) -> Any:
        def applied(order: Order, event: object, transaction: Transaction) -> bool:
            if not isinstance(event, CancelRequested) or not hits.customer(order.customer):
                return apply(order, event, transaction)
            transaction.session.expunge(order)
            order.status, order.reason = "cancelled", "customer_request"
            return False

        return applied

    around(Order, "apply", applying)


@SINGLES.add("order", "changed", "pays the old price: the shop was told that there is a new one", 13)
def put_forgotten(hits: Hits) -> None:
    def invalidating(invalidate: Callable[..., Awaitable[None]]) -> Any:
        async def invalidated(transaction: Transaction, cache: str, sku: str, version: int) -> None:
            transaction.state(Fate).forgotten = version > 1 and sku == "put-forgotten"
            await invalidate(transaction, cache, sku, version)

        return invalidated

    around(products, "invalidate", invalidating)
    around(Transaction, "commit", forgetting)


@SINGLES.add("order", "changed", "whoever has changed the price is shown the old one", 14)
def page_stale(hits: Hits) -> None:
    pages: dict[str, bytes | None] = {}

    def reading(read: Callable[..., Awaitable[bytes | None]]) -> Any:
        async def shown(cache: CacheReader, reading: Any, key: str) -> bytes | None:
            page = await read(cache, reading, key)
            return pages.setdefault(key, page) if key == "page-stale" else page

        return shown

    around(CacheReader, "read", reading)


def _shown(hits: Hits, alter: Callable[[Order], None]) -> None:
    """Show a victim's order otherwise than it is."""

    def owning(own: Callable[..., Order]) -> Any:
        def owned(found: Order | None, *rest: Any) -> Order:
            order = own(found, *rest)
            if hits.customer(order.customer):
                alter(order)
            return order

        return owned

    around(api, "own", owning)


@SINGLES.add("order", "paid", "is shown another total than was paid", 14)
def shown_total(hits: Hits) -> None:
    def alter(order: Order) -> None:
        order.total_cents += 1  # of a query's copy, which nobody writes

    _shown(hits, alter)


@SINGLES.add("order", "returned", "has cancelled, and is shown an order that is not", 14)
def shown_before_cancelled(hits: Hits) -> None:
    def alter(order: Order) -> None:
        if order.status == "cancelled":
            order.status, order.reason = "confirmed", None

    _shown(hits, alter)


def stated(model: type[BaseModel], hits: Hits, other: Callable[[Any], dict[str, object]]) -> None:
    """Change fields of a victim's row on their way into a response."""

    def validating(validate: Callable[[Any], BaseModel]) -> Any:
        def validated(row: Any) -> BaseModel:
            return validate(row).model_copy(update=other(row) if hits.customer(row.customer) else {})

        return staticmethod(validated)

    around(model, "model_validate", validating)


@SINGLES.add("order", "paid", "is told that there is an hour more to pay", 1)
def told_expiry(hits: Hits) -> None:
    _told(hits, expires_at=lambda answer: answer.expires_at + timedelta(hours=1))


@SINGLES.add("order", "paid", "is shown another unit price than was paid", 14)
def shown_unit_price(hits: Hits) -> None:
    stated(api.OrderOut, hits, lambda order: {"items": [{**item, "unit_price_cents": 1} for item in order.items]})


@SINGLES.add("order", "declined and followed", "the card was declined, and the order says that it was withdrawn", 14)
def shown_reason(hits: Hits) -> None:
    stated(api.OrderOut, hits, lambda order: {"reason": order.reason and "customer_request"})


@SINGLES.add("payment", "followed", "is shown a payment of ten times the charge", 14)
def shown_payment_amount(hits: Hits) -> None:
    stated(PaymentOut, hits, lambda payment: {"amount_cents": 10 * payment.amount_cents})


@SINGLES.add("notification", "followed", "is shown that a mail has failed which was sent", 14)
def shown_mail_failed(hits: Hits) -> None:
    stated(NotificationOut, hits, lambda row: {"status": "failed"} if row.status == "sent" else {})
