from chassis.data import Changes, ParkError, Transaction
from chassis.effects import Attempt, Effect, Performer
from chassis.messaging import emit
from payment import events
from payment.client import bank
from payment.models import Payment
from payment.wallets import return_credit


class Authorize(Effect, kind="authorize"):
    card: str
    cents: int


class Capture(Effect, kind="capture"): ...


class Void(Effect, kind="void"): ...


class Authorizer(Performer[Authorize, str]):
    effect = Authorize
    give_up_seconds = 60

    async def perform(self, effect: Authorize, attempt: Attempt) -> str:
        return await bank.authorize(attempt.subject, effect.card, effect.cents)

    async def apply_outcome(self, attempt: Attempt, outcome: str, transaction: Transaction) -> None:
        payment = await transaction.locked_or_draft(Payment, attempt.aggregate_id)
        event = (events.PaymentAuthorized if outcome == "held" else events.PaymentDeclined).of(payment)
        payment.apply(event, transaction)
        emit(transaction, payment, event)
        if payment.status == "declined":
            await return_credit(transaction, payment)

    async def give_up(self, attempt: Attempt, session: Transaction) -> None:
        payment = await session.locked_or_draft(Payment, attempt.aggregate_id)
        payment.apply(events.BankTimedOut(), session)
        emit(session, payment, events.PaymentDeclined.of(payment))


class Capturer(Performer[Capture, str | None]):
    effect = Capture

    async def perform(self, effect: Capture, attempt: Attempt) -> str | None:
        return "captured" if await bank.capture(attempt.subject) else await bank.status(attempt.subject)

    async def apply_outcome(self, attempt: Attempt, outcome: str | None, changes: Changes) -> None:
        if outcome != "captured":
            raise ParkError("the bank no longer holds the money")
        payment = await changes.locked_or_draft(Payment, attempt.aggregate_id)
        event = events.PaymentCaptured.of(payment)
        payment.apply(event, changes)
        emit(changes, payment, event)


class Voider(Performer[Void, None]):
    effect = Void

    async def perform(self, effect: Void, attempt: Attempt) -> None:
        await bank.void(attempt.subject)

    async def apply_outcome(self, attempt: Attempt, outcome: None, changes: Changes) -> None:
        """The payment is already voided."""
