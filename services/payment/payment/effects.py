"""The payment service's calls to the provider: a charge, a check of one that waits, and a void or refund to compensate.

Each outcome is one transaction. The calls of one payment run one after the other, so no outcome is out of date.
"""

from typing import Literal, TypeVar

from chassis.data import Changes, ParkError
from chassis.effects import Attempt, Effect, Performer, RetryableError, request
from chassis.messaging import emit
from chassis.resilience import Guard
from chassis.telemetry import get_logger
from payment import metrics
from payment.events import (
    ActionRequired,
    CallRejected,
    ChargeCaptured,
    ChargeCreated,
    ChargeDeclined,
    ChargeGivenUp,
    ChargeRefunded,
    ChargeVoided,
    PaymentActionRequired,
    PaymentCaptured,
    PaymentDeclined,
    PaymentRefunded,
    PaymentVoided,
    RefundFailed,
    RefundPending,
)
from payment.gateway import Action, Charge, Gateway, RejectedError
from payment.models import Payment
from payment.polling import Waiting

MAX_FAILED_REFUNDS = 3  # then the card is probably closed, and a person must find another way to pay the customer
GIVEN_BACK = ("refunded", "voided")


class ChargeCard(Effect, kind="charge"):
    """Take the money."""

    amount_cents: int
    currency: str
    payment_token: str
    provider_id: str | None = None


class VoidCharge(Effect, kind="void"):
    """Make sure that no money is taken, or stays taken."""

    provider_id: str | None = None


class RefundCharge(Effect, kind="refund"):
    """Give the money back."""

    provider_id: str | None = None


class CheckCharge(Effect, kind="check"):
    """Ask the provider what has become of the charge. `polls` is the number of polls since the last change."""

    provider_id: str | None = None
    trigger: Literal["webhook", "poll"] = "poll"
    polls: int = 0


Charged = ChargeCreated | ActionRequired | ChargeCaptured | ChargeDeclined | ChargeGivenUp | CallRejected
Refunded = ChargeRefunded | RefundPending | RefundFailed | CallRejected
Voided = ChargeVoided | Refunded
EffectT = TypeVar("EffectT", bound=Effect)
OutcomeT = TypeVar("OutcomeT")


class ProviderCall(Performer[EffectT, OutcomeT]):
    """What calls to the provider share: their outcome moves the payment, and its new status says what follows."""

    def __init__(self, provider: Gateway, guard: Guard, waiting: Waiting | None = None) -> None:
        super().__init__(guard)
        self._provider = provider
        self._waiting = waiting or Waiting()

    async def apply_outcome(self, attempt: Attempt, outcome: OutcomeT, changes: Changes) -> None:
        self._move(await changes.locked_or_draft(Payment, attempt.aggregate_id), outcome, changes)

    def _move(self, payment: Payment, event: object, changes: Changes) -> None:
        order_waits = payment.status == "voiding" and payment.given_up
        if not payment.apply(event, changes):
            return
        if order_waits:  # the void has made sure that the order is not paid, whatever becomes of a refund
            emit(changes, payment, PaymentDeclined.of(payment))
        else:
            self._publish(payment, event, changes)
        self._request_next(payment, event, changes)

    def _publish(self, payment: Payment, event: object, changes: Changes) -> None:
        match payment.status, event:
            case "requires_action", ActionRequired(url=url, client_secret=secret):
                action = {"url": url, "client_secret": secret, "ttl_seconds": self._waiting.action_ttl_seconds}
                emit(changes, payment, PaymentActionRequired.of(payment, **action))
            case "captured", _:
                emit(changes, payment, PaymentCaptured.of(payment))
            case "declined", _:
                emit(changes, payment, PaymentDeclined.of(payment))
            case "voided", _:
                emit(changes, payment, PaymentVoided.of(payment))
            case "refunded", _:
                emit(changes, payment, PaymentRefunded.of(payment))

    def _request_next(self, payment: Payment, event: object, changes: Changes) -> None:
        match payment.status, event:
            case "pending", ChargeCreated(provider_id=id_, payment_token=token):
                cents, currency = payment.amount_cents, payment.currency
                charge = ChargeCard(amount_cents=cents, currency=currency, payment_token=token, provider_id=id_)
                # Creating a charge succeeds with any card, and must not hide that this step keeps failing.
                request(changes, payment, charge, tenant=f"{payment.customer}/confirmation")
            case "voiding", _:
                request(changes, payment, VoidCharge(provider_id=payment.provider_id), supersedes=CheckCharge)
            case "refunding", _:
                request(changes, payment, RefundCharge(provider_id=payment.provider_id), supersedes=CheckCharge)
            case "requires_action" | "refund_pending", _:
                self._waiting.poll_later(changes, payment)


