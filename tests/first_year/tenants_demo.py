"""The demo of the project in test_tenants.py. All organizations use the same user names and idempotency keys."""

import asyncio

from quicksand.clients.user import User
from quicksand.demo import Demo

TENANTS = [f"org-{number}" for number in range(20)]
OUTCOMES = {"confirmed": 3600, "expired": 1}  # with the booking's timeout in seconds


def users(demo: Demo, tenant: str) -> list[User]:
    program = demo.user("program", headers={"X-API-Key": f"secret-{tenant}", "Authorization": None})
    return [demo.user("ann", "book", claims={"org": tenant}), program]


async def book(user: User, tenant: str, outcome: str) -> tuple[User, str, str]:
    user.headers["Idempotency-Key"] = f"{user.name}-{outcome}"
    body = {"slot": f"{tenant}-{user.name}-{outcome}", "timeout_seconds": OUTCOMES[outcome]}
    booking = await user.post("/bookings", body)
    assert booking["slot"] == body["slot"]
    assert await user.post("/bookings", body) == booking
    return user, f"/bookings/{booking['id']}", outcome


async def book_all(demo: Demo, tenant: str) -> list[tuple[User, str, str]]:
    return [await book(user, tenant, outcome) for user in users(demo, tenant) for outcome in OUTCOMES]


async def check(demo: Demo, tenant: str) -> None:
    for user in users(demo, tenant):
        for method in ("GET", "POST"):
            assert await user.request(method, "/bookings/all/tenants") == [tenant] * 4


async def play(demo: Demo) -> None:
    with demo.frozen("slot"):
        bookings = [one for some in await asyncio.gather(*(book_all(demo, each) for each in TENANTS)) for one in some]
        for user, path, outcome in bookings:
            await user.until(path, status="expired" if outcome == "expired" else "pending")
    with demo.frozen("booking"):  # it then finds the replies for all tenants in its queues
        for tenant in TENANTS:
            await demo.user().until(f"/slots/{tenant}-program-confirmed", free_hours="0.00")
    await asyncio.gather(*(check(demo, tenant) for tenant in TENANTS))
    for user, path, outcome in bookings:
        await user.until(path, status=outcome)
