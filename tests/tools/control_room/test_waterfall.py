"""A saga's waterfall, from rows of the chassis' tables."""

from typing import Any
from uuid import UUID, uuid4

from quicksand.clients.sagas import Rows
from quicksand.control_room.lanes import least_id
from quicksand.control_room.waterfall import steps

T = 1_800_000_000
SUBSCRIBERS = {"order": {"order.placed.v1": {"payment"}}, "payment": {}}


def event(at: float, published: float | None, type_: str = "order.placed.v1", **more: Any) -> dict[str, Any]:
    sent = None if published is None else T + published
    row = {"id": least_id(T + at), "type": type_, "detail": "", "causation_id": None, "at": T + at, "published": sent}
    return row | more


def delivery(id_: UUID, at: float, type_: str = "order.placed.v1", **more: Any) -> dict[str, Any]:
    return {"id": id_, "type": type_, "seen": 1, "parked": False, "at": T + at} | more


def effect(kind: str, at: float, done: float | None, **more: Any) -> dict[str, Any]:
    row = {"id": least_id(T + at), "kind": kind, "tries": 1, "outcome": "done", "causation_id": None, "at": T + at}
    return row | {"done": done and T + done} | more


def drawn(outbox: Rows, inbox: Rows = (), effects: Rows = (), subject: UUID | None = None) -> list[str]:
    found = steps(subject or least_id(T), outbox, inbox, effects, subscribers=SUBSCRIBERS, compensations=["void"])
    return [
        " ".join(
            [
                f"{step.lane}: {step.name}",
                *(f"{bar.kind}={bar.start - T:g}-{'' if bar.end is None else f'{bar.end - T:g}'}" for bar in step.bars),
                *filter(None, [step.note, "FAILED" * step.failed, "UNDO" * step.compensates]),
            ]
        )
        for step in found
    ]


def test_each_bar_begins_where_the_one_before_ends_and_retries_and_compensations_are_marked() -> None:
    placed = event(1, 3)
    charge = effect("charge", 5, 35, id=least_id(T + 1), causation_id=placed["id"], tries=3, outcome="given up")
    effects = [("payment", charge), ("payment", effect("void", 35, None, outcome="timeout"))]
    assert drawn([("order", placed)], [("payment", delivery(placed["id"], 5, seen=2))], effects) == [
        "order: order.placed commit=0-1 outbox=1-3",
        "payment: on order.placed queue=3-5 handler=5-5 delivered 2 times",
        "payment: charge call=5-35 3 attempts, given up FAILED",
        "payment: void call=35- UNDO",
    ]


def test_a_later_event_does_not_begin_at_the_time_in_its_id_which_is_that_of_its_first_cause() -> None:
    later = event(9, 9, "payment.captured.v1", id=least_id(T + 1))
    assert drawn([("order", event(1, None)), ("payment", later)])[1] == "payment: payment.captured commit=9-9"


def test_an_event_waits_in_the_outbox_or_in_the_queue_but_not_in_both() -> None:
    assert drawn([("order", event(1, None))]) == ["order: order.placed commit=0-1 outbox=1-"]
    assert drawn([("order", event(1, 1))]) == ["order: order.placed commit=0-1", "payment: on order.placed queue=1-"]


def test_a_webhook_has_no_queue_and_an_id_without_a_time_stretches_nothing() -> None:
    inbox = [("payment", delivery(uuid4(), 9, "charge.updated", parked=True))]
    assert drawn([("order", event(1, 1, "order.noted.v1"))], inbox, subject=UUID(int=2**127)) == [
        "order: order.noted commit=1-1",
        "payment: on charge.updated handler=9-9 parked FAILED",
    ]