class Charger(ProviderCall[ChargeCard, Charged]):
    """Takes the money. Given up by a deadline, and then voided, because the outcome of a timeout is unknown."""

    effect = ChargeCard

    def __init__(
        self,
        provider: Gateway,
        guard: Guard,
        give_up_seconds: float | None,
        waiting: Waiting | None = None,
        *,
        retry_for_seconds: float | None = None,
    ) -> None:
        super().__init__(provider, guard, waiting)
        self.give_up_seconds = give_up_seconds
        self.retry_for_seconds = retry_for_seconds

    async def perform(self, effect: ChargeCard, attempt: Attempt) -> Charged:
        """The call. What the provider rejects at once counts as declined; its answer is for the log only."""
        body = effect.model_dump(exclude={"provider_id"})
        try:
            charge = await self._provider.charge(attempt.subject, body, effect.provider_id)
        except RejectedError as error:
            get_logger().warning("the provider rejected a charge", attempt=attempt.tries, reason=str(error))
            # Later it says nothing of the attempts before: one may have taken the money, and its answer was lost.
            return ChargeDeclined("rejected") if attempt.tries == 1 else ChargeGivenUp()
        match charge.status:
            case "captured":
                return ChargeCaptured(charge.id)
            case "declined":
                return _declined(charge)
            case "requires_action":
                action = charge.action or Action()
                return ActionRequired(charge.id, action.url, action.client_secret)
            case "created" if charge.id and not effect.provider_id:
                return ChargeCreated(charge.id, effect.payment_token)
            case "created" | "processing":
                raise _unfinished(charge)
        return CallRejected(f"the charge is {charge.status} already")

    async def give_up(self, attempt: Attempt, changes: Changes) -> None:
        """Nobody knows whether the provider took the money: make sure that nothing was or will be taken."""
        await self.apply_outcome(attempt, ChargeGivenUp(), changes)


class Voider(ProviderCall[VoidCharge, Voided]):
    """Makes sure that nothing stays taken. Never given up."""

    effect = VoidCharge

    async def perform(self, effect: VoidCharge, attempt: Attempt) -> Voided:
        try:
            charge = await self._provider.void(attempt.subject, effect.provider_id)
        except RejectedError as error:
            return CallRejected(str(error))
        return ChargeVoided() if charge.status in ("voided", "declined", "refunded") else _refunded(charge)


class Refunder(ProviderCall[RefundCharge, Refunded]):
    """Gives the money back. Never given up."""

    effect = RefundCharge

    async def perform(self, effect: RefundCharge, attempt: Attempt) -> Refunded:
        try:
            return _refunded(await self._provider.refund(attempt.subject, effect.provider_id))
        except RejectedError as error:
            return CallRejected(str(error))


class Checker(ProviderCall[CheckCharge, Charge | None]):
    """Reads the charge after a webhook or a poll."""

    effect = CheckCharge

    async def perform(self, effect: CheckCharge, attempt: Attempt) -> Charge | None:
        """A rejected check is not retried, because that would block the payment's void or refund."""
        try:
            return await self._provider.look_up(attempt.subject, effect.provider_id)
        except RejectedError as error:
            get_logger().warning("the provider rejected a check", reason=str(error))
            return None

    async def apply_outcome(self, attempt: Attempt, outcome: Charge | None, changes: Changes) -> None:
        """Move the payment if the charge has changed. Poll again if it still waits.

        Raises `ParkError` if a webhook's charge is unreadable, and no poll follows: it may report a failed refund.
        """
        payment, check = await changes.locked_or_draft(Payment, attempt.aggregate_id), self.read(attempt)
        if outcome and (event := _change(payment.status, outcome)):
            self._move(payment, event, changes)
            changes.state(metrics.Updates).append(check.trigger)
        elif self._waiting.has_expired(payment, check.polls):
            self._move(payment, ChargeGivenUp(unconfirmed=True), changes)
        elif payment.waiting_for:
            self._waiting.poll_later(changes, payment, check.polls)
        elif not outcome and check.trigger == "webhook" and check.provider_id and payment.status in GIVEN_BACK:
            advice = "check the API key and its account, then replay"
            raise ParkError(f"the provider sent a webhook for {check.provider_id}, but does not show it: {advice}")


def _change(status: str, charge: Charge) -> object | None:
    """What has happened to a payment in this status. In the others a call is pending, whose outcome will tell."""
    match status, charge.status:
        case "requires_action", "captured":
            return ChargeCaptured(charge.id)
        case "requires_action", "declined" | "voided":
            return _declined(charge)
        case "requires_action", "refund_pending" | "refund_failed" | "refunded":  # by hand, or before a restore
            return ChargeGivenUp()
        case ("refund_pending", "refunded" | "voided") | ("refund_pending" | "refunded" | "voided", "refund_failed"):
            return _refunded(charge)
    return None


def _declined(charge: Charge) -> ChargeDeclined:
    return ChargeDeclined(charge.decline_reason or "no reason given", charge.id)


def _refunded(charge: Charge) -> Refunded:
    """How far the money is on its way back. Raises `RetryableError` if no refund has begun."""
    match charge.status:
        case "refunded" | "voided":
            return ChargeRefunded()
        case "refund_pending":
            return RefundPending()
        case "refund_failed" if charge.failed_refunds < MAX_FAILED_REFUNDS:
            return RefundFailed()
        case "refund_failed":
            return CallRejected(f"{charge.failed_refunds} refunds have failed: refund it at the provider, then replay")
    raise _unfinished(charge)


def _unfinished(charge: Charge) -> RetryableError:
    return RetryableError(f"the charge is still {charge.status}", alive=True)
