"""The payment service charges each order's card once."""

import os
from uuid import UUID, uuid4

import aiohttp
from sqlalchemy.ext.asyncio import AsyncSession
from sqlalchemy.orm import Mapped, mapped_column
from tenacity import retry, retry_if_exception_type, stop_after_attempt, wait_random_exponential

from .breaker import CircuitBreaker
from .consumer import PermanentError
from .database import Base
from .events import OrderPlaced, PaymentFinished
from .outbox import emit
from .service import create_app

PROVIDER_URL = os.environ["PROVIDER_URL"]
TIMEOUT = aiohttp.ClientTimeout(total=5)

breaker = CircuitBreaker(ignored=(PermanentError,))


class Payment(Base):
    __tablename__ = "payments"
    order_id: Mapped[UUID] = mapped_column(primary_key=True)
    status: Mapped[str]


async def pay(session: AsyncSession, event: OrderPlaced) -> None:
    status = await charge_with_retries(event)
    if status not in {"captured", "declined", "voided", "refunded"}:
        raise RuntimeError(f"the charge of order {event.order_id} is still {status}")
    session.add(Payment(order_id=event.order_id, status=status))
    emit(session, PaymentFinished(id=uuid4(), order_id=event.order_id, captured=status == "captured"))


@retry(
    retry=retry_if_exception_type(aiohttp.ClientError),  # not a timeout, because the handler holds a connection
    stop=stop_after_attempt(3),
    wait=wait_random_exponential(multiplier=0.1),
    reraise=True,
)
async def charge_with_retries(event: OrderPlaced) -> str:
    with breaker.guard():
        return await charge(event)


async def charge(event: OrderPlaced) -> str:
    """Return the charge's status. After an exception the card may have been charged: only a retry can tell."""
    key = str(event.order_id)
    body = {"amount_cents": event.cents, "currency": "EUR", "payment_token": event.payment_token}
    async with aiohttp.ClientSession(PROVIDER_URL, timeout=TIMEOUT) as provider:
        response = await provider.post("/v1/charges", json=body, headers={"Idempotency-Key": key})
        if response.status in {400, 422}:
            raise PermanentError(f"the provider rejected the request for order {event.order_id}")
        response.raise_for_status()
        if (await response.json())["status"] == "requires_action":
            # 3-D Secure is not supported. An open charge could be captured after the order was cancelled.
            response = await provider.post(f"/v1/charges/{key}/void", raise_for_status=True)
        return str((await response.json())["status"])


app = create_app("payment", pay)
