"""Measuring what a stack carries must not itself break what the shop has promised to its customers."""

import asyncio
from collections.abc import Callable

import pytest

from quicksand.load.calibrate import MAX_CONCURRENCY, SLICE, SLICES, Slice, burst, climb
from quicksand.observe.slos import REQUEST_LATENCY

Server = Callable[[int], float]  # what an order takes with so many at a time


def fast(at_a_time: int) -> float:
    return 0.002 * at_a_time


def usual(at_a_time: int) -> float:
    return 0.020 * at_a_time


def starved(at_a_time: int) -> float:
    return 0.110 * at_a_time


class Stack:
    """Answers as its server would, at once. Remembers with how many at a time it was asked."""

    def __init__(self, server: Server) -> None:
        self._server = server
        self.asked: list[int] = []
        self.seconds: list[float] = []

    async def place(self, at_a_time: int) -> Slice:
        """A slice of orders."""
        self.asked.append(at_a_time)
        seconds = [self._server(at_a_time)] * SLICE
        self.seconds += seconds
        return Slice(SLICE, seconds)


@pytest.mark.parametrize(("server", "most"), [(fast, MAX_CONCURRENCY), (usual, 4), (starved, 1)])
def test_as_many_orders_are_placed_at_a_time_as_are_accepted_comfortably(server: Server, most: int) -> None:
    stack = Stack(server)
    at_a_time, accepted = asyncio.run(climb(stack.place))
    assert at_a_time == most
    assert accepted == SLICE * len(stack.asked)


@pytest.mark.parametrize("server", [fast, usual, starved])
def test_what_is_measured_meets_the_objective(server: Server) -> None:
    stack = Stack(server)

    async def calibrate() -> int:
        at_a_time, _ = await climb(stack.place)
        return await burst(stack.place, at_a_time)

    assert asyncio.run(calibrate()) == SLICES * SLICE
    late = sum(seconds > REQUEST_LATENCY.seconds for seconds in stack.seconds) / len(stack.seconds)
    assert late <= 1 - REQUEST_LATENCY.target


def test_a_stack_that_gets_slower_meanwhile_is_asked_less() -> None:
    stack = Stack(usual)
    assert asyncio.run(burst(stack.place, 16)) == SLICES * SLICE
    assert stack.asked == [16, 8, 4, 4, 4, 4]


def test_on_a_slow_stack_the_measurement_ends_by_itself() -> None:
    stack = Stack(starved)
    assert asyncio.run(burst(stack.place, 1, seconds=0)) == SLICE


@pytest.mark.parametrize(("takes", "told"), [(0.1, False), (0.2, True)])
def test_a_stack_that_is_too_slow_even_for_one_order_at_a_time_is_told(
    takes: float, capsys: pytest.CaptureFixture[str], *, told: bool
) -> None:
    asyncio.run(climb(Stack(lambda at_a_time: takes * at_a_time).place))
    assert ("even one order at a time takes 0.20 s (p95)" in capsys.readouterr().out) == told
