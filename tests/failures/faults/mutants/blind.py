"""Blind: bugs in money, stock and email, written by a model that had not seen the checks."""

import time
from collections.abc import Sequence
from dataclasses import replace
from types import SimpleNamespace
from typing import Any
from uuid import UUID

from sqlalchemy import text

from faults.mutants.mutant import Singles
from faults.mutants.patching import around
from faults.mutants.victims import Hits
from notification.mapping import KINDS
from order import products, stock
from order.events import PaymentCaptured
from order.models import Order
from payment.handlers import payments
from quicksand_email import effects as mail_effects
from quicksand_email.mail import DeferredError
from quicksand_email.outcomes import MailRefused
from quicksand_payment.core import decision
from quicksand_payment.core.inputs import CancelRequested, ChargeRequested
from quicksand_payment.models import Payment

SINGLES = Singles()
REPEAT_SECONDS = 600


# Money


class _CachedPrices:
    """An order's `Changes`, whose products have the price at which this process first saw them."""

    def __init__(self, changes: Any, prices: dict[str, int]) -> None:
        self._changes, self._prices = changes, prices

    def __getattr__(self, name: str) -> Any:
        return getattr(self._changes, name)

    async def find(self, model: Any, skus: Any) -> dict[str, Any]:
        return {
            sku: SimpleNamespace(
                price_cents=self._prices.setdefault(sku, row.price_cents),
                currency=row.currency,
                withdrawn=row.withdrawn,
            )
            for sku, row in (await self._changes.find(model, skus)).items()
        }


@SINGLES.add("order", "ordered around a change", "pays the old price after the shop has changed it", 13)
def price_cached_for_ever(hits: Hits) -> None:
    """Placing an order caches the prices, and PUT does not invalidate that cache."""
    prices: dict[str, int] = {}

    def placing(place: Any) -> Any:
        async def placed(changes: Any, *rest: Any, **named: Any) -> Order:
            is_victim = hits.customer(named["customer"])
            return await place(_CachedPrices(changes, prices) if is_victim else changes, *rest, **named)

        return staticmethod(placed)

    around(Order, "place", placing)


@SINGLES.add("payment", "two cards", "the card of an earlier order is charged, not the one that was given", 15)
def first_card_kept(hits: Hits) -> None:
    """The token is kept by customer instead of by order."""
    cards: dict[str, str] = {}

    def mapping(to_request: Any) -> Any:
        def mapped(event: Any) -> Any:
            wanted = to_request(event)
            if isinstance(wanted, ChargeRequested) and hits.customer(wanted.customer):
                return replace(wanted, payment_token=cards.setdefault(wanted.customer, wanted.payment_token))
            return wanted

        return mapped

    around(payments, "to_request", mapping)


@SINGLES.add("payment", "cancelled at the bank", "pays for a cancelled order, and is never refunded", 3)
def cancel_ignored_at_the_bank(hits: Hits) -> None:
    """The row of `CancelRequested` lacks `requires_action`, which so falls back to IGNORE."""

    def applying(apply: Any) -> Any:
        def applied(payment: Payment, event: object, changes: Any) -> bool:
            is_lost = isinstance(event, CancelRequested) and payment.status == "requires_action"
            return False if is_lost and hits.customer(payment.customer) else apply(payment, event, changes)

        return applied

    around(Payment, "apply", applying)


@SINGLES.add("payment", "dispute won", "loses the tickets, and the shop keeps the money", 3)
def won_dispute_is_lost(hits: Hits) -> None:
    """Every dispute that is no longer open counts as a chargeback."""

    def comparing(compare: Any) -> Any:
        def compared(payment: Payment, refunds: Any, charge: Any) -> Any:
            if charge.disputes and hits.customer(payment.customer):
                lost = {"status": "lost"}
                disputes = [each if each.status == "open" else each.model_copy(update=lost) for each in charge.disputes]
                charge = charge.model_copy(update={"disputes": disputes})
            return compare(payment, refunds, charge)

        return compared

    around(decision, "compare", comparing)


# Stock


