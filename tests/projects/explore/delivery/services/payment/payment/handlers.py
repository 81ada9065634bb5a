from chassis.data import Changes, Transaction
from chassis.effects import request
from chassis.messaging import Consumer, Event
from payment import events
from payment.effects import Authorize, Capture, Void
from payment.models import Payment
from payment.wallets import locked_wallet, return_credit

consumer = Consumer(events.CONTRACT, Payment)


@consumer.on(events.OrderPlaced)
async def begin_payment(event: events.OrderPlaced, transaction: Transaction) -> None:
    wallet = await locked_wallet(transaction, event.customer)
    credit = min(wallet.balance_cents, event.total_cents)
    payment = await transaction.locked_or_draft(
        Payment, event.subject, customer=event.customer, dish=event.dish, credit_cents=credit
    )
    if payment.apply(event, transaction):
        wallet.balance_cents -= credit
        request(transaction, payment, Authorize(card=event.card, cents=event.total_cents - credit))


@consumer.on(events.OrderDelivered)
async def capture_payment(event: Event, changes: Changes) -> None:
    payment = await changes.locked_or_draft(Payment, event.subject)
    if payment.apply(event, changes):
        request(changes, payment, Capture())


@consumer.on(events.OrderCancelled, events.OrderExpired)
async def void_payment(event: Event, transaction: Transaction) -> None:
    payment = await transaction.locked_or_draft(Payment, event.subject)
    if payment.apply(event, transaction):
        await return_credit(transaction, payment)
        request(transaction, payment, Void(), supersedes=Authorize)
