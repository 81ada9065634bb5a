"""The saga in one process, in virtual time. These tests need no stack."""


async def test_a_late_hold_is_released(system):
    ann = system.user("ann")
    with system.paused("slot"):
        booking = await ann.post("/bookings", {"slot": "a"})
        await system.advance(minutes=10)
    await system.verify()

    assert (await ann.get(f"/bookings/{booking['id']}"))["status"] == "expired"
    assert [event.type for event in system.events if event.source == "slot"] == ["slot.held.v1", "slot.released.v1"]
