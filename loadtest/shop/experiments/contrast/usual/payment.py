"""The baseline's payment service, which charges each order's card."""

import asyncio
import os
from uuid import UUID, uuid4

import aiohttp
import uvloop
from sqlalchemy.ext.asyncio import async_sessionmaker, create_async_engine
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column

from shop.experiments.contrast.usual.broker import Broker, Event

engine = create_async_engine(os.environ["DATABASE_URL"], pool_size=20)
sessions = async_sessionmaker(engine, expire_on_commit=False)
broker = Broker()


class Base(DeclarativeBase):
    pass


class Payment(Base):
    __tablename__ = "payments"
    order_id: Mapped[UUID] = mapped_column(primary_key=True)
    amount_cents: Mapped[int]
    status: Mapped[str]


async def main() -> None:
    async with engine.begin() as connection:
        await connection.run_sync(Base.metadata.create_all)
    async with aiohttp.ClientSession(os.environ["PROVIDER_URL"]) as provider:

        async def charge(_: str, event: Event) -> None:
            async with sessions() as session:
                if await session.get(Payment, UUID(event["order_id"])):
                    return
                card = event["card"]
                # Use a new key for each call, as Stripe's client does by default. The key starts with the order's id,
                # so that the experiment can match charges to orders.
                headers = {"Idempotency-Key": f"{event['order_id']}:{uuid4()}"}
                async with provider.post("/v1/charges", json=card, headers=headers, raise_for_status=True) as response:
                    status = (await response.json())["status"]
                session.add(Payment(order_id=UUID(event["order_id"]), amount_cents=card["amount_cents"], status=status))
                await session.commit()
            await broker.publish(f"payment.{status}", {"order_id": event["order_id"]})

        await broker.connect()
        await broker.consume("payment", ["order.placed"], charge)
        await asyncio.Future()


if __name__ == "__main__":
    uvloop.run(main())
