"""The payment service's calls to the provider: a charge, a check of its status, and voids and refunds to compensate.

Each call is an effect (a durable job). Its performer makes the call, and applies the outcome in one transaction. The
calls of one payment run one after the other, so no outcome is out of date.
"""

from contextlib import suppress
from typing import Any, Literal, Self, TypeVar
from uuid import UUID

from sqlalchemy import select

from chassis.data import Changes, ParkError, Transaction
from chassis.effects import Attempt, Effect, Performer, RetryableError, request
from chassis.messaging import emit
from chassis.resilience import Guard
from chassis.telemetry import get_logger
from payment import metrics
from payment.gateway import Action, Charge, ConflictError, Gateway, RejectedError
from payment.inputs import (
    ActionRequired,
    CallRejected,
    ChargeCaptured,
    ChargeCreated,
    ChargeDeclined,
    ChargeGivenUp,
    ChargeRefunded,
    ChargeVoided,
    RefundedInParts,
    RefundFailed,
    RefundPending,
)
from payment.models import Payment, Refund
from payment.polling import Waiting
from payment.published import (
    PaymentActionRequired,
    PaymentCaptured,
    PaymentCardSaved,
    PaymentDeclined,
    PaymentPartiallyRefunded,
    PaymentRefunded,
    PaymentVoided,
)

MAX_FAILED_REFUNDS = 3  # after this many, the card is probably closed, and a person must repay the customer another way
GIVEN_BACK = ("refunded", "voided")


class ChargeCard(Effect, kind="charge"):
    """Charge a card."""

    amount_cents: int
    currency: str
    payment_token: str
    provider_id: str | None = None
    save_card: bool = False
    off_session: bool = False

    @classmethod
    def of(cls, payment: Payment, payment_token: str, *, save_card: bool) -> Self:
        return cls(
            amount_cents=payment.amount_cents,
            currency=payment.currency,
            payment_token=payment_token,
            provider_id=payment.provider_id,
            save_card=save_card,
            off_session=payment.off_session,
        )

    def body(self) -> dict[str, Any]:
        """Return the `body` argument for `Gateway.charge`."""
        return self.model_dump(exclude={"provider_id"}, exclude_defaults=True)


class VoidCharge(Effect, kind="void"):
    """Cancel the charge, or refund it if it was captured."""

    provider_id: str | None = None


class RefundCharge(Effect, kind="refund"):
    """Refund what is left of the charge."""

    provider_id: str | None = None


class RefundPart(Effect, kind="refund_part"):
    """Make a partial refund."""

    provider_id: str | None
    refund_id: UUID
    amount_cents: int

    @classmethod
    def of(cls, payment: Payment, refund: Refund) -> Self:
        return cls(provider_id=payment.provider_id, refund_id=refund.id, amount_cents=refund.amount_cents)


class CheckCharge(Effect, kind="check"):
    """Read the charge's status. `polls` is the number of polls since the last change."""

    provider_id: str | None = None
    trigger: Literal["webhook", "poll"] = "poll"
    polls: int = 0


Charged = ChargeCreated | ActionRequired | ChargeCaptured | ChargeDeclined | ChargeGivenUp | CallRejected
Refunded = ChargeRefunded | RefundPending | RefundFailed | CallRejected
Voided = ChargeVoided | Refunded
EffectT = TypeVar("EffectT", bound=Effect)
OutcomeT = TypeVar("OutcomeT")


