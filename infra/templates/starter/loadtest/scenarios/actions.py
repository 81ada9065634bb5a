"""Client actions, which `quicksand explore` interleaves with event deliveries, timers and crashes."""

from collections.abc import Iterable
from typing import Any

from quicksand.explore import action
from quicksand.system import System


@action(slot=["a", "a", "b"], hours=["1.00", "0.50"])  # few values, so that bookings compete
async def book(system: System, slot: str, hours: str) -> Any:
    return await system.user("ann").post("/bookings", {"slot": slot, "hours": hours})


@action(after=book)
async def cancel(system: System, booking: Any) -> None:
    await system.user("ann").post(f"/bookings/{booking['id']}/cancel")


async def check_ended(system: System) -> Iterable[object]:
    """A booking stays pending for ever."""
    return await system.fetch("booking", "SELECT id FROM bookings WHERE status = 'pending'")
