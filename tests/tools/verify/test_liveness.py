"""How the shop fared: what ended badly unasked, and for how long nothing went on; red only beyond a bound."""
# ruff: noqa: S608  the statements are the tests' own

from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import UUID, uuid4

import pytest

from quicksand.verify.bounds import UNBOUNDED, Bounds
from shop.history.lines import Placed
from shop.invariants.liveness import liveness
from shop.invariants.rows import Ends, Order
from tools.verify.world import World, harmed, red

pytest_plugins = ("tools.verify.fixtures",)

STRICT = Bounds(max_unasked=0, max_gap_seconds=3600)


def accepting_gap(placed: list[Placed]) -> float:
    with liveness(UNBOUNDED, recorded=True) as waits:
        for one in reversed(placed):  # slices do not come in the order of time
            waits.add_requests([one])
        return waits.gap("accepted")


def confirming_gap(orders: list[Order], ends: dict[UUID, Ends]) -> float:
    with liveness(UNBOUNDED, recorded=True) as waits:
        waits.add_orders(orders, ends)
        return waits.gap("confirmed")


def asked(sent: float, at: float, status: Any) -> Placed:
    """Somebody asks for an order."""
    line: dict[str, Any] = {"key": "k", "customer": "c", "items": {}, "email": "c@mail.example", "payment_token": "t"}
    return Placed(sent=sent, at=at, status=status, order_id=uuid4() if status == 202 else None, **line)


@pytest.mark.parametrize(
    ("requests", "seconds"),
    [
        ([], 0),
        ([(0, 1, 202), (100, 101, 202)], 1),  # nobody asked in between
        ([(0, 1, 202), (1, 2, 503), (3, 4, 503), (6, 7, 202)], 6),  # somebody went on asking
        ([(0, 1, 202), (1, 2, 503), (60, 61, 202)], 1),  # nobody did
        ([(0, 1, 202), (2, 40, "timeout")], 38),
        ([(0, 30, 202), (0, 10, 409), (0, 20, 202)], 10),  # sold out is an answer
        ([(0, 30, 202), (0, 10, 429), (0, 20, 503)], 30),
    ],
)
def test_the_longest_time_without_an_accepted_order(requests: list[tuple[float, float, Any]], seconds: float) -> None:
    assert accepting_gap([asked(*request) for request in requests]) == seconds


def test_the_longest_time_without_a_confirmed_order() -> None:
    start = datetime(2026, 1, 1, tzinfo=UTC)
    ends: dict[UUID, Ends] = {}

    def order(created: float, confirmed: float | None, cancelled: float | None = None) -> Order:
        id_ = uuid4()
        at = [None if seconds is None else start + timedelta(seconds=seconds) for seconds in (confirmed, cancelled)]
        ends[id_] = Ends(*at)
        created_at = start + timedelta(seconds=created)
        return Order(id_, 2, "c", "", None, 0, "EUR", "", "[]", created_at, created_at)

    assert confirming_gap([], ends) == 0
    assert confirming_gap([order(0, 2), order(1, 5), order(100, 101)], ends) == 3
    assert confirming_gap([order(0, 2), order(1, None, 30)], ends) == 28  # one that expired was not confirmed


@pytest.mark.usefixtures("quickly")
async def test_what_ended_badly_unasked_is_counted_aloud_and_red_beyond_a_bound(world: World) -> None:
    assert (await world.check(bounds=STRICT)).ok
    where = f"id = '{world.declined}'"
    with harmed(world.stack, "orders", "orders", where, f"UPDATE orders SET reason = 'expired' WHERE {where}"):
        counted, judged = await world.check(), await world.check(bounds=STRICT)
    assert 11 not in red(counted)
    assert next(counted.of(11).lines).startswith("!!   11  Liveness: 1 cancelled unexpectedly, 1 of them expired, ")
    assert f"the limit of 0:\n           {world.declined}: expired" in "\n".join(judged.of(11).lines)


@pytest.mark.usefixtures("quickly")
async def test_without_a_bound_a_stall_is_a_warning(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("shop.invariants.liveness.STALL_SECONDS", 0)
    assert (await world.check()).of(11).status == "warning"


@pytest.mark.usefixtures("quickly")
async def test_a_time_without_orders_is_red_beyond_a_bound(world: World) -> None:
    report = await world.check(bounds=Bounds(max_gap_seconds=0))
    said = "\n".join(report.lines)
    assert red(report) == {11}, said
    assert "no order was accepted for longer than 0 s" in said
    assert "no order was confirmed for longer than 0 s" in said