class ProviderCall(Performer[EffectT, OutcomeT]):
    """The base of the performers. An outcome changes the payment's status, which decides the events and next calls."""

    def __init__(self, provider: Gateway, guard: Guard, waiting: Waiting | None = None) -> None:
        super().__init__(guard)
        self._provider = provider
        self._waiting = waiting or Waiting()

    async def apply_outcome(self, attempt: Attempt, outcome: OutcomeT, changes: Transaction) -> None:
        self._move(await changes.locked_or_draft(Payment, attempt.aggregate_id), outcome, changes)

    def _move(self, payment: Payment, event: object, changes: Changes) -> None:
        timed_out = payment.status == "voiding" and payment.given_up
        if not payment.apply(event, changes):
            return
        # Publish the decline of a given-up charge only now that it is voided, even if a refund is still pending.
        if timed_out:
            emit(changes, payment, PaymentDeclined.of(payment))
        else:
            self._publish(payment, event, changes)
        self._request_next(payment, event, changes)

    def _publish(self, payment: Payment, event: object, changes: Changes) -> None:
        match payment.status, event:
            case "requires_action", ActionRequired(url=url, client_secret=secret):
                action = {"url": url, "client_secret": secret, "ttl_seconds": self._waiting.ttl_seconds(payment)}
                emit(changes, payment, PaymentActionRequired.of(payment, **action))
            case "captured", ChargeCaptured(saved_card=token):
                if token:
                    emit(changes, payment, PaymentCardSaved.of(payment, payment_token=token))
                emit(changes, payment, PaymentCaptured.of(payment))
            case "declined", _:
                emit(changes, payment, PaymentDeclined.of(payment))
            case "voided", _:
                emit(changes, payment, PaymentVoided.of(payment))
            case "refunded", _:
                emit(changes, payment, PaymentRefunded.of(payment))

    def _request_next(self, payment: Payment, event: object, changes: Changes) -> None:
        match payment.status, event:
            case "pending", ChargeCreated(payment_token=token, save_card=save_card):
                charge = ChargeCard.of(payment, token, save_card=save_card)
                # Failures are tracked per `tenant`. Give this second call a separate one, because the first call
                # succeeds with any card, and would hide that the customer's confirmations keep failing.
                request(changes, payment, charge, tenant=f"{payment.customer}/confirmation")
            case "voiding", _:
                request(changes, payment, VoidCharge(provider_id=payment.provider_id), supersedes=CheckCharge)
            case "refunding", _:
                request(changes, payment, RefundCharge(provider_id=payment.provider_id), supersedes=CheckCharge)
            case _ if payment.waiting_for:
                self._waiting.poll_later(changes, payment)

    async def _update_parts(self, payment: Payment, charge: Charge, transaction: Transaction) -> None:
        """Bring the payment's partial refunds up to date with the charge."""
        for refund in await transaction.scalars(select(Refund).filter_by(payment_id=payment.id).order_by(Refund.key)):
            part = charge.parts.get(refund.id)
            if part and part.status == "succeeded":
                _set_status(refund, "succeeded", payment, transaction)
            elif charge.status in GIVEN_BACK:
                _set_status(refund, "included", payment, transaction)
            elif part:
                _set_status(refund, "pending", payment, transaction)
                if part.status == "failed" and payment.status == "captured":
                    if part.failures >= MAX_FAILED_REFUNDS:
                        advice = "make it at the provider and replay, or cancel the subject"
                        raise ParkError(f"the partial refund {refund.id} has failed {part.failures} times: {advice}")
                    request(transaction, payment, RefundPart.of(payment, refund))
        if payment.status == "captured" and payment.refunded_cents == payment.amount_cents:
            self._move(payment, RefundedInParts(), transaction)


class Charger(ProviderCall[ChargeCard, Charged]):
    """Charges a card. After the deadline the charge is voided, because a call that timed out may have taken money."""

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
        """A rejection of the first attempt is a decline. Its text is only logged, and not shown to the customer."""
        if (effect.save_card or effect.off_session) and not self._provider.saves_cards:
            return CallRejected("the gateway saves no cards: implement that and set its saves_cards, then replay")
        try:
            charge = await self._provider.charge(attempt.subject, effect.body(), effect.provider_id)
        except ConflictError as error:
            return CallRejected(str(error))
        except RejectedError as error:
            get_logger().warning("the provider rejected a charge", attempt=attempt.tries, reason=str(error))
            # After a retry, void instead of declining: an earlier attempt may have taken the money and lost its
            # response.
            return ChargeDeclined("rejected") if attempt.tries == 1 else ChargeGivenUp()
        return _charged(charge, effect)

    async def give_up(self, attempt: Attempt, changes: Transaction) -> None:
        """The provider may have taken the money, so the charge is voided."""
        await self.apply_outcome(attempt, ChargeGivenUp(), changes)


class Voider(ProviderCall[VoidCharge, Voided]):
    """Voids a charge. It is retried without a deadline."""

    effect = VoidCharge

    async def perform(self, effect: VoidCharge, attempt: Attempt) -> Voided:
        try:
            charge = await self._provider.void(attempt.subject, effect.provider_id)
        except RejectedError as error:
            return CallRejected(str(error))
        return ChargeVoided() if charge.status in ("voided", "declined", "refunded") else _refunded(charge)


class Refunder(ProviderCall[RefundCharge, Refunded]):
    """Refunds what is left of a charge. It is retried without a deadline."""

    effect = RefundCharge

    async def perform(self, effect: RefundCharge, attempt: Attempt) -> Refunded:
        try:
            return _refunded(await self._provider.refund(attempt.subject, effect.provider_id))
        except RejectedError as error:
            return CallRejected(str(error))


