"""State tables, and the choice of a partition."""

from collections import Counter
from dataclasses import dataclass
from typing import ClassVar
from uuid import UUID, uuid4

import pytest
from chassis_kit import in_memory

from chassis.data import Changes, ParkError, StateMachine, Verdict
from chassis.data.ids import uuid7
from chassis.data.transitions import Table
from chassis.messaging.partitions.partitioning import Partitions


@dataclass(frozen=True)
class Made:
    """An event."""

    reason: str = ""


class Paid:
    """Another one."""


class Seen:
    """Another one."""


class Deal(StateMachine):
    """What the events happen to."""

    __tablename__ = "deals"
    transitions: ClassVar[Table] = {
        (None, Made): "new",
        ("new", Paid): "done",
        ("new", Seen): Verdict.IGNORE,
        ("done", Paid): Verdict.IGNORE,
        ("done", Made): Verdict.PARK,
        (None, Paid): Verdict.PARK,
    }


def deal(changes: Changes, status: str) -> Deal:
    """One that exists, in this state."""
    return changes.create(Deal(id=uuid7(), partition=0, status=status))


async def test_an_event_leads_to_the_next_state() -> None:
    changes = in_memory()
    row = deal(changes, "new")
    assert row.apply(Paid(), changes)
    assert row.status == "done"


async def test_the_first_event_creates_the_row() -> None:
    changes = in_memory()
    row = Deal(id=uuid7(), partition=0)
    assert row.apply(Made(), changes)
    assert row.status == "new"
    assert changes.has(row)


@pytest.mark.parametrize(("state", "event"), [("new", Seen()), ("done", Paid())])
async def test_what_is_ignored_changes_nothing(state: str, event: object) -> None:
    changes = in_memory()
    row = deal(changes, state)
    assert not row.apply(event, changes)
    assert row.status == state


async def test_what_is_impossible_is_parked_with_a_reason() -> None:
    changes = in_memory()
    with pytest.raises(ParkError, match="Made is impossible in state done: the order's own words"):
        deal(changes, "done").apply(Made("the order's own words"), changes)


async def test_a_row_that_does_not_exist_is_not_created_by_what_is_impossible() -> None:
    changes = in_memory()
    row = Deal(id=uuid7(), partition=0)
    with pytest.raises(ParkError, match=r"Paid is impossible in state None$"):
        row.apply(Paid(), changes)
    assert not changes.has(row)


async def test_a_pair_that_is_not_in_the_table_is_a_mistake_and_never_passed_over() -> None:
    changes = in_memory()
    with pytest.raises(KeyError):
        deal(changes, "done").apply(Seen(), changes)


@pytest.mark.parametrize("partitions", [1, 4, 7, 64])
def test_orders_are_spread_evenly_over_all_partitions_even_when_placed_at_once(partitions: int) -> None:
    placed = [uuid7() for _ in range(partitions * 500)]
    counts = Counter(Partitions(partitions).choose(order, "") for order in placed)
    assert set(counts) == set(range(partitions))
    assert max(counts.values()) < 2 * min(counts.values())


def test_an_order_always_lives_in_the_same_partition() -> None:
    order = uuid4()
    assert Partitions(4).choose(order, "") == Partitions(4).choose(UUID(str(order)), "")
