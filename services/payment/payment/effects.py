"""Makes the payment service's calls to the provider, and carries out what `decide` makes of their outcomes.

Each call is an effect (a durable job), and returns the whole charge. Its outcome is applied in one transaction. The
calls of one payment run one after the other, so no outcome is out of date.
"""

from dataclasses import dataclass

from sqlalchemy import select
from typing_extensions import TypeVar  # before Python 3.13, `typing.TypeVar` takes no default

from chassis.data import ParkError, Transaction
from chassis.effects import Attempt, Effect, Performer, RetryableError, request
from chassis.messaging import emit
from chassis.resilience import Guard
from chassis.telemetry import get_logger
from chassis.timers import cancel
from payment import former, metrics
from payment.balance import Balance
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
from payment.cards import record_owner
from payment.decision import AskOperator, Decision, Outcome, Wait, decide, resolutions
from payment.gateway import GIVEN_BACK, PAID, Charge, ConflictError, Gateway, RejectedError
from payment.inputs import CallRejected, CaptureFailed, ChargeCreated, ChargeDeclined, ChargeGivenUp
from payment.models import REJECTED, Payment, Refund
from payment.polling import Poll, Waiting
from payment.published import PaymentCardSaved

UNREADABLE = "the provider does not show the charge: check QS_PROVIDER, the API key and its account, then replay"
WITHOUT_MONEY = ("declined", *GIVEN_BACK)  # no further call needs such a charge's id
SUMS = (
    "refunded_cents",
    "refunding_cents",
    "unresolved_cents",
    "owed_cents",
    "repaid_cents",
    "external_cents",
    "external_pending_cents",
    "charged_back_cents",
    "excess_cents",
    "max_failures",
)

EffectT = TypeVar("EffectT", bound=Effect)
OutcomeT = TypeVar("OutcomeT", bound=Outcome, default=Outcome)


@dataclass(frozen=True)
class PartRejected(CallRejected):
    """The provider has rejected a partial refund, although `charge` allows it."""

    charge: Charge


