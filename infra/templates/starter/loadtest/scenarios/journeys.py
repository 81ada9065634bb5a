"""The load script of one virtual user. `quicksand load`, the drills and the control room run it."""

from quicksand.load.session import Session

START = "POST /bookings"  # the request that starts a saga
ENDS = ("booking.confirmed", "booking.rejected", "booking.cancelled", "booking.expired")  # the first one ends the saga
SUCCESSFUL_END = "booking.confirmed"  # `load` and `explore` fail if no booking gets there


def visit(user: Session) -> None:
    """Look at a slot, book it, and wait for the outcome. One user in ten wants a popular slot; one in five cancels."""
    # The prefix keeps the load away from real slots.
    slot = f"load-popular-{user.random.randrange(100)}" if user.random.random() < 0.1 else f"load-{user.id}"
    user.get("/slots/{name}", name=slot)
    requested = user.command("/bookings", {"slot": slot, "hours": user.random.choice(["0.25", "0.50", "1.00"])})
    if not requested.ok:
        return
    booking_id = requested.json["id"]
    user.poll("/bookings/{booking_id}", lambda booking: booking["status"] != "pending", booking_id=booking_id)
    if user.random.random() < 0.2:
        user.post("/bookings/{booking_id}/cancel", booking_id=booking_id)
