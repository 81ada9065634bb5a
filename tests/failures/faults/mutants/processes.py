"""Mutants of a whole process: a rule of the messaging broken for everybody; it shows when something else goes wrong."""

import os
import signal
from collections.abc import Callable, Sequence
from typing import Any

from sqlalchemy import text

from chassis.data import ParkError, SystemicError
from chassis.data.transaction import Transaction
from chassis.effects import Attempt, leases, polling, results
from chassis.messaging.consuming import handling, inbox
from chassis.messaging.consuming.acknowledging import Acknowledgements
from chassis.messaging.consuming.delivery import Delivery
from chassis.messaging.consuming.handling import Consumer
from chassis.messaging.consuming.processing import Processor
from chassis.messaging.consuming.subscription import Subscription
from chassis.messaging.consuming.worker import Batch, Worker
from chassis.messaging.events import Envelope
from chassis.messaging.parked import retries
from chassis.messaging.publishing import relay
from chassis.messaging.publishing.handover import Handover
from chassis.messaging.publishing.relay import Relay
from chassis.timers import part as timers
from order.models import Order
from payment.events import OrderPlaced
from payment.handlers import consumer
from quicksand_email.effects import MailSender
from quicksand_payment.core import effects
from quicksand_payment.core.calls import VoidCharge
from quicksand_payment.core.inputs import ChargeVoided

FLAGGED = text("UPDATE outbox SET published_at = now() WHERE id = ANY(CAST(:ids AS uuid[]))")
NOW = text("SELECT now()")
FAILS_EVERY = 10
POISON = "poison"
MINUTES = 600.0


def ack_before_commit() -> None:
    """Acknowledge what was delivered, then handle it: the mistake of `auto-ack`."""
    handle = Worker._handle

    async def acknowledged_first(self: Worker, batch: Batch) -> None:
        for delivery in dict(batch).values():
            await delivery.message.ack(multiple=True)
        await handle(self, batch)

    async def nothing(self: Subscription, delivery: Delivery) -> None:
        """It is acknowledged already."""

    Worker._handle = acknowledged_first  # type: ignore[method-assign]
    Subscription.ack = nothing  # type: ignore[method-assign]


def flag_before_confirm() -> None:
    """Flag as published what is only about to be sent. `relay.after_fetch` is passed after the flag."""
    send = Relay._send

    async def flagged_first(self: Relay, rows: Sequence[Any], *more: Any) -> Any:
        if rows:
            async with self._database.engines["primary"].begin() as connection:
                await connection.execute(FLAGGED, {"ids": [row.id for row in rows]})
        return await send(self, rows, *more)

    Relay._send = flagged_first  # type: ignore[method-assign]


def inbox_past_a_failure() -> None:
    """When a handler raises, commit its event's id all the same. Every tenth event's handler raises."""
    handle_one, handled = handling.handle_one, iter(range(1, 10**9))

    async def failing(consumer: Consumer, transaction: Transaction, envelope: Envelope) -> None:
        if next(handled) % FAILS_EVERY == 0:
            raise LookupError
        await handle_one(consumer, transaction, envelope)

    async def remembering(self: Processor, envelope: Envelope, error: Exception) -> None:
        async with self._database.transaction("consumer") as transaction:
            await inbox.record(transaction, [envelope])

    handling.handle_one = failing
    Processor._set_aside = remembering  # type: ignore[method-assign]


def inbox_off() -> None:
    """Remember nothing: every delivery is a first one."""

    async def forgetful(transaction: Transaction, envelopes: Sequence[Envelope]) -> inbox.Inbox:
        [[transaction.now]] = await transaction.access.fetch(NOW, {})
        return inbox.Inbox({envelope.id for envelope in envelopes}, set(), [])

    inbox.record = forgetful


def leases_ignored() -> None:
    """Take an effect that is due, although it is leased."""
    leases.WAITING = text(leases.WAITING.text.replace(leases.DUE, "due_at <= now()"))
    leases.DUE = "due_at <= now()"


def void_skipped() -> None:
    """Take it for granted that a charge whose outcome is unknown has not gone through."""

    give_back = effects.give_back

    async def pretend(provider: Any, effect: Any, attempt: Attempt) -> Any:
        return ChargeVoided() if isinstance(effect, VoidCharge) else await give_back(provider, effect, attempt)

    effects.give_back = pretend


def poison_raises() -> None:
    """The handler of `order.placed` cannot stand customers called poison."""

    def refuse() -> None:
        raise ValueError("poison")

    _when_poisoned(refuse)


def poison_contradicts() -> None:
    """It finds their orders impossible."""

    def refuse() -> None:
        raise ParkError("poison")

    _when_poisoned(refuse)


def poison_kills() -> None:
    """It kills its process when it meets one."""
    _when_poisoned(lambda: os.kill(os.getpid(), signal.SIGKILL))


def orders_refused() -> None:
    """This instance's environment is broken, so that it can place no order."""

    async def refuse(*_: object, **__: object) -> Order:
        raise SystemicError("this instance has no price list")

    Order.place = refuse  # type: ignore[method-assign]


def relay_without_poll() -> None:
    """The relay publishes only when a commit wakes it."""
    relay.POLL_SECONDS = 3600.0


def without_polls() -> None:
    """Every window and poll that a saga's next step could wait for takes minutes."""
    relay.POLL_SECONDS = Relay.flag_seconds = Handover.seconds = MINUTES
    polling.POLL_SECONDS = polling.PACED_POLL_SECONDS = results.IDLE_SECONDS = MINUTES
    timers.POLL_SECONDS = retries.IDLE_SECONDS = MINUTES
    MailSender.outcome_window_seconds = Acknowledgements.window_seconds = MINUTES


def concurrent_partitions() -> None:
    """Each event has a transaction of its own, as if its handler used the session, and four partitions run at once."""
    process, create = Processor.process, Worker.__init__

    async def separately(self: Processor, envelopes: Sequence[Envelope]) -> None:
        for envelope in envelopes:
            self._batcher.separate(envelope, lasting=True)
        await process(self, envelopes)

    def with_concurrency(self: Worker, consumer: Consumer, *more: Any) -> None:
        consumer.concurrency = 4
        create(self, consumer, *more)

    Processor.process = separately  # type: ignore[method-assign]
    Worker.__init__ = with_concurrency  # type: ignore[method-assign]


def _when_poisoned(act: Callable[[], None]) -> None:
    event_type, handler = consumer._handlers[OrderPlaced.type]

    async def poisoned(event: OrderPlaced, transaction: Transaction) -> None:
        if event.customer.startswith(POISON):
            act()
        await handler(event, transaction)

    consumer._handlers[OrderPlaced.type] = event_type, poisoned


MUTANTS: dict[str, Callable[[], None]] = {
    mutate.__name__: mutate
    for mutate in (
        ack_before_commit,
        flag_before_confirm,
        inbox_past_a_failure,
        inbox_off,
        leases_ignored,
        void_skipped,
        poison_raises,
        poison_contradicts,
        poison_kills,
        orders_refused,
        relay_without_poll,
        without_polls,
        concurrent_partitions,
    )
}
