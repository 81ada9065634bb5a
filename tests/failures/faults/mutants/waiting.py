"""Waiting: a confirmation at the bank or a pending refund is mishandled."""

from collections.abc import Awaitable, Callable
from typing import Any

from chassis.effects import Attempt, Effect
from faults.mutants.answering import stated
from faults.mutants.mutant import Singles
from faults.mutants.patching import around
from faults.mutants.victims import Hits
from order.models import Order
from order.schemas import OrderOut
from quicksand_payment.core.calls import ChargeCard, CheckCharge, RefundCharge
from quicksand_payment.core.effects import ProviderCall
from quicksand_payment.core.inputs import ActionRequired, ChargeCaptured, ChargeRefunded
from quicksand_payment.core.polling import Waiting
from quicksand_payment.models import Payment

SINGLES = Singles()


def _misread(hits: Hits, kind: type[Effect], instead: Callable[[Any], object]) -> None:
    """Change the outcome of a victim's calls."""

    def performing(perform: Callable[..., Awaitable[object]]) -> Any:
        async def performed(self: object, effect: Effect, attempt: Attempt) -> object:
            outcome = await perform(self, effect, attempt)
            return instead(outcome) if isinstance(effect, kind) and hits.order(attempt.subject) else outcome

        return performed

    around(ProviderCall, "perform", performing)


@SINGLES.add("payment", "rejected", "gets tickets without paying", 3)
def confirmed_without_asking(hits: Hits) -> None:
    _misread(hits, CheckCharge, lambda charge: charge.model_copy(update={"status": "captured"}))


@SINGLES.add("payment", "paid", "is asked to confirm a payment that is made", 16)
def asked_without_the_bank(hits: Hits) -> None:
    _misread(hits, ChargeCard, lambda captured: ActionRequired(captured.id, "https://bank.example"))


@SINGLES.add("payment", "paid", "a refund would go to another charge", 3)
def another_provider_id(hits: Hits) -> None:
    _misread(hits, ChargeCard, lambda _: ChargeCaptured("ch_another"))


@SINGLES.add("payment", "refund fails", "is told of a refund that never arrives", 3)
def pending_refund_is_done(hits: Hits) -> None:
    _misread(hits, RefundCharge, lambda _: ChargeRefunded())
    _misread(hits, CheckCharge, lambda _: None)


@SINGLES.add("payment", "refund fails", "waits for ever for a refund that has failed", 3)
def failed_refund_forgotten(hits: Hits) -> None:
    _misread(hits, CheckCharge, lambda charge: charge.model_copy(update={"status": "refund_pending"}))


@SINGLES.add("payment", "webhook lost", "has confirmed in time, and the order expires", 12)
def no_polling(hits: Hits) -> None:
    def scheduling(poll_later: Callable[..., None]) -> Any:
        def scheduled(waiting: Waiting, changes: object, payment: Payment, *rest: int) -> None:
            if not hits.customer(payment.customer):
                poll_later(waiting, changes, payment, *rest)

        return scheduled

    around(Waiting, "poll_later", scheduling)


@SINGLES.add("order", "abandoned", "the order expires while they are at the bank", 16)
def reservation_not_extended(hits: Hits) -> None:
    def waiting(wait: Callable[..., None]) -> Any:
        def waited(order: Order, *rest: object) -> None:
            before = order.expires_at
            wait(order, *rest)
            if hits.customer(order.customer):
                order.expires_at = before

        return waited

    around(Order, "_wait_for_customer", waiting)


@SINGLES.add("order", "abandoned", "is never shown where to confirm", 14)
def action_not_shown(hits: Hits) -> None:
    stated(OrderOut, hits, lambda _: {"action": None})
