from contextlib import AsyncExitStack
from uuid import UUID


class FleetClient(AsyncExitStack):
    """The API of the riders' fleet. Only its fake implements it."""

    async def book(self, ride: UUID) -> str | None:
        """Returns the rider's name, or `None` if all are busy. A ride is decided only once."""
        raise NotImplementedError

    async def release(self, ride: UUID) -> None:
        """Release the rider. An unknown ride can no longer be booked."""
        raise NotImplementedError

    async def pay(self, key: str, rider: str, cents: int) -> None:
        """Transfer money to a rider, once for each idempotency key."""
        raise NotImplementedError


fleet = FleetClient()
