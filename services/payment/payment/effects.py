"""Makes the payment service's calls to the provider, and hands their outcomes to the controller.

Each call is an effect (a durable job), and returns the whole charge. Its outcome is applied in one transaction. The
calls of one payment run one after the other, so no outcome is out of date.
"""

from typing_extensions import TypeVar  # before Python 3.13, `typing.TypeVar` takes no default

from chassis.data import ParkError, Transaction
from chassis.effects import Attempt, Effect, Performer, RetryableError
from chassis.resilience import Guard
from chassis.telemetry import get_logger
from payment import metrics
from payment.calls import (
    AddNotes,
    CaptureHold,
    ChargeCard,
    CheckCharge,
    HoldAmount,
    RefundCharge,
    RefundPart,
    SaveCard,
    VoidCharge,
)
from payment.controller import capture_next, follow, load_records
from payment.decision import Outcome, PartRejected
from payment.gateway import GIVEN_BACK, PAID, Charge, ConflictError, Gateway, RejectedError
from payment.inputs import UNREADABLE, CallRejected, CaptureFailed, ChargeCreated, ChargeDeclined, ChargeGivenUp
from payment.models import CANCELLED, NO_RECORDS, REJECTED, Payment, Refund
from payment.polling import Waiting

WITHOUT_MONEY = ("declined", *GIVEN_BACK)  # no further call needs such a charge's id

EffectT = TypeVar("EffectT", bound=Effect)
OutcomeT = TypeVar("OutcomeT", bound=Outcome, default=Outcome)


class ProviderCall(Performer[EffectT, OutcomeT]):
    """The base of the performers. They differ in their call, and treat every outcome alike."""

    def __init__(self, provider: Gateway, guard: Guard, waiting: Waiting | None = None) -> None:
        super().__init__(guard)
        self._provider = provider
        self._waiting = waiting

    async def apply_outcome(self, attempt: Attempt, outcome: Outcome, changes: Transaction) -> None:
        payment = await changes.locked_or_draft(Payment, attempt.aggregate_id)
        charge = outcome if isinstance(outcome, Charge) else None
        # The way to a capture needs no further rows.
        is_plain = payment.status == "pending" and not isinstance(outcome, ChargeGivenUp)
        is_plain = is_plain and not (charge and (charge.parts or charge.notes))
        records = NO_RECORDS if is_plain else await load_records(payment, changes)
        if charge and payment.kind == "hold":
            payment.observe_hold(charge)
        if charge and payment.status in CANCELLED and not payment.is_tombstone and charge.status not in WITHOUT_MONEY:
            payment.provider_id = payment.provider_id or charge.id  # after a restore, the gateway has searched for it
        check = CheckCharge.model_validate_json(attempt.payload) if self.effect is CheckCharge else None
        follow(payment, outcome, changes, records, waiting=self._waiting, check=check)
        capture_next(payment, changes)

    async def _read(
        self, attempt: Attempt, provider_id: str | None, *, is_unpaid: bool = False
    ) -> Charge | CallRejected:
        """Return the charge with its disputes, as far as the gateway knows them."""
        try:
            charge = await self._provider.look_up(attempt.subject, provider_id)
            if charge is None or charge.disputes is not None or is_unpaid or charge.status not in PAID:
                return charge or CallRejected(UNREADABLE)
            if (disputes := await self._provider.disputes(attempt.subject, provider_id or charge.id)) is None:
                metrics.DISPUTES_UNKNOWN_TOTAL.labels("access").inc()
        except RejectedError as error:
            get_logger().warning("the provider rejected a check", reason=str(error))
            return CallRejected(str(error))
        return charge.model_copy(update={"disputes": disputes})

    async def _after_rejection(self, attempt: Attempt, provider_id: str | None, error: RejectedError) -> Outcome:
        """Return the charge if a dispute explains why its refund was rejected."""
        charge = await self._read(attempt, provider_id)
        disputes = charge.disputes if isinstance(charge, Charge) else None
        is_explained = any(each.blocks_refunds or each.status == "lost" for each in disputes or ())
        return charge if is_explained else CallRejected(str(error))


class Charger(ProviderCall[ChargeCard]):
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

    async def perform(self, effect: ChargeCard, attempt: Attempt) -> Outcome:
        """A rejection of the first attempt is a decline. Its text is only logged, and not shown to the customer."""
        if (effect.save_card or effect.off_session) and not self._provider.saves_cards:
            return CallRejected("the gateway saves no cards: implement that and set its saves_cards, then replay")
        try:
            charge = await self._call_provider(effect, attempt)
        except ConflictError as error:
            return CallRejected(str(error))
        except RejectedError as error:
            get_logger().warning("the provider rejected a charge", attempt=attempt.tries, reason=str(error))
            # After a retry, void instead of declining: an earlier attempt may have taken the money and lost its
            # response.
            return ChargeDeclined(REJECTED) if attempt.tries == 1 else ChargeGivenUp()
        if charge.status == "created" and charge.id and not effect.provider_id:
            return ChargeCreated(charge.id, effect.payment_token, effect.save_card)
        return _unless(charge, "created", "processing")

    async def _call_provider(self, effect: ChargeCard, attempt: Attempt) -> Charge:
        return await self._provider.charge(attempt.subject, effect.body(), effect.provider_id)

    async def give_up(self, attempt: Attempt, changes: Transaction) -> None:
        """The provider may have taken the money, so the charge is voided."""
        await self.apply_outcome(attempt, ChargeGivenUp(), changes)


class Voider(ProviderCall[VoidCharge]):
    """Voids a charge. It is retried without a deadline."""

    effect = VoidCharge

    async def perform(self, effect: VoidCharge, attempt: Attempt) -> Outcome:
        try:
            charge = await self._provider.void(attempt.subject, effect.provider_id)
        except RejectedError as error:
            return await self._after_rejection(attempt, effect.provider_id, error)
        return _unless(charge, "created", "processing", "requires_action", "authorized", "captured")


