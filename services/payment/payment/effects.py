"""What the payment service asks of the provider: a charge; as compensation, its void or refund.

Each result is one transaction.
"""

from typing import TypeVar

from chassis.data import Changes
from chassis.effects import Attempt, Effect, Performer, request
from chassis.messaging import emit
from chassis.resilience import Guard
from chassis.telemetry import get_logger
from payment.events import (
    CallRejected,
    ChargeCaptured,
    ChargeDeclined,
    ChargeGivenUp,
    ChargeRefunded,
    ChargeVoided,
    PaymentCaptured,
    PaymentDeclined,
    PaymentRefunded,
    PaymentVoided,
)
from payment.models import Payment
from payment.provider import Provider, RejectedError


class ChargeCard(Effect, kind="charge"):
    """Take the money."""

    amount_cents: int
    currency: str
    payment_token: str


class VoidCharge(Effect, kind="void"):
    """Make sure that no money is taken, or stays taken."""


class RefundCharge(Effect, kind="refund"):
    """Give the money back."""


Charged = ChargeCaptured | ChargeDeclined | ChargeGivenUp | CallRejected
EffectT = TypeVar("EffectT", bound=Effect)
OutcomeT = TypeVar("OutcomeT")


class ProviderCall(Performer[EffectT, OutcomeT]):
    """What calls to the provider share: their outcome moves the payment, and its new status says what follows."""

    def __init__(self, provider: Provider, guard: Guard) -> None:
        super().__init__(guard)
        self._provider = provider

    async def apply_outcome(self, attempt: Attempt, outcome: OutcomeT, changes: Changes) -> None:
        """Tell of it, or void what was given up."""
        payment = await changes.locked_or_draft(Payment, attempt.aggregate_id)
        if not payment.apply(outcome, changes):
            return
        match payment.status:
            case "captured":
                emit(changes, payment, PaymentCaptured.of(payment))
            case "voiding":
                request(changes, payment, VoidCharge())
            case "voided" if not payment.given_up:
                emit(changes, payment, PaymentVoided.of(payment))
            case "declined" | "voided":  # where we gave up ourselves, the order still waits for an answer
                emit(changes, payment, PaymentDeclined.of(payment))
            case "refunded":
                emit(changes, payment, PaymentRefunded.of(payment))


class Charger(ProviderCall[ChargeCard, Charged]):
    """Takes the money. Given up by a deadline, and then voided, because the outcome of a time-out is unknown."""

    effect = ChargeCard

    def __init__(self, provider: Provider, guard: Guard, give_up_seconds: float) -> None:
        super().__init__(provider, guard)
        self.give_up_seconds = give_up_seconds

    async def perform(self, effect: ChargeCard, attempt: Attempt) -> Charged:
        """The call. What the provider rejects at once counts as declined; its answer is for the log only."""
        try:
            charge = await self._provider.charge(attempt.subject, effect.model_dump())
        except RejectedError as error:
            get_logger().warning("the provider rejected a charge", attempt=attempt.tries, reason=str(error))
            # Later it says nothing of the attempts before: one may have taken the money, and its answer was lost.
            return ChargeDeclined("rejected") if attempt.tries == 1 else ChargeGivenUp()
        match charge.status:
            case "captured":
                return ChargeCaptured()
            case "declined":
                return ChargeDeclined(charge.decline_reason or "no reason given")
        return CallRejected(f"the charge is {charge.status} already")

    async def give_up(self, attempt: Attempt, changes: Changes) -> None:
        """Nobody knows whether the provider took the money: make sure that nothing was or will be taken."""
        await self.apply_outcome(attempt, ChargeGivenUp(), changes)


class Voider(ProviderCall[VoidCharge, ChargeVoided | CallRejected]):
    """Makes sure that nothing stays taken. Never given up."""

    effect = VoidCharge

    async def perform(self, effect: VoidCharge, attempt: Attempt) -> ChargeVoided | CallRejected:
        try:
            await self._provider.void(attempt.subject)
        except RejectedError as error:
            return CallRejected(str(error))
        return ChargeVoided()


class Refunder(ProviderCall[RefundCharge, ChargeRefunded | CallRejected]):
    """Gives the money back. Never given up."""

    effect = RefundCharge

    async def perform(self, effect: RefundCharge, attempt: Attempt) -> ChargeRefunded | CallRejected:
        try:
            await self._provider.refund(attempt.subject)
        except RejectedError as error:
            return CallRejected(str(error))
        return ChargeRefunded()
