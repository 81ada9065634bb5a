from contextlib import AsyncExitStack
from uuid import UUID


class BankClient(AsyncExitStack):
    """The bank's API. Only its fake implements it."""

    async def authorize(self, reference: UUID, card: str, cents: int) -> str:
        """Hold the money, unless the reference is known. Returns the charge's status."""
        raise NotImplementedError

    async def status(self, reference: UUID) -> str | None:
        """Returns "held", "declined", "captured" or "voided", and `None` for an unknown reference."""
        raise NotImplementedError

    async def capture(self, reference: UUID) -> bool:
        """Take the money. Returns `False` unless the status was "held"."""
        raise NotImplementedError

    async def void(self, reference: UUID) -> None:
        """Release the money. An unknown reference can no longer be authorized."""
        raise NotImplementedError


bank = BankClient()
