"""What clients were told is held against the databases, and what they could not be told is looked up."""

from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any
from uuid import UUID, uuid4

import pytest

from quicksand.clients.history import Fault, Line, Recorder, Status
from quicksand.verify.report import Report
from shop.history import client_record
from shop.history.client_record import Record
from shop.history.lines import OrderSeen, Placed
from tools.verify.world import World, red

pytest_plugins = ("tools.verify.fixtures",)
pytestmark = pytest.mark.usefixtures("quickly")

STRANGER = UUID("00000000-0000-7000-8000-000000000000")


async def check(world: World, changed: Placed, *more: Line) -> Report:
    """The world's record with another line under the same key, and with more lines."""
    others = [line for line in client_record.read(world.record).lines if getattr(line, "key", None) != changed.key]
    return await world.check(record=Record([*others, changed, *more]))


def line_of(world: World, order_id: UUID) -> Placed:
    """What was told about an order."""
    return client_record.read(world.record).accepted[order_id]


def found(report: Report, number: int, *others: int) -> str:
    """What is said of one invariant; all but the named ones hold."""
    assert red(report) == {number, *others}, "\n".join(report.lines)
    return "\n".join(report.of(number).lines)


async def test_a_promised_order_that_does_not_exist_is_named(world: World) -> None:
    lost = replace(line_of(world, world.paid), order_id=STRANGER, key="k")
    assert f"there is no such order:\n           {STRANGER}" in found(await check(world, lost), 1)


async def test_two_orders_for_one_key_are_named(world: World) -> None:
    ours, other = line_of(world, world.paid), line_of(world, world.refunded)
    report = await check(world, ours, replace(other, key=ours.key))
    assert f"key {ours.key} of customer demo: " in found(report, 1)


async def test_an_order_over_something_else_is_named(world: World) -> None:
    other = replace(line_of(world, world.paid), items={"qs-test-concert-floor": 3})
    assert str(world.paid) in found(await check(world, other), 1, 13)


async def test_an_order_that_was_refused_and_exists_is_named(world: World) -> None:
    refused = replace(line_of(world, world.paid), status=409, order_id=None)
    assert str(world.paid) in found(await check(world, refused), 1)


async def test_a_repetition_that_is_answered_with_another_total_is_named(world: World) -> None:
    ours = line_of(world, world.paid)
    again = replace(ours, total_cents=1, replayed=True)
    said = found(await check(world, ours, again), 1)
    assert f"a retry got a different response:\n           key {ours.key} of customer demo: " in said


@pytest.mark.parametrize(
    ("change", "words", "others"),
    [
        ({"email": "other@mail.example"}, "the order's email address differs from the one in the request", (5,)),
        ({"total_cents": 1}, "the acknowledged total differs from the order's", (5, 13, 14, 15)),
        ({"currency": "CHF"}, "the acknowledged total differs from the order's", (5, 13, 14, 15)),
        ({"total_cents": None}, "acknowledged (202) without a total, a currency or an expiry time", (13, 14, 15)),
    ],
)
async def test_whatever_else_was_told_or_asked_for_must_be_so(
    world: World, change: dict[str, Any], words: str, others: tuple[int, ...]
) -> None:
    report = await check(world, replace(line_of(world, world.paid), **change))
    assert words in found(report, 1, *others)
    assert all(str(world.paid) in "\n".join(report.of(number).lines) for number in (1, *others))


async def test_another_time_of_expiry_than_was_told_is_named(world: World) -> None:
    ours = line_of(world, world.paid)
    assert ours.expires_at
    report = await check(world, replace(ours, expires_at=ours.expires_at + timedelta(seconds=1)))
    assert f"the acknowledged expiry time differs from the order's:\n           {world.paid}" in found(report, 1)


@pytest.mark.parametrize("status", ["timeout", 504])
async def test_a_request_without_an_answer_is_looked_up(world: World, status: Status) -> None:
    unanswered = replace(line_of(world, world.paid), status=status, order_id=None)
    never_arrived = replace(unanswered, key=str(uuid4()))
    answered_later = replace(line_of(world, world.declined), status=status, order_id=None)

    report = await check(world, unanswered, never_arrived, answered_later)

    assert report.ok, "\n".join(report.lines)
    assert list(report.of(9).counts.values()) == [3, 1, 1, 1]


@pytest.mark.parametrize("later", [None, 401, 429])
async def test_an_order_made_unseen_must_be_what_was_asked_for(world: World, later: int | None) -> None:
    unseen = replace(line_of(world, world.paid), status="timeout", order_id=None, items={"qs-test-concert-floor": 7})
    refused = [replace(unseen, status=later)] if later else []  # which says nothing of the first one
    report = await check(world, unseen, *refused)
    assert str(world.paid) in found(report, 9)


def test_a_record_is_read_as_it_was_written(tmp_path: Path) -> None:
    file = tmp_path / "told.jsonl"
    asked: dict[str, Any] = {
        "sent": 1.0,
        "at": 2.0,
        "customer": "c",
        "email": "c@mail.example",
        "payment_token": "tok_ok",
    }
    lines: list[Line] = [
        Placed(key="a", items={"s": 1}, status=202, order_id=STRANGER, total_cents=5, currency="EUR", **asked),
        Placed(key="b", items={"s": 2}, status=409, **asked),
        Placed(key="c", items={"s": 3}, status="timeout", **asked),
        OrderSeen(sent=1.0, at=2.0, order_id=STRANGER, customer="c", token=True, status=404),
        Fault(at=1.0, name="power cut"),
    ]
    with Recorder(file) as recorder:
        for line in lines:
            recorder.add(line)
    assert client_record.read(file).lines == lines
