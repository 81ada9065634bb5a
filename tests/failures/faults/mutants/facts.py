"""Events: for each event a mutant that does not publish it, and for each field one with a wrong value."""

from collections.abc import Callable, Mapping
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from chassis.messaging.events import Contract, Event
from chassis.messaging.publishing import outbox
from faults.mutants.mutant import Mutant, Scenario
from faults.mutants.patching import everywhere
from faults.mutants.victims import name_of
from notification.events import CONTRACT as NOTIFICATION
from order.events import CONTRACT as ORDER
from payment.events import CONTRACT as PAYMENT

CONTRACTS: tuple[Contract, ...] = (ORDER, PAYMENT, NOTIFICATION)
IDENTITY = "subject"  # an event about another order is another event: no field of this one
SETTING = "ttl_seconds"  # `verify` does not know the services' settings, so any value may be right
REFERENCE = "reference"  # the shop gives none
UNSTORED = ("was_paid", "settles_debt")  # they choose an email, and invariant 16 has no column to compare them with

# What makes a customer's order come to each event. A new event needs a line here.
SCENARIOS: Mapping[str, Scenario] = {
    "order.placed.v1": "paid",
    "order.confirmed.v1": "paid",
    "order.cancelled.v1": "declined",
    "payment.action_required.v1": "abandoned",
    "payment.captured.v1": "paid",
    "payment.declined.v1": "declined",
    "payment.voided.v1": "withdrawn",
    "payment.refunded.v1": "returned",
    "payment.charged_back.v1": "charged back",
    "notification.sent.v1": "paid",
    "notification.failed.v1": "refused",
}
UNUSED = (  # by the shop
    "notification.repeat_rejected.v1",
    "payment.repeat_rejected.v1",
    "payment.authorized.v1",
    "payment.hold_expired.v1",
    "payment.capture_rejected.v1",
    "payment.card_saved.v1",
    "payment.partially_refunded.v1",
    "payment.refund_rejected.v1",
    "payment.dispute_opened.v1",
    "payment.dispute_closed.v1",
)
WITH_OPERATOR = (  # a dead letter would hide the mutant, or no rule derives the event from a row
    "payment.refund_owed.v1",
    "payment.refund_settled.v1",
    "payment.externally_refunded.v1",
)
NAMED_ELSEWHERE = {"payment_token": 15}  # no row keeps it
LEFT_OUT_NAMED = {"payment.action_required.v1": (12, 16)}  # the payment has left that state when the order has expired
LEFT_OUT_HARMS = {
    "order.placed.v1": "is never charged, and the order expires",
    "order.confirmed.v1": "is charged, and never told that the tickets are theirs",
    "order.cancelled.v1": "is never told, and gets no money back",
    "payment.action_required.v1": "is never asked to confirm, and the order expires",
    "payment.captured.v1": "is charged, and the order expires",
    "payment.declined.v1": "waits for an answer until the order expires",
}


def mutants() -> list[Mutant]:
    """All of them, by the contracts. Raises `KeyError` for an event that nobody has said how to come to."""
    return [
        mutant
        for contract in CONTRACTS
        for event in contract.publishes
        if "erasure" not in event.type and event.type not in (*UNUSED, *WITH_OPERATOR)
        for mutant in (_left_out(contract, event), *(_misled(contract, event, field) for field in _fields(event)))
    ]


def _fields(event: type[Event]) -> list[str]:
    return [field for field in event.model_fields if field not in (IDENTITY, SETTING, REFERENCE, *UNSTORED)]


def _left_out(contract: Contract, event: type[Event]) -> Mutant:
    harm = LEFT_OUT_HARMS.get(event.type, "others do not learn of it")
    named = LEFT_OUT_NAMED.get(event.type, (16,))
    return Mutant(_silent(event.type), contract.service, SCENARIOS[event.type], harm, named)


def _misled(contract: Contract, event: type[Event], field: str) -> Mutant:
    harm = f"others are told another {field.replace('_', ' ')}"
    named = NAMED_ELSEWHERE.get(field, 16)
    return Mutant(_wrong(event.type, field), contract.service, SCENARIOS[event.type], harm, (named,))


def _silent(event_type: str) -> str:
    return f"no-event.{event_type}"


def _wrong(event_type: str, field: str) -> str:
    return f"wrong.{event_type}.{field}"


def install(service: str) -> None:
    """Let the victims' events tell something else, or nothing."""
    everywhere(service, outbox.emit, partial(_telling, service))


def _telling(service: str, emit: Callable[[Any, Any, Event], None]) -> Callable[[Any, Any, Event], None]:
    def told(session: Any, row: Any, event: Event) -> None:
        name, event_type = name_of(row.customer), event.type.format(service=service)
        if name == _silent(event_type):
            return
        for field in _fields(type(event)):
            if name == _wrong(event_type, field):
                event = event.model_copy(update={field: _other(getattr(event, field))})
        emit(session, row, event)

    return told


def _other(value: object) -> object:
    """Something else of the same kind, so that whoever reads it can."""
    match value:
        case int():
            return value + 100
        case datetime():
            return value - timedelta(hours=1)
        case "EUR":
            return "USD"
        case str() if "@" in value:
            return f"another-{value}"
        case str() if value.startswith("tok_"):
            return "tok_declined"
        case _:
            return f"another-{value}"
