"""The routes of products. Stock is a separate resource, so that a product can be cached while its stock changes."""

from operator import not_
from typing import Annotated, Any

from fastapi import APIRouter, Path, Query, Request, Response
from pydantic import BaseModel, Field
from sqlalchemy import select, text, update

from chassis.cache import CachedRows, CacheReader, Row, cached, invalidate
from chassis.http import (
    AdminId,
    CurrentQuery,
    CurrentReading,
    CurrentTransaction,
    FreshQuery,
    ProblemError,
    ServiceRoute,
    anonymous,
    cacheable,
)
from chassis.values import MINOR_UNIT, Code, Currency, line, misfit, typed
from order.hidden import IS_TEST_PRODUCT
from order.models import Product
from order.stock import Stock

MAX_PAGE = 100
MAX_STOCK = 1_000_000_000
MAX_PRICE_CENTS = 100_000_000
EXAMPLE: Any = {"name": "Concert", "price_cents": 4500, "stocked": 100}
# How long the reverse proxy caches a response; a client that has just changed a product still sees its change.
EDGE_TTL_SECONDS = 5

SKU = Annotated[str, Code("._-")]
SKUInPath = Annotated[SKU, Path(examples=["concert"])]

PRINTABLE = r"[^\x00-\x1f\x7f]"

router = APIRouter(prefix="/products", route_class=ServiceRoute)

PUT_PRODUCT = text("""
    INSERT INTO products (sku, name, price_cents, currency, version)
    VALUES (:sku, :name, :price_cents, :currency, 1)
    ON CONFLICT (sku) DO UPDATE SET name = excluded.name, price_cents = excluded.price_cents,
        currency = excluded.currency, withdrawn = false, version = products.version + 1
    RETURNING version
""")
PUT_STOCK = text("""
    INSERT INTO stock (sku, stocked, available, reserved, sold) VALUES (:sku, :stocked, :stocked, 0, 0)
    ON CONFLICT (sku) DO UPDATE SET stocked = excluded.stocked,
        available = stock.available + excluded.stocked - stock.stocked
    WHERE stock.available + excluded.stocked - stock.stocked >= 0
    RETURNING sku
""")


def product_name(text: str) -> str:
    """Return the name without surrounding whitespace. Raises `ValueError` if it has a control character."""
    if bad := misfit(text, PRINTABLE):
        raise ValueError(f"has {bad}: a name is one line of text")
    return line(text)


class ProductIn(BaseModel, extra="forbid", json_schema_extra={"examples": [EXAMPLE]}):
    """A product as the shop describes it; `stocked` counts all units: available, reserved and sold."""

    name: Annotated[str, Field(min_length=1, max_length=200, pattern=f"^{PRINTABLE}+$"), typed(product_name)]
    price_cents: int = Field(ge=1, le=MAX_PRICE_CENTS, strict=True, description=MINOR_UNIT)
    currency: Currency = "EUR"
    stocked: int = Field(ge=0, le=MAX_STOCK, strict=True)


class ProductOut(BaseModel, from_attributes=True):
    """A product's public fields."""

    sku: str
    name: str
    price_cents: int = Field(description=MINOR_UNIT)
    currency: str
    withdrawn: bool = Field(default=False, exclude_if=not_, description="Only present if it is no longer on sale.")


class ProductPage(BaseModel):
    """Products by SKU; `cursor` requests the next page and is absent on the last."""

    products: list[ProductOut]
    cursor: str | None = None


class StockOut(BaseModel, from_attributes=True):
    """A product's current stock, in units."""

    sku: str
    stocked: int
    available: int
    reserved: int
    sold: int


async def load_product(query: CurrentQuery, sku: str) -> Row | None:
    """Load a product's cache entry: its version and its JSON."""
    product = await query.get(Product, sku)
    return Row(product.version, ProductOut.model_validate(product).model_dump_json().encode()) if product else None


async def load_skus(query: CurrentQuery) -> list[str]:
    """Load all SKUs, for the cache's Bloom filter."""
    return list(await query.scalars(select(Product.sku)))


PRODUCTS = CachedRows("products", load_product, load_skus, is_public=True)


@router.put("/{sku}")
async def put_product(_: AdminId, sku: SKUInPath, body: ProductIn, transaction: CurrentTransaction) -> ProductOut:
    """Create or update a product and its stock, and put it on sale. Reserved and sold units do not change."""
    version = await transaction.scalar(PUT_PRODUCT, {"sku": sku, **body.model_dump(exclude={"stocked"})})
    await invalidate(transaction, PRODUCTS.name, sku, version)
    if await transaction.scalar(PUT_STOCK, {"sku": sku, "stocked": body.stocked}) is None:
        raise ProblemError(409, f"stocked: more than {body.stocked} of {sku} are reserved or sold already")
    return ProductOut(sku=sku, name=body.name, price_cents=body.price_cents, currency=body.currency)


@router.post("/{sku}/withdraw")
async def withdraw_product(_: AdminId, sku: SKUInPath, transaction: CurrentTransaction) -> ProductOut:
    """Stop selling a product until the next PUT. Its orders go on, so it can still be read by its SKU."""
    withdraw = update(Product).where(Product.sku == sku).values(withdrawn=True, version=Product.version + 1)
    product = await transaction.scalar(withdraw.returning(Product))
    if product is None:
        raise ProblemError(404, f"there is no product {sku}")
    await invalidate(transaction, PRODUCTS.name, sku, product.version)
    return ProductOut.model_validate(product)


@router.get("", response_model=ProductPage)
@anonymous
async def list_products(
    request: Request,
    query: CurrentQuery,
    cursor: SKU | None = None,
    limit: Annotated[int, Query(ge=1, le=MAX_PAGE)] = 20,
) -> Response:
    """The catalogue: the products that are on sale, without test products.

    A test product has a SKU that begins with `qs-test-`, or the name "Load test " followed by its SKU, or the SKU, name
    and price of a product that the tools of releases up to 1.1 created.
    """
    statement = select(Product).where(~Product.withdrawn, ~IS_TEST_PRODUCT).order_by(Product.sku).limit(limit + 1)
    if cursor is not None:
        statement = statement.where(Product.sku > cursor)
    products = (await query.scalars(statement)).all()
    found = [ProductOut.model_validate(product) for product in products[:limit]]
    page = ProductPage(products=found, cursor=found[-1].sku if len(products) > limit else None)
    return cacheable(request, page.model_dump_json().encode(), EDGE_TTL_SECONDS)


@router.get("/{sku}", response_model=ProductOut)
@anonymous
async def read_product(
    sku: SKUInPath, request: Request, reading: CurrentReading, products: Annotated[CacheReader, cached(PRODUCTS)]
) -> Response:
    """Read a product."""
    body = await products.read(reading, sku)
    if body is None:
        raise ProblemError(404, f"there is no product {sku}")
    return cacheable(request, body, EDGE_TTL_SECONDS)


@router.get("/{sku}/stock")
@anonymous
async def read_stock(sku: SKUInPath, query: FreshQuery, response: Response) -> StockOut:
    """Read a product's current stock. It is never cached."""
    response.headers["Cache-Control"] = "no-store"
    stock = await query.get(Stock, sku)
    if stock is None:
        raise ProblemError(404, f"there is no product {sku}")
    return StockOut.model_validate(stock)