class Refunder(ProviderCall[RefundCharge]):
    """Refunds what is left of a charge. It is retried without a deadline."""

    effect = RefundCharge

    async def perform(self, effect: RefundCharge, attempt: Attempt) -> Outcome:
        if effect.read_only:
            return await self._read(attempt, effect.provider_id)
        try:
            charge = await self._provider.refund(attempt.subject, effect.provider_id)
        except RejectedError as error:
            return await self._after_rejection(attempt, effect.provider_id, error)
        return _unless(charge, "created", "processing", "requires_action", "captured", "declined")


class PartRefunder(ProviderCall[RefundPart]):
    """Makes a partial refund. It is retried without a deadline."""

    effect = RefundPart

    async def perform(self, effect: RefundPart, attempt: Attempt) -> Outcome:
        """Read the charge first: since this call was requested, the part may have failed for good, or been paid."""
        before = await self._read(attempt, effect.provider_id)
        if not isinstance(before, Charge) or before.digest != effect.seen:
            return before
        try:
            charge = await self._provider.refund_part(
                attempt.subject, effect.provider_id, effect.refund_id, effect.amount_cents
            )
        except RejectedError as error:  # a person's refund may have been faster
            after = await self._read(attempt, effect.provider_id)
            if not isinstance(after, Charge) or after.digest != effect.seen:
                return after
            get_logger().warning("the provider rejected a partial refund", reason=str(error))
            return PartRejected(**dict(after), reason=f"the partial refund {effect.refund_id} was rejected: {error}")
        if effect.refund_id not in charge.parts:
            raise RetryableError(f"the charge does not show the partial refund {effect.refund_id}", alive=True)
        return charge.model_copy(update={"disputes": before.disputes}) if charge.disputes is None else charge

    async def apply_outcome(self, attempt: Attempt, outcome: Outcome, changes: Transaction) -> None:
        id_ = self.read(attempt).refund_id
        if isinstance(outcome, CallRejected):  # an earlier attempt may have succeeded, so only a replay is safe
            raise ParkError(f"the partial refund {id_} waits: {outcome.reason}")
        if isinstance(outcome, PartRejected):  # it has no attempt left, and so becomes a debt
            payment = await changes.locked_or_draft(Payment, attempt.aggregate_id)
            if row := await changes.session.get(Refund, id_):
                row.max_failures = 0
            else:  # the rest of a cancelled charge
                payment.max_failures = 0
        await super().apply_outcome(attempt, outcome, changes)


class NoteKeeper(ProviderCall[AddNotes]):
    """Stores an operator's statement at the provider. It is retried without a deadline."""

    effect = AddNotes

    async def perform(self, effect: AddNotes, attempt: Attempt) -> Outcome:
        """Replace no stronger note: a restore can bring back a dead letter, and an operator may answer it anew."""
        charge = await self._read(attempt, effect.provider_id)
        if not isinstance(charge, Charge):
            return charge
        notes = {
            id_: note
            for id_, note in effect.notes.items()
            # A `retry` needs a note only to take back an earlier one.
            if (note.rank >= charge.notes[id_].rank if id_ in charge.notes else note.how != "retry")
        }
        try:
            if notes:
                await self._provider.add_notes(attempt.subject, effect.provider_id or charge.id, notes)
        except RejectedError as error:
            return CallRejected(f"{error}: correct that, then replay")
        return None

    async def apply_outcome(self, attempt: Attempt, outcome: Outcome, changes: Transaction) -> None:
        if isinstance(outcome, CallRejected):
            raise ParkError(f"the payment's refunds wait until the provider has noted resolve-refund: {outcome.reason}")


class Checker(ProviderCall[CheckCharge]):
    """Reads the charge after a webhook or a poll."""

    effect = CheckCharge

    async def perform(self, effect: CheckCharge, attempt: Attempt) -> Outcome:
        """A rejected check is not retried, because retries would block a void or refund."""
        return await self._read(attempt, effect.provider_id, is_unpaid=effect.is_unpaid)


class Holder(Charger):
    """Reserves an amount, with the deadline and the outcomes of a charge."""

    effect = HoldAmount

    async def _call_provider(self, effect: ChargeCard, attempt: Attempt) -> Charge:
        return await self._provider.hold(attempt.subject, effect.body(), effect.provider_id)


class CardSaver(Charger):
    """Saves a card without a charge, with the deadline and the outcomes of one."""

    effect = SaveCard

    async def _call_provider(self, effect: ChargeCard, attempt: Attempt) -> Charge:
        return await self._provider.save_card(attempt.subject, effect.body(), effect.provider_id)


class Capturer(ProviderCall[CaptureHold]):
    """Captures a hold. It is retried until the hold has ended in some way."""

    effect = CaptureHold

    async def perform(self, effect: CaptureHold, attempt: Attempt) -> Outcome:
        try:
            charge = await self._provider.capture(attempt.subject, effect.provider_id, effect.amount_cents)
        except RejectedError as error:
            after = await self._read(attempt, effect.provider_id)
            if not isinstance(after, Charge):
                return after
            if after.status == "authorized":
                get_logger().warning("the provider rejected a capture", reason=str(error))
                return CaptureFailed()
            charge = after
        return _unless(charge, "authorized", "processing")


def _unless(charge: Charge, *unfinished: str) -> Charge:
    """Return the charge. Raises `RetryableError` if its status shows that the call has not done its work."""
    if charge.status in unfinished and not charge.repaid_cents:  # after a repayment, `decide` plans the refund
        raise RetryableError(f"the charge is still {charge.status}", alive=True)
    return charge
