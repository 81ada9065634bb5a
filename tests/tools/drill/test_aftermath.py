"""A drill follows its sagas to their last step, and reports their outcomes."""

from math import inf
from typing import Any
from uuid import uuid4

import pytest

from quicksand.clients.sagas import Saga
from quicksand.drill import aftermath, results
from quicksand.drill.aftermath import PENDING, Fate, fate
from quicksand.drill.declared import drills
from quicksand.stack import StackError

SUBSCRIBERS = {"order": {"order.confirmed.v1": {"notification"}}}


def saga(*events: tuple[str, str], handled: float | None = None, sent: float | None = None) -> Saga:
    """An order with one event a second. Notification has `handled` the last one, and `sent` its email."""
    rows = [
        {"id": uuid4(), "type": f"order.{name}.v1", "detail": why, "at": at} for at, (name, why) in enumerate(events)
    ]
    deliveries = [("notification", {"id": row["id"], "at": handled, "parked": False}) for row in rows if handled]
    effects = [("notification", {"done": sent})] if handled else []
    return Saga(deliveries, effects, events=[("order", row) for row in rows])


PLACED, CONFIRMED = ("placed", ""), ("confirmed", "")


@pytest.mark.parametrize(
    ("found", "expected"),
    [
        (saga(PLACED), Fate(0, inf, inf, PENDING)),
        (saga(PLACED, CONFIRMED), Fate(0, 1, inf, "confirmed")),
        (saga(PLACED, CONFIRMED, handled=20), Fate(0, 1, inf, "confirmed")),
        (saga(PLACED, CONFIRMED, handled=20, sent=21), Fate(0, 1, 21, "confirmed")),
        (
            saga(PLACED, CONFIRMED, ("cancelled", "charged_back"), handled=3, sent=4),
            Fate(0, 2, 4, "cancelled (charged back)"),
        ),
    ],
)
def test_a_saga_has_its_last_outcome_and_settles_with_its_email(found: Saga, expected: Fate) -> None:
    assert fate(found, SUBSCRIBERS) == expected


async def followed(monkeypatch: pytest.MonkeyPatch, *reads: list[Fate] | None) -> object:
    """Follow a fault from 100 to 110 s, if the polls find this. `None` is a poll during an outage."""
    remaining = list(reads)

    class Scripted(aftermath.Fates):
        async def __aenter__(self) -> Any:
            return self

        async def update(self, fates: dict[Any, Fate], *_: object) -> None:
            if (found := remaining.pop(0)) is None:
                raise StackError("no primary")
            fates |= enumerate(found)

    async def polls(*_: float) -> Any:
        while remaining:
            yield

    monkeypatch.setattr(aftermath, "Fates", Scripted)
    monkeypatch.setattr(aftermath, "polls", polls)
    return await aftermath.follow(None, 100, 110)


async def test_the_recovery_lasts_until_new_sagas_get_their_emails(monkeypatch: pytest.MonkeyPatch) -> None:
    old = Fate(101, 102, inf, "cancelled")  # its backoff may outlast the recovery
    reads = ([old, Fate(111, 111.2, settled, "confirmed")] for settled in (inf, 130))
    assert await followed(monkeypatch, None, *reads) == ({"cancelled": 1, "confirmed": 1}, 20)


async def test_a_pending_saga_is_awaited(monkeypatch: pytest.MonkeyPatch) -> None:
    reads = [Fate(111, inf, inf, PENDING)], [Fate(111, 140, 141, "confirmed")]
    assert await followed(monkeypatch, *reads) == ({"confirmed": 1}, 0)


async def test_without_a_database_nothing_is_claimed(monkeypatch: pytest.MonkeyPatch) -> None:
    assert await followed(monkeypatch, None) == (None, inf)


@pytest.mark.parametrize(
    ("outcomes", "said"), [({"cancelled": 1200}, "1,200 cancelled"), ({}, "none"), (None, "unknown")]
)
def test_the_summary_has_the_outcomes(outcomes: dict[str, int] | None, said: str) -> None:
    lines = results.table(
        [drills()["provider-down"]], {"provider-down": results.Result(started_at=0, outcomes=outcomes)}
    )
    assert f"provider-down: orders during the drill: {said}" in lines
