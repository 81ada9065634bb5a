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


async def served(demo: Demo, path: str) -> None:
    """Wait until the edge sends requests to a service that was frozen."""
    async with asyncio.timeout(60):
        while (await demo.user().client.ask("GET", path)).status >= 500:  # noqa: ASYNC110  it polls another process
            await asyncio.sleep(0.1)


async def each_tenant(demo: Demo, act) -> list:
    """Five at a time, which a slow host serves without shedding."""
    groups = [await asyncio.gather(*(act(demo, tenant) for tenant in TENANTS[start::4])) for start in range(4)]
    return [result for group in groups for result in group]


async def play(demo: Demo) -> None:
    with demo.frozen("slot"):
        bookings = [one for some in await each_tenant(demo, book_all) for one in some]
        for user, path, outcome in bookings:
            await user.until(path, status="expired" if outcome == "expired" else "pending")
    with demo.frozen("booking"):  # it then finds the replies for all tenants in its queues
        await served(demo, "/slots/any")
        for tenant in TENANTS:
            await demo.user().until(f"/slots/{tenant}-program-confirmed", free_hours="0.00")
    await served(demo, "/bookings/any")
    await each_tenant(demo, check)
    for user, path, outcome in bookings:
        await user.until(path, status=outcome)
