"""The baseline's order service, which accepts orders over HTTP and finishes them on payment events."""

import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Annotated, Any
from uuid import UUID, uuid4

from fastapi import Depends, FastAPI, Header, HTTPException
from pydantic import BaseModel
from sqlalchemy import JSON, select
from sqlalchemy.ext.asyncio import AsyncSession, async_sessionmaker, create_async_engine
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column

from shop.experiments.contrast.usual.broker import Broker, Event

engine = create_async_engine(os.environ["DATABASE_URL"], pool_size=20)
sessions = async_sessionmaker(engine, expire_on_commit=False)
broker = Broker()


class Base(DeclarativeBase):
    pass


class Product(Base):
    __tablename__ = "products"
    sku: Mapped[str] = mapped_column(primary_key=True)
    price_cents: Mapped[int]
    available: Mapped[int]


class Order(Base):
    __tablename__ = "orders"
    id: Mapped[UUID] = mapped_column(primary_key=True, default=uuid4)
    idempotency_key: Mapped[str] = mapped_column(unique=True)
    email: Mapped[str]
    items: Mapped[list[dict[str, Any]]] = mapped_column(JSON)
    total_cents: Mapped[int]
    status: Mapped[str] = mapped_column(default="pending")


class Item(BaseModel):
    sku: str
    quantity: int


class PlaceOrder(BaseModel):
    items: list[Item]
    payment_token: str
    email: str


@asynccontextmanager
async def lifespan(_: FastAPI) -> AsyncIterator[None]:
    async with engine.begin() as connection:
        await connection.run_sync(Base.metadata.create_all)
    await broker.connect()
    await broker.consume("order", ["payment.captured", "payment.declined"], finish_order)
    yield


async def get_session() -> AsyncIterator[AsyncSession]:
    async with sessions() as session:
        yield session


app = FastAPI(lifespan=lifespan)


@app.post("/orders", status_code=202)
async def place_order(
    body: PlaceOrder, idempotency_key: Annotated[str, Header()], session: Annotated[AsyncSession, Depends(get_session)]
) -> dict[str, Any]:
    order = await session.scalar(select(Order).where(Order.idempotency_key == idempotency_key))
    if order is None:
        order = Order(idempotency_key=idempotency_key, email=body.email, items=body.model_dump()["items"])
        order.total_cents = await take_stock(session, order.items)
        session.add(order)
        await session.commit()
        card = {"amount_cents": order.total_cents, "currency": "EUR", "payment_token": body.payment_token}
        await broker.publish("order.placed", {"order_id": str(order.id), "card": card})
    return {"id": order.id, "status": order.status, "total_cents": order.total_cents, "currency": "EUR"}


async def take_stock(session: AsyncSession, items: list[dict[str, Any]]) -> int:
    total_cents = 0
    for item in items:
        product = await session.get(Product, item["sku"], with_for_update=True)
        if product is None or product.available < item["quantity"]:
            raise HTTPException(409, f"not enough of {item['sku']}")
        product.available -= item["quantity"]
        total_cents += item["quantity"] * product.price_cents
    return total_cents


async def finish_order(name: str, event: Event) -> None:
    async with sessions() as session:
        order = await session.get_one(Order, UUID(event["order_id"]), with_for_update=True)
        if order.status != "pending":
            return
        order.status = "confirmed" if name == "payment.captured" else "cancelled"
        if order.status == "cancelled":
            for item in order.items:
                product = await session.get_one(Product, item["sku"], with_for_update=True)
                product.available += item["quantity"]
        await session.commit()
    event = {"order_id": str(order.id), "total_cents": order.total_cents, "email": order.email}
    await broker.publish(f"order.{order.status}", event)
