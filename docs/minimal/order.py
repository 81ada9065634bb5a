"""The order service reserves stock for an order. After the payment it confirms the order, or releases the stock."""

from hashlib import sha256
from typing import Annotated, Any, Literal
from uuid import UUID, uuid4

from fastapi import Header, HTTPException
from pydantic import BaseModel, Field
from sqlalchemy import JSON, BigInteger, CheckConstraint, String, select, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.ext.asyncio import AsyncSession
from sqlalchemy.orm import Mapped, mapped_column

from .cache import cached
from .consumer import PermanentError
from .database import Base, transaction
from .events import OrderFinished, OrderPlaced, PaymentFinished
from .outbox import emit
from .service import create_app

Identifier = Annotated[str, Field(pattern=r"^[\w.:-]+$", max_length=128)]


class Product(Base):
    __tablename__ = "products"
    sku: Mapped[str] = mapped_column(primary_key=True)
    price_cents: Mapped[int] = mapped_column(CheckConstraint("price_cents > 0"))
    available: Mapped[int]


class Order(Base):
    __tablename__ = "orders"
    id: Mapped[UUID] = mapped_column(primary_key=True, default=uuid4)
    key: Mapped[str] = mapped_column(unique=True)
    fingerprint: Mapped[str]
    email: Mapped[str]
    items: Mapped[list[tuple[str, int]]] = mapped_column(JSON)
    total_cents: Mapped[int] = mapped_column(BigInteger, default=0)
    status: Mapped[Literal["pending", "confirmed", "cancelled"]] = mapped_column(String, default="pending")


class Item(BaseModel):
    sku: Identifier
    quantity: int = Field(ge=1, le=10)


class OrderRequest(BaseModel):
    items: list[Item] = Field(min_length=1, max_length=10)
    payment_token: Identifier
    email: str = Field(pattern=r"^[A-Za-z0-9_.+'-]+@[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)+$", max_length=254)


class OrderResponse(BaseModel):
    id: UUID
    status: str
    total_cents: int
    currency: str = "EUR"


async def reserve(session: AsyncSession, sku: str, quantity: int) -> int:
    """Take units from the stock, and return their price in cents. One statement checks and subtracts."""
    price_cents: int | None = await session.scalar(
        update(Product)
        .where(Product.sku == sku, Product.available >= quantity)
        .values(available=Product.available - quantity)
        .returning(Product.price_cents)
    )
    if price_cents is None:
        raise HTTPException(409, f"not enough of {sku} in stock")
    return price_cents * quantity


async def release(session: AsyncSession, sku: str, quantity: int) -> None:
    await session.execute(update(Product).where(Product.sku == sku).values(available=Product.available + quantity))


async def finish_order(session: AsyncSession, event: PaymentFinished) -> None:
    order = await session.get(Order, event.order_id)
    if order is None:
        raise PermanentError(f"there is no order {event.order_id}")
    if event.captured:
        order.status = "confirmed"
    else:
        order.status = "cancelled"
        for sku, quantity in order.items:
            await release(session, sku, quantity)
    emit(session, OrderFinished(id=uuid4(), order_id=order.id, status=order.status, email=order.email))


app = create_app("order", finish_order)


@app.post("/orders", status_code=202, response_model=OrderResponse)
async def place_order(body: OrderRequest, idempotency_key: Annotated[Identifier, Header()]) -> Order:
    """A retry with the same Idempotency-Key returns the same order."""
    fingerprint = sha256(body.model_dump_json().encode()).hexdigest()
    items = sorted((item.sku, item.quantity) for item in body.items)  # one lock order prevents deadlocks
    new = insert(Order).values(key=idempotency_key, fingerprint=fingerprint, email=body.email, items=items)
    async with transaction() as session:
        order: Order | None = await session.scalar(new.on_conflict_do_nothing().returning(Order))
        if order is None:
            return await earlier_order(session, idempotency_key, fingerprint)
        for sku, quantity in items:
            order.total_cents += await reserve(session, sku, quantity)
        event = OrderPlaced(id=uuid4(), order_id=order.id, cents=order.total_cents, payment_token=body.payment_token)
        emit(session, event)
    return order


async def earlier_order(session: AsyncSession, key: str, fingerprint: str) -> Order:
    order = await session.scalar(select(Order).filter_by(key=key, fingerprint=fingerprint))
    if order is None:
        raise HTTPException(422, "this Idempotency-Key was used for a different request: send a new key")
    return order


@app.get("/orders/{order_id}", response_model=OrderResponse)
async def read_order(order_id: UUID) -> Order:
    async with transaction() as session:
        order = await session.get(Order, order_id)
    if order is None:
        raise HTTPException(404, f"there is no order {order_id}")
    return order


@app.get("/products")
async def read_products() -> Any:
    return await cached("products", load_products)


async def load_products() -> list[dict[str, Any]]:
    async with transaction() as session:
        rows = await session.execute(select(Product.sku, Product.price_cents, Product.available).order_by(Product.sku))
        return [dict(row) for row in rows.mappings()]
