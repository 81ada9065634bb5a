from uuid import UUID

from courier.client import FleetClient


class FakeFleet(FleetClient):
    def __init__(self) -> None:
        self.busy = False
        self.riders: dict[UUID, str | None] = {}
        self.payouts: dict[str, int] = {}

    async def book(self, ride: UUID) -> str | None:
        return self.riders.setdefault(ride, None if self.busy else "rita")

    async def release(self, ride: UUID) -> None:
        self.riders[ride] = None

    async def pay(self, key: str, rider: str, cents: int) -> None:
        self.payouts.setdefault(key, cents)
