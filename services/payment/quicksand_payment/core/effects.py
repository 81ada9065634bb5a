"""Makes the calls to the provider, and hands their outcomes to the controller.

Each call is an effect (a durable job), and returns the whole charge. Its outcome is applied in one transaction. The
calls of one payment run one after the other, so no outcome is out of date. Only a payment's first call has a deadline.
"""

from uuid import UUID

from chassis.data import ParkError, Transaction
from chassis.effects import Attempt, Effect, Performer, RetryableError, effect_guard
from chassis.resilience import Guard
from chassis.telemetry import get_logger
from quicksand_payment import metrics
from quicksand_payment.core import calls, inputs
from quicksand_payment.core.controller import capture_next, follow, load_records
from quicksand_payment.core.decision import Outcome, PartRejected
from quicksand_payment.core.inputs import CallRejected, ChargeGivenUp
from quicksand_payment.core.polling import Waiting
from quicksand_payment.gateways.interface import GIVEN_BACK, PAID, Charge, ConflictError, Gateway, RejectedError
from quicksand_payment.models import CANCELLED, NO_RECORDS, REJECTED, Payment, Refund
from quicksand_payment.settings import PaymentSettings

WITHOUT_MONEY = ("declined", *GIVEN_BACK)  # no further call needs such a charge's id
# The dead letters of the calls that only a replay can finish: an earlier attempt at a part may have succeeded.
WAIT_FOR_REPLAY: dict[type[Effect], str] = {
    calls.RefundPart: "the partial refund {refund_id} waits",
    calls.AddNotes: "the payment's refunds wait until the provider has noted resolve-refund",
}


class ProviderCall(Performer[Effect, Outcome]):
    """The performer of one kind of call."""

    def __init__(self, effect: type[Effect], provider: Gateway, guard: Guard, waiting: Waiting | None = None) -> None:
        super().__init__(guard)
        self.effect = effect
        self._provider = provider
        self._waiting = waiting

    async def perform(self, effect: Effect, attempt: Attempt) -> Outcome:
        match effect:
            case calls.ChargeCard():
                return await charge(self._provider, effect, attempt)
            case calls.CheckCharge():  # a rejected check is not retried, because retries would block a void or refund
                return await read(self._provider, attempt.subject, effect.provider_id, is_unpaid=effect.is_unpaid)
            case calls.CaptureHold():
                return await capture(self._provider, effect, attempt)
            case calls.VoidCharge() | calls.RefundCharge():
                return await give_back(self._provider, effect, attempt)
            case calls.RefundPart():
                return await refund_part(self._provider, effect, attempt)
        assert isinstance(effect, calls.AddNotes)
        return await add_notes(self._provider, effect, attempt)

    async def apply_outcome(self, attempt: Attempt, outcome: Outcome, changes: Transaction) -> None:
        if isinstance(outcome, CallRejected) and self.effect in WAIT_FOR_REPLAY:
            raise ParkError(f"{WAIT_FOR_REPLAY[self.effect].format_map(dict(self.read(attempt)))}: {outcome.reason}")
        if self.effect is calls.AddNotes:
            return
        payment = await changes.locked_or_draft(Payment, attempt.aggregate_id)
        if isinstance(outcome, PartRejected):  # it has no attempt left, and so becomes a debt. The rest has no row
            (await changes.session.get(Refund, outcome.refund_id) or payment).max_failures = 0
        found = outcome if isinstance(outcome, Charge) else None
        # The way to a capture needs no further rows.
        is_plain = payment.status == "pending" and not isinstance(outcome, ChargeGivenUp)
        is_plain = is_plain and not (found and (found.parts or found.notes))
        records = NO_RECORDS if is_plain else await load_records(payment, changes)
        if found and payment.kind == "hold":
            payment.observe_hold(found)
        if found and payment.status in CANCELLED and not payment.is_tombstone and found.status not in WITHOUT_MONEY:
            payment.provider_id = payment.provider_id or found.id  # after a restore, the gateway has searched for it
        check = calls.CheckCharge.model_validate_json(attempt.payload) if self.effect is calls.CheckCharge else None
        follow(payment, outcome, changes, records, waiting=self._waiting, check=check)
        capture_next(payment, changes)

    async def give_up(self, attempt: Attempt, changes: Transaction) -> None:
        """The provider may have taken the money, so the charge is voided."""
        await self.apply_outcome(attempt, ChargeGivenUp(), changes)


def performers(provider: Gateway, settings: PaymentSettings) -> list[ProviderCall]:
    guard = effect_guard("provider", settings.effect)
    waiting = Waiting(
        settings.action_ttl_seconds,
        settings.provider_poll_seconds,
        settings.void_unconfirmed,
        settings.off_session_ttl_seconds,
    )
    first = [ProviderCall(kind, provider, guard, waiting) for kind in calls.FIRST_CALLS.values()]
    for performer in first:
        performer.retry_for_seconds = settings.charge_retry_for_seconds or None
        performer.give_up_seconds = None if performer.retry_for_seconds else settings.charge_give_up_seconds
    return [*first, *(ProviderCall(kind, provider, guard, waiting) for kind in calls.LATER_CALLS)]