class ProviderCall(Performer[EffectT, OutcomeT]):
    """The base of the performers. They differ in their call, and treat every outcome alike."""

    def __init__(self, provider: Gateway, guard: Guard, waiting: Waiting | None = None) -> None:
        super().__init__(guard)
        self._provider = provider
        self._waiting = waiting or Waiting()

    async def apply_outcome(self, attempt: Attempt, outcome: Outcome, changes: Transaction) -> None:
        await self._follow(attempt, outcome, changes)

    async def _follow(
        self,
        attempt: Attempt,
        outcome: Outcome,
        changes: Transaction,
        check: CheckCharge | None = None,
        *,
        rejection: str = "",
    ) -> None:
        """Carry out what `decide` makes of the outcome. A plain capture needs only the three numbered steps."""
        payment = await changes.locked_or_draft(Payment, attempt.aggregate_id)
        refunds = []
        if isinstance(outcome, Charge) and (payment.has_parts or outcome.parts or outcome.notes):
            refunds = [*await changes.scalars(select(Refund).filter_by(payment_id=payment.id).order_by(Refund.key))]
        if isinstance(outcome, Charge) and payment.kind == "hold":
            payment.observe_hold(outcome)
        if payment.status == "voiding" and isinstance(outcome, Charge) and outcome.status not in WITHOUT_MONEY:
            payment.provider_id = payment.provider_id or outcome.id  # after a restore, the void has searched for it

        # 1. Decide. For a capture, the move is `ChargeCaptured`, the event is `PaymentCaptured`, and nothing is next.
        decision = decide(payment, refunds, outcome, self._waiting, check)

        # 2. Change the payment's status, and store what is known of its refunds and disputes.
        if decision.move and not payment.apply(decision.move, changes):
            return
        has_changed = _record_balance(decision.balance, payment, refunds, changes, check) if decision.balance else False

        # 3. Publish the events.
        for event in decision.events:
            emit(changes, payment, event)
            if isinstance(event, PaymentCardSaved):
                record_owner(event, changes)

        if check and decision.move and outcome:
            changes.state(metrics.Updates).append(check.trigger)
        check = None if decision.move else check
        self._continue(payment, decision, changes, check, has_changed=has_changed, rejection=rejection)

    def _continue(
        self,
        payment: Payment,
        decision: Decision,
        changes: Transaction,
        check: CheckCharge | None,
        *,
        has_changed: bool,
        rejection: str,
    ) -> None:
        """Request the next step. `check` is the call that has just ended, if it is a check that moved nothing."""
        if decision.move and payment.kind == "hold":  # the poll for its expiry would delay an erasure for days
            cancel(changes, payment, Poll)
        match decision.next:
            case ChargeCard() as call:
                # Failures are tracked per `tenant`. Give this second call a separate one, because the first call
                # succeeds with any card, and would hide that the customer's confirmations keep failing.
                request(changes, payment, call, tenant=f"{payment.customer}/confirmation")
            case VoidCharge() | RefundCharge() | CaptureHold() | CheckCharge() as call:
                request(changes, payment, call, supersedes=CheckCharge)
            case RefundPart() as call:
                request(changes, payment, call, supersedes=RefundPart)
            case Wait():
                self._waiting.poll_later(changes, payment, check.polls if check and not has_changed else 0)
            case None if payment.is_polled:  # this call has superseded the check of a new dispute
                self._waiting.poll_later(changes, payment)
            case AskOperator(reason) if check and not has_changed:
                raise ParkError(f"{check.rejection}; so {reason}" if check.rejection else reason)
            # A dead letter rolls its transaction back. So commit this one, and let a check become the dead letter: its
            # replay then reads the charge again, and moves no money by itself.
            case AskOperator():
                last = CheckCharge(provider_id=payment.provider_id, rejection=rejection)
                request(changes, payment, last, supersedes=CheckCharge)

    async def _look_up(self, attempt: Attempt, provider_id: str | None, *, is_unpaid: bool = False) -> Charge | None:
        """Return the charge with its disputes, as far as the gateway knows them. Raises `RejectedError`."""
        charge = await self._provider.look_up(attempt.subject, provider_id)
        if charge is None or charge.disputes is not None or is_unpaid or charge.status not in PAID:
            return charge
        if (disputes := await self._provider.disputes(attempt.subject, provider_id)) is None:
            metrics.DISPUTES_UNKNOWN_TOTAL.labels("access").inc()
        return charge.model_copy(update={"disputes": disputes})

    async def _read(self, attempt: Attempt, provider_id: str | None) -> Charge | CallRejected:
        try:
            return await self._look_up(attempt, provider_id) or CallRejected(UNREADABLE)
        except RejectedError as error:
            return CallRejected(str(error))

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
        key, id_ = attempt.subject, effect.provider_id
        before = await self._read(attempt, id_)
        if not (isinstance(before, Charge) and effect.may_start(before)):
            return before
        try:
            charge = await self._provider.refund_part(key, id_, effect.refund_id, effect.amount_cents)
        except RejectedError as error:  # a person's refund may have been faster
            after = await self._read(attempt, id_)
            if not (isinstance(after, Charge) and effect.may_start(after)):
                return after
            get_logger().warning("the provider rejected a partial refund", reason=str(error))
            return PartRejected(f"the partial refund {effect.refund_id} was rejected: {error}", after)
        if effect.refund_id not in charge.parts:
            raise RetryableError(f"the charge does not show the partial refund {effect.refund_id}", alive=True)
        return charge.model_copy(update={"disputes": before.disputes}) if charge.disputes is None else charge

    async def apply_outcome(self, attempt: Attempt, outcome: Outcome, changes: Transaction) -> None:
        if isinstance(outcome, PartRejected):
            await self._leave_to_operator(attempt, outcome, changes)
        elif isinstance(outcome, CallRejected):  # an earlier attempt may have succeeded, so only a replay is safe
            raise ParkError(f"the partial refund {self.read(attempt).refund_id} waits: {outcome.reason}")
        else:
            await self._follow(attempt, outcome, changes)

    async def _leave_to_operator(self, attempt: Attempt, outcome: PartRejected, changes: Transaction) -> None:
        """Record the part as failed for good. A person may now pay it, so no later call may refund it by itself."""
        payment, part = await changes.locked_or_draft(Payment, attempt.aggregate_id), self.read(attempt)
        if (row := await changes.session.get(Refund, part.refund_id)) is None:  # the rest of a cancelled charge
            raise ParkError(f"{outcome.reason}; replay, or {resolutions(payment, part.amount_cents)}")
        row.max_failures = outcome.charge.parts[row.id].failures if row.id in outcome.charge.parts else 0
        await self._follow(attempt, outcome.charge, changes, rejection=outcome.reason)


