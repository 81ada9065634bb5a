"""The script of `quicksand demo`: it shows each way in which a booking can end."""

from uuid import uuid4

from quicksand.demo import Demo


async def play(demo: Demo) -> None:
    user, slot = demo.user(), f"demo-{uuid4().hex[:8]}"

    print("A free slot: confirmed")
    first = await user.post("/bookings", {"slot": slot})
    await demo.show(first["id"], expect="confirmed")

    print("The same slot again: rejected")
    second = await user.post("/bookings", {"slot": slot})
    await demo.show(second["id"], expect="rejected")

    print("The first booking is cancelled: the compensation releases its slot")
    await user.post(f"/bookings/{first['id']}/cancel")
    await demo.show(first["id"], expect="cancelled")

    if demo.stack is not None:
        print("The slot service is frozen: a timer expires the booking, and the late hold is released")
        with demo.frozen("slot"):
            late = await user.post("/bookings", {"slot": slot, "timeout_seconds": 1})
            await user.until(f"/bookings/{late['id']}", status="expired")
        await demo.show(late["id"], expect="expired")
