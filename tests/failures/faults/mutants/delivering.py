"""Messages: an event is lost, handled out of order, or sent in the wrong partition."""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import replace
from typing import Any

from sqlalchemy import text

from chassis.data.transaction import Transaction
from chassis.messaging.consuming import handling
from chassis.messaging.consuming.handling import Consumer
from chassis.messaging.consuming.processing import Processor
from chassis.messaging.events import Envelope
from chassis.messaging.publishing import outbox
from chassis.messaging.publishing.sending import Pass, Sender
from faults.mutants.mutant import Singles
from faults.mutants.patching import around, everywhere, relayed
from faults.mutants.victims import Hits

SINGLES = Singles()
PARTITIONS = 4
FORGET = text("DELETE FROM inbox WHERE subject = :subject")
Handle = Callable[[Consumer, Transaction, Envelope], Awaitable[None]]


@SINGLES.add("order", "paid", "is never charged: the event counts as published, and was not", 10)
def never_published(hits: Hits) -> None:
    def sending(send: Callable[..., Awaitable[None]]) -> Any:
        async def sent(sender: Sender, events: Sequence[Any], done: Pass) -> None:
            done.confirmed += [event for event in events if hits.order(event.subject)]
            if kept := [event for event in events if not hits.order(event.subject)]:
                await send(sender, kept, done)

        return sent

    around(Sender, "_send_together", sending)


@SINGLES.add("payment", "paid", "is never charged: the event is acknowledged, and was not handled", 10)
def acknowledged_only(hits: Hits) -> None:
    def processing(process: Callable[..., Awaitable[None]]) -> Any:
        async def processed(processor: Processor, envelopes: Sequence[Envelope]) -> None:
            if kept := [envelope for envelope in envelopes if not hits.customer(str(envelope.data.get("customer")))]:
                await process(processor, kept)

        return processed

    around(Processor, "process", processing)


def _handled(hits: Hits, handle_instead: Callable[[Handle, Consumer, Transaction, Envelope], Awaitable[None]]) -> None:
    """Handle the events of a victim's order otherwise."""

    def listening(handle: Handle) -> Handle:
        async def handled(consumer: Consumer, transaction: Transaction, envelope: Envelope) -> None:
            if hits.order(envelope.subject):
                await handle_instead(handle, consumer, transaction, envelope)
            else:
                await handle(consumer, transaction, envelope)

        return handled

    around(handling, "handle_one", listening)


@SINGLES.add("payment", "paid", "is never charged: the event is in the inbox, and was not handled", 10)
def remembered_only(hits: Hits) -> None:
    async def nothing(handle: Handle, consumer: Consumer, transaction: Transaction, envelope: Envelope) -> None:
        if envelope.type != "order.placed.v1":
            await handle(consumer, transaction, envelope)

    _handled(hits, nothing)


@SINGLES.add("notification", "paid", "a repeated event would be handled again: the inbox forgets", 10)
def inbox_forgets(hits: Hits) -> None:
    async def forgotten(handle: Handle, consumer: Consumer, transaction: Transaction, envelope: Envelope) -> None:
        await handle(consumer, transaction, envelope)
        await transaction.access.fetch(FORGET, {"subject": envelope.subject})

    _handled(hits, forgotten)


@SINGLES.add("order", "withdrawn", "events of one order overtake each other", 7)
def turned_round(hits: Hits) -> None:
    relayed(lambda events: events[::-1] if hits.order(events[0].subject) else events)


@SINGLES.add("order", "paid", "events of one order may overtake each other: they are in two partitions", 16)
def another_partition(hits: Hits) -> None:
    def emitting(emit: Callable[..., None]) -> Any:
        def emitted(session: Any, row: Any, event: Any) -> None:
            emit(session, row, event)
            if hits.customer(row.customer) and row.version > 1:
                last = outbox.emitted(session)[-1]
                outbox.emitted(session)[-1] = replace(last, shard=(last.shard + 1) % PARTITIONS)

        return emitted

    everywhere("order", outbox.emit, emitting)