class NoteKeeper(ProviderCall[AddNotes]):
    """Stores an operator's statement at the provider. It is retried without a deadline."""

    effect = AddNotes

    async def perform(self, effect: AddNotes, attempt: Attempt) -> Outcome:
        """Keep the notes of repayments: a restore can bring back a dead letter, and an operator may answer it anew."""
        charge = await self._read(attempt, effect.provider_id)
        if not isinstance(charge, Charge):
            return charge
        final = {id_ for id_, note in charge.notes.items() if note.how == "repaid"}
        # A `retry` needs a note only to take back an earlier one.
        needed = {id_: note for id_, note in effect.notes.items() if note.how != "retry" or id_ in charge.notes}
        try:
            if notes := {id_: note for id_, note in needed.items() if id_ not in final}:
                await self._provider.add_notes(attempt.subject, effect.provider_id, notes)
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
        """Look the charge up. A rejected check is not retried, because retries would block a void or refund."""
        try:
            return await self._look_up(attempt, effect.provider_id, is_unpaid=effect.is_unpaid)
        except RejectedError as error:
            get_logger().warning("the provider rejected a check", reason=str(error))
            return None

    async def apply_outcome(self, attempt: Attempt, outcome: Outcome, changes: Transaction) -> None:
        await self._follow(attempt, outcome, changes, self.read(attempt))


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


def _record_balance(
    balance: Balance, payment: Payment, refunds: list[Refund], changes: Transaction, check: CheckCharge | None
) -> bool:
    """Store the balance, and note its surprises for the metrics. Returns whether anything has changed."""
    if balance.excess_cents > payment.excess_cents:
        changes.state(metrics.Excesses).append((payment.id, balance.excess_cents))
    is_poll = check is not None and check.trigger == "poll"
    if is_poll and payment.disputes is None and balance.disputes:
        changes.state(metrics.UnreportedDisputes).append(payment.id)
    has_changed = bool(_store(balance, payment, refunds, changes))
    if check and not payment.disputes:
        payment.disputes = None
    return has_changed


def _store(balance: Balance, payment: Payment, refunds: list[Refund], changes: Transaction) -> bool:
    """Write the balance to the payment and its partial refunds. Returns whether anything has changed."""
    disputes = [dispute.model_dump() for dispute in balance.disputes] or payment.disputes
    changed = [_update(payment, disputes=disputes, **{name: getattr(balance, name) for name in SUMS})]
    rows = {row.id: row for row in refunds}
    for part in balance.parts:
        if (row := rows.get(part.id)) is None:
            changes.session.add(row := Refund(id=part.id, payment_id=payment.id))
        changed += [
            _update(
                row,
                key=part.key,
                amount_cents=part.amount_cents,
                status=part.standing if part.is_returned else "pending",
                refunded_at=(row.refunded_at or changes.now) if part.standing == "succeeded" else None,
                max_failures=part.max_failures,
                resolution=part.resolution,
            )
        ]
    return any(changed)


def _update(row: object, **values: object) -> bool:
    different = {name: value for name, value in values.items() if getattr(row, name) != value}
    for name, value in different.items():
        setattr(row, name, value)
    return bool(different)


def _unless(charge: Charge, *unfinished: str) -> Charge:
    """Return the charge. Raises `RetryableError` if its status shows that the call has not done its work."""
    if charge.status in unfinished and not charge.repaid_cents:  # after a repayment, `decide` plans the refund
        raise RetryableError(f"the charge is still {charge.status}", alive=True)
    return charge


def __getattr__(name: str) -> object:
    """Offer the names that this module had in 1.4.0."""
    if name.startswith("_") or not hasattr(former, name):
        raise AttributeError(f"module {__name__} has no attribute {name}")
    return getattr(former, name)