class PartRefunder(ProviderCall[RefundPart, Charge | CallRejected]):
    """Makes a partial refund. It is retried without a deadline."""

    effect = RefundPart

    async def perform(self, effect: RefundPart, attempt: Attempt) -> Charge | CallRejected:
        key, id_ = attempt.subject, effect.provider_id
        try:
            return await self._provider.refund_part(key, id_, effect.refund_id, effect.amount_cents)
        except RejectedError as error:
            with suppress(RejectedError):  # a person may have refunded the whole charge
                if (charge := await self._provider.look_up(key, id_)) and charge.status in GIVEN_BACK:
                    return charge
            return CallRejected(str(error))

    async def apply_outcome(self, attempt: Attempt, outcome: Charge | CallRejected, changes: Transaction) -> None:
        if isinstance(outcome, CallRejected):
            raise ParkError(f"the partial refund {self.read(attempt).refund_id} was rejected: {outcome.reason}")
        payment = await changes.locked_or_draft(Payment, attempt.aggregate_id)
        await self._update_parts(payment, outcome, changes)
        if payment.waiting_for:
            self._waiting.poll_later(changes, payment)


class Checker(ProviderCall[CheckCharge, Charge | None]):
    """Reads the charge after a webhook or a poll."""

    effect = CheckCharge

    async def perform(self, effect: CheckCharge, attempt: Attempt) -> Charge | None:
        """Look the charge up. A rejected check is not retried, because retries would block a void or refund."""
        try:
            return await self._provider.look_up(attempt.subject, effect.provider_id)
        except RejectedError as error:
            get_logger().warning("the provider rejected a check", reason=str(error))
            return None

    async def apply_outcome(self, attempt: Attempt, outcome: Charge | None, changes: Transaction) -> None:
        """Move the payment if the charge has changed. Poll again if it still waits.

        Raises `ParkError` if a webhook's charge is unreadable, and no poll follows: it may report a failed refund.
        """
        payment, check = await changes.locked_or_draft(Payment, attempt.aggregate_id), self.read(attempt)
        if outcome and payment.has_parts:
            await self._update_parts(payment, outcome, changes)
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


def _charged(charge: Charge, effect: ChargeCard) -> Charged:
    """Translate the provider's charge into an outcome. Raises `RetryableError` if the charge is unfinished."""
    match charge.status:
        case "captured":
            return ChargeCaptured(charge.id, charge.saved_card)
        case "declined":
            return _declined(charge)
        case "requires_action":
            action = charge.action or Action()
            return ActionRequired(charge.id, action.url, action.client_secret)
        case "created" if charge.id and not effect.provider_id:
            return ChargeCreated(charge.id, effect.payment_token, effect.save_card)
        case "created" | "processing":
            raise _unfinished(charge)
    return CallRejected(f"the charge is {charge.status} already: cancel the subject, and charge a new one")


def _change(status: str, charge: Charge) -> object | None:
    """Return the state machine input that `charge` implies for a payment in `status`.

    Returns `None` if nothing has changed, or if another pending call will report the change.
    """
    match status, charge.status:
        case "requires_action", "captured":
            return ChargeCaptured(charge.id, charge.saved_card)
        case "requires_action", "declined" | "voided":
            return _declined(charge)
        # Someone refunded the charge by hand, or a restore has lost our record of the refund.
        case "requires_action", "refund_pending" | "refund_failed" | "refunded":
            return ChargeGivenUp()
        case ("refund_pending", "refunded" | "voided") | ("refund_pending" | "refunded" | "voided", "refund_failed"):
            return _refunded(charge)
        case "refund_pending" | "refunded", "captured" if any(part.failures for part in charge.parts.values()):
            return RefundFailed()
    return None


def _set_status(refund: Refund, status: str, payment: Payment, changes: Changes) -> None:
    """Set a partial refund's status, update the payment's sums, and publish an event once the money is back."""
    if status == refund.status:
        return
    if "pending" in (status, refund.status):
        returned_cents = -refund.amount_cents if status == "pending" else refund.amount_cents
        payment.refunded_cents += returned_cents
        payment.refunding_cents -= returned_cents
    if refund.status == "pending":
        emit(changes, payment, PaymentPartiallyRefunded.of(payment, key=refund.key, amount_cents=refund.amount_cents))
    refund.status, refund.refunded_at = status, changes.now if status == "succeeded" else None


def _declined(charge: Charge) -> ChargeDeclined:
    return ChargeDeclined(charge.decline_reason or "no reason given", charge.id)


def _refunded(charge: Charge) -> Refunded:
    """The outcome of a refund. Raises `RetryableError` if no refund has begun."""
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