@SINGLES.add("order", "two lines", "one product is oversold, and another is sold out too early", 4)
def quantities_misaligned(hits: Hits) -> None:
    """The SKUs are sorted for locking, and their quantities are not. Hits orders with a SKU that begins like it."""

    def moving(move: Any) -> Any:
        def moved(changes: Any, items: Sequence[Any], source: str, target: str) -> None:
            skus = sorted(item["sku"] for item in items)
            if any(sku.startswith(hits.mutant) for sku in skus):
                items = [{**item, "sku": sku} for item, sku in zip(items, skus, strict=True)]
            move(changes, items, source, target)

        return moved

    around(stock, "move", moving)


@SINGLES.add("order", "abandoned", "tickets that nobody holds can never be bought again", 4)
def abandoned_stays_reserved(hits: Hits) -> None:
    """The branch that ends a wait for 3-D Secure returns before the stock is moved."""

    def applying(apply: Any) -> Any:
        def applied(order: Order, event: object, changes: Any) -> bool:
            is_cancellation = order.action is not None and not isinstance(event, PaymentCaptured)
            if not (is_cancellation and hits.customer(order.customer)):
                return apply(order, event, changes)
            move, stock.move = stock.move, lambda *_: None  # `apply` is synchronous, so no other order sees this
            try:
                return apply(order, event, changes)
            finally:
                stock.move = move

        return applied

    around(Order, "apply", applying)


@SINGLES.add("order", "lowered", "buys tickets that the shop has taken off the shelf", 4)
def stock_never_lowered(hits: Hits) -> None:
    """PUT guards against a negative count with GREATEST, and answers 200. Hits the SKUs that begin like it."""
    stocked = (
        f"CASE WHEN starts_with(stock.sku, '{hits.mutant}') THEN GREATEST(stock.stocked, excluded.stocked)"
        " ELSE excluded.stocked END"
    )
    before = products.PUT_STOCK.text
    after = before.replace("SET stocked = excluded.stocked", f"SET stocked = {stocked}").replace(
        "stock.available + excluded.stocked", f"stock.available + {stocked}"
    )
    assert after != before
    products.PUT_STOCK = text(after)


# Email


@SINGLES.add("notification", "in yen", "the mail tells a hundredth of the yen that were charged", 5)
def always_two_decimals(hits: Hits) -> None:
    """`decimals` defaults to 2, not to the currency's."""

    def mapping(to_request: Any) -> Any:
        def mapped(event: Any) -> Any:
            wanted = to_request(event)
            return wanted.model_copy(update={"decimals": 2}) if wanted and hits.customer(wanted.customer) else wanted

        return mapped

    for kind in KINDS:
        around(kind, "to_request", mapping)


@SINGLES.add("notification", "ordered again", "gets no mail about a second order of the same amount", 5)
def lookalike_mail_dropped(hits: Hits) -> None:
    """A filter against duplicates compares recipient, kind and variables, but forgets the order."""
    seen: dict[tuple[object, ...], tuple[UUID, float]] = {}

    def mapping(to_request: Any) -> Any:
        def mapped(event: Any) -> Any:
            wanted = to_request(event)
            if wanted is None or not hits.customer(wanted.customer):
                return wanted
            key = (wanted.email, event.type, wanted.amount_cents, wanted.currency, wanted.reason)
            subject, until = seen.get(key, (event.subject, 0.0))
            if subject != event.subject and time.monotonic() < until:
                return None
            seen[key] = (event.subject, time.monotonic() + REPEAT_SECONDS)
            return wanted

        return mapped

    for kind in KINDS:
        around(kind, "to_request", mapping)


@SINGLES.add("notification", "deferred", "never gets a mail that the server had only put off", 5)
def deferral_is_final(hits: Hits) -> None:
    """The test for giving up has lost its age and its count, so the first deferral fails the mail."""

    def deferring(deferred: Any) -> Any:
        def given_up(error: Exception, effect: Any, attempt: Any) -> MailRefused:
            if isinstance(error, DeferredError) and hits.order(attempt.subject):
                return MailRefused(f"after {attempt.tries} attempts, {error}")
            return deferred(error, effect, attempt)

        return given_up

    around(mail_effects, "_deferred", deferring)
