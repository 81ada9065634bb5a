from uuid import UUID

from payment.client import BankClient


class FakeBank(BankClient):
    def __init__(self) -> None:
        self.charges: dict[UUID, str] = {}
        self.cents: dict[UUID, int] = {}

    async def authorize(self, reference: UUID, card: str, cents: int) -> str:
        self.cents.setdefault(reference, cents)
        return self.charges.setdefault(reference, "held" if card == "valid" else "declined")

    async def status(self, reference: UUID) -> str | None:
        return self.charges.get(reference)

    async def capture(self, reference: UUID) -> bool:
        if self.charges.get(reference) != "held":
            return False
        self.charges[reference] = "captured"
        return True

    async def void(self, reference: UUID) -> None:
        if self.charges.get(reference) in {None, "held"}:
            self.charges[reference] = "voided"
