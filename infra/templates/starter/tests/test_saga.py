"""The saga from outside, on a stack with all servers and services. `verify` checks the invariants after the run."""

from uuid import uuid4


async def book(user, slot: str, **fields) -> str:
    booking = await user.post("/bookings", {"slot": slot, **fields})
    return f"/bookings/{booking['id']}"


async def test_a_slot_is_taken_until_its_booking_is_cancelled(user):
    slot = uuid4().hex
    first = await book(user, slot)
    await user.until(first, status="confirmed")
    await user.until(await book(user, slot), status="rejected")

    await user.post(f"{first}/cancel")

    await user.until(f"/slots/{slot}", free_hours="1.00")
    await user.until(await book(user, slot), status="confirmed")


async def test_a_booking_expires_while_the_slot_service_is_frozen(stack, user):
    with stack.frozen("slot"):
        booking = await book(user, uuid4().hex, timeout_seconds=1)
        await user.until(booking, status="expired")
