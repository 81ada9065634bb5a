"""Slots for commands: as many as there are, in order, one while the consumer is behind, none lost."""

import asyncio
import random

import pytest

from chassis.overload.slots import SLOTS, CommandSlots


class Crowd:
    """Commands that enter in the order of their numbers and stay until they are let go."""

    def __init__(self, places: CommandSlots) -> None:
        self._places = places
        self._tasks: dict[int, asyncio.Task[None]] = {}
        self._go: dict[int, asyncio.Event] = {}
        self.inside: list[int] = []
        self.entered: list[int] = []

    async def come(self, *numbers: int) -> None:
        for number in numbers:
            self._go[number] = asyncio.Event()
            self._tasks[number] = asyncio.create_task(self._enter(number))
        await asyncio.sleep(0)

    async def all_give_up(self) -> list[BaseException | None]:
        """All at once; what each of them meets."""
        for task in self._tasks.values():
            task.cancel()
        return await asyncio.gather(*self._tasks.values(), return_exceptions=True)

    async def go(self, number: int) -> None:
        self._go[number].set()
        await self._tasks[number]
        await asyncio.sleep(0)

    async def give_up(self, number: int) -> None:
        self._tasks[number].cancel()
        await asyncio.gather(self._tasks[number], return_exceptions=True)
        await asyncio.sleep(0)

    async def _enter(self, number: int) -> None:
        async with self._places:
            self.inside.append(number)
            self.entered.append(number)
            try:
                await self._go[number].wait()
            finally:
                self.inside.remove(number)


async def test_places_are_given_in_order_of_arrival() -> None:
    crowd = Crowd(CommandSlots(lambda: False))
    await crowd.come(*range(3 * SLOTS))
    for number in range(3 * SLOTS):
        assert len(crowd.inside) == min(SLOTS, 3 * SLOTS - number)
        await crowd.go(number)
    assert crowd.entered == list(range(3 * SLOTS))


async def test_while_the_consumer_is_behind_one_goes_in_at_a_time_and_afterwards_as_many_as_there_are_places() -> None:
    behind = True
    crowd = Crowd(CommandSlots(lambda: behind))
    await crowd.come(*range(2 * SLOTS))
    assert crowd.inside == [0]
    await crowd.go(0)
    assert crowd.inside == [1]
    behind = False
    await crowd.go(1)
    assert crowd.inside == list(range(2, 2 + SLOTS))
    await crowd.all_give_up()


@pytest.mark.parametrize("seed", range(20))
async def test_no_place_is_lost_or_given_twice_whoever_gives_up_meanwhile(seed: int) -> None:
    choose = random.Random(seed)  # noqa: S311  a choice that can be repeated, not a secret
    behind = False
    crowd = Crowd(CommandSlots(lambda: behind))
    here = list(range(5 * SLOTS))
    await crowd.come(*here)
    while here:
        behind = choose.random() < 0.5
        number = choose.choice(here)
        here.remove(number)
        await (crowd.go(number) if number in crowd.inside and choose.random() < 0.5 else crowd.give_up(number))
        assert len(crowd.inside) <= SLOTS
        assert crowd.inside or not here, "somebody must be inside while anybody waits"
    await crowd.come(*range(100, 100 + SLOTS))
    behind = False
    for number in list(crowd.inside):
        await crowd.go(number)
    assert crowd.entered[-SLOTS:] == list(range(100, 100 + SLOTS))
    await crowd.all_give_up()


async def test_who_is_cancelled_the_moment_a_place_becomes_free_passes_it_on() -> None:
    crowd = Crowd(CommandSlots(lambda: True))
    await crowd.come(0, 1, 2)
    crowd._go[0].set()
    await crowd._tasks[0]  # 1 has its place by now, and does not know it yet
    await crowd.give_up(1)
    assert crowd.inside == [2]
    await crowd.all_give_up()


async def test_when_all_are_cancelled_at_once_every_place_is_free_again() -> None:
    places = CommandSlots(lambda: False)
    crowd = Crowd(places)
    await crowd.come(*range(3 * SLOTS))
    assert {type(met) for met in await crowd.all_give_up()} == {asyncio.CancelledError}
    others = Crowd(places)
    await others.come(*range(2 * SLOTS))
    assert others.inside == list(range(SLOTS))
    await others.all_give_up()