async def charge(provider: Gateway, effect: calls.ChargeCard, attempt: Attempt) -> Outcome:
    """Charge, hold or save a card. A rejection's text is only logged, and not shown to the customer."""
    if (effect.save_card or effect.off_session) and not provider.saves_cards:
        return CallRejected("the gateway saves no cards: implement that and set its saves_cards, then replay")
    send = getattr(provider, effect.kind)  # `charge`, `hold` or `save_card`
    try:
        found: Charge = await send(attempt.subject, effect.body(), effect.provider_id)
    except ConflictError as error:
        return CallRejected(str(error))
    except RejectedError as error:
        get_logger().warning("the provider rejected a charge", attempt=attempt.tries, reason=str(error))
        # After a retry, void instead of declining: an earlier attempt may have taken the money and lost its response.
        return inputs.ChargeDeclined(REJECTED) if attempt.tries == 1 else ChargeGivenUp()
    if found.status == "created" and found.id and not effect.provider_id:
        return inputs.ChargeCreated(found.id, effect.payment_token, effect.save_card)
    return _unless(found, "created", "processing")


async def capture(provider: Gateway, effect: calls.CaptureHold, attempt: Attempt) -> Outcome:
    """Capture a hold. It is retried until the hold has ended in some way."""
    try:
        found = await provider.capture(attempt.subject, effect.provider_id, effect.amount_cents)
    except RejectedError as error:
        after = await read(provider, attempt.subject, effect.provider_id)
        if not isinstance(after, Charge):
            return after
        if after.status == "authorized":
            get_logger().warning("the provider rejected a capture", reason=str(error))
            return inputs.CaptureFailed()
        found = after
    return _unless(found, "authorized", "processing")


async def give_back(provider: Gateway, effect: calls.VoidCharge | calls.RefundCharge, attempt: Attempt) -> Outcome:
    """Void the charge, or refund what is left of it. After a rejection, return the charge if a dispute explains it."""
    if isinstance(effect, calls.RefundCharge) and effect.read_only:
        return await read(provider, attempt.subject, effect.provider_id)
    is_void = isinstance(effect, calls.VoidCharge)
    try:
        found = await (provider.void if is_void else provider.refund)(attempt.subject, effect.provider_id)
    except RejectedError as error:
        after = await read(provider, attempt.subject, effect.provider_id)
        disputes = after.disputes if isinstance(after, Charge) else None
        is_explained = any(each.blocks_refunds or each.status == "lost" for each in disputes or ())
        return after if is_explained else CallRejected(str(error))
    unfinished = ("created", "processing", "requires_action", "captured", "authorized" if is_void else "declined")
    return _unless(found, *unfinished)


async def refund_part(provider: Gateway, effect: calls.RefundPart, attempt: Attempt) -> Outcome:
    """Read the charge first: since this call was requested, the part may have failed for good, or been paid."""
    before = await read(provider, attempt.subject, effect.provider_id)
    if not isinstance(before, Charge) or before.digest != effect.seen:
        return before
    try:
        found = await provider.refund_part(attempt.subject, effect.provider_id, effect.refund_id, effect.amount_cents)
    except RejectedError as error:  # a person's refund may have been faster
        after = await read(provider, attempt.subject, effect.provider_id)
        if not isinstance(after, Charge) or after.digest != effect.seen:
            return after
        get_logger().warning("the provider rejected a partial refund", reason=str(error))
        reason = f"the partial refund {effect.refund_id} was rejected: {error}"
        return PartRejected(**dict(after), refund_id=effect.refund_id, reason=reason)
    if effect.refund_id not in found.parts:
        raise RetryableError(f"the charge does not show the partial refund {effect.refund_id}", alive=True)
    return found.model_copy(update={"disputes": before.disputes}) if found.disputes is None else found


async def add_notes(provider: Gateway, effect: calls.AddNotes, attempt: Attempt) -> Outcome:
    """Replace no stronger note: a restore can bring back a dead letter, and an operator may answer it anew."""
    found = await read(provider, attempt.subject, effect.provider_id)
    if not isinstance(found, Charge):
        return found
    notes = {
        id_: note
        for id_, note in effect.notes.items()
        # A `retry` needs a note only to take back an earlier one.
        if (note.rank >= found.notes[id_].rank if id_ in found.notes else note.how != "retry")
    }
    try:
        if notes:
            await provider.add_notes(attempt.subject, effect.provider_id or found.id, notes)
    except RejectedError as error:
        return CallRejected(f"{error}: correct that, then replay")
    return None


async def read(provider: Gateway, subject: UUID, id_: str | None, *, is_unpaid: bool = False) -> Charge | CallRejected:
    """Return the charge with its disputes, as far as the gateway knows them."""
    try:
        found = await provider.look_up(subject, id_)
        if found is None or found.disputes is not None or is_unpaid or found.status not in PAID:
            return found or CallRejected(inputs.UNREADABLE)
        if (disputes := await provider.disputes(subject, id_ or found.id)) is None:
            metrics.DISPUTES_UNKNOWN_TOTAL.labels("access").inc()
    except RejectedError as error:
        get_logger().warning("the provider rejected a check", reason=str(error))
        return CallRejected(str(error))
    return found.model_copy(update={"disputes": disputes})


def _unless(found: Charge, *unfinished: str) -> Charge:
    """Return the charge. Raises `RetryableError` if its status shows that the call has not done its work."""
    if found.status in unfinished and not found.repaid_cents:  # after a repayment, `decide` plans the refund
        raise RetryableError(f"the charge is still {found.status}", alive=True)
    return found
