"""The payment service charges each order's card once."""

import os
from uuid import UUID

import aiohttp
from sqlalchemy.ext.asyncio import AsyncSession
from sqlalchemy.orm import Mapped, mapped_column

from .breaker import CircuitBreaker
from .database import Base
from .events import OrderPlaced, PaymentFinished
from .outbox import emit
from .service import create_app

PROVIDER_URL = os.environ["PROVIDER_URL"]
TIMEOUT = aiohttp.ClientTimeout(total=5)

breaker = CircuitBreaker()


class Payment(Base):
    __tablename__ = "payments"
    order_id: Mapped[UUID] = mapped_column(primary_key=True)
    status: Mapped[str]


async def pay(session: AsyncSession, event: OrderPlaced) -> None:
    with breaker.guard():
        status = await charge(event)
    session.add(Payment(order_id=event.order_id, status=status))
    emit(session, PaymentFinished(order_id=event.order_id, captured=status == "captured"))


async def charge(event: OrderPlaced) -> str:
    """Return the charge's final status. After an exception the card may have been charged: only a retry can tell."""
    key = str(event.order_id)
    body = {"amount_cents": event.total_cents, "currency": "EUR", "payment_token": event.payment_token}
    async with aiohttp.ClientSession(PROVIDER_URL, timeout=TIMEOUT, raise_for_status=True) as provider:
        response = await provider.post("/v1/charges", json=body, headers={"Idempotency-Key": key})
        if (await response.json())["status"] == "requires_action":
            # 3-D Secure is not supported. An open charge could be captured after the order was cancelled.
            response = await provider.post(f"/v1/charges/{key}/void")
        return str((await response.json())["status"])


app = create_app("payment", pay)
