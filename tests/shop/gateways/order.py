"""One order's calls to a gateway, as the saga makes them."""

from dataclasses import dataclass, field
from typing import Any
from uuid import UUID

from chassis.data import uuid7
from gateways.parties import Moves, Party
from quicksand_payment.gateways.interface import Charge, Gateway


@dataclass
class Order:
    """It keeps the first id that the provider gives."""

    gateway: Gateway
    party: Party
    body: dict[str, Any]
    key: UUID = field(default_factory=uuid7)
    id: str | None = None
    call: str = "charge"  # or `hold`, or `save_card`

    async def step(self) -> Charge:
        """One attempt of the effect `charge`."""
        charge = await getattr(self.gateway, self.call)(self.key, self.body, self.id)
        self.id = self.id or charge.id
        return charge

    async def charge(self) -> Charge:
        charge = await self.step()
        return await self.step() if charge.status == "created" else charge

    async def capture(self, cents: int) -> Charge:
        return await self.gateway.capture(self.key, self.id, cents)

    async def void(self) -> Charge:
        return await self.gateway.void(self.key, self.id)

    async def refund(self) -> Charge:
        return await self.gateway.refund(self.key, self.id)

    async def refund_part(self, refund_id: UUID, cents: int) -> Charge:
        return await self.gateway.refund_part(self.key, self.id, refund_id, cents)

    async def refunded(self) -> list[int]:
        """The amounts of its refunds in the ledger of `verify`, the smallest first."""
        entries = await self.party.entries(self.key)
        return sorted(entry["amount_cents"] for entry in entries if entry["kind"] == "refund")

    async def look_up(self) -> Charge | None:
        return await self.gateway.look_up(self.key, self.id)

    async def moves(self) -> Moves:
        return await self.party.moves(self.key)
