"""Sample products, so that a development stack takes orders as soon as it is up."""

from sqlalchemy import select, text

from chassis.cache import invalidate
from chassis.data import Database
from chassis.runtime import BaseProcessSettings, Part, Shared
from chassis.telemetry import log_failure
from order.models import Product
from order.products import PRODUCTS, PUT_STOCK

SAMPLES = {  # maps each SKU to its name and its price in cents
    "concert-floor": ("Concert, on the floor", 4_500),
    "concert-balcony": ("Concert, on the balcony", 6_000),
    "festival-day": ("Festival, one day", 12_900),
}
STOCKED = 1_000

ADD_PRODUCT = text("""
    INSERT INTO products (sku, name, price_cents, currency, version) VALUES (:sku, :name, :price_cents, 'EUR', 1)
    ON CONFLICT (sku) DO NOTHING
    RETURNING version
""")


class SampleProducts(Part):
    """Adds the missing sample products at startup, in development only. An existing product is never changed."""

    def join(self, shared: Shared) -> None:
        self._database = shared.get(Database)
        self._enabled = shared.get(BaseProcessSettings).environment == "development"

    async def open(self) -> None:
        if not self._enabled:
            return
        try:
            await self._database.retrying(idempotent=True)(self._add_missing)
        except Exception as error:  # noqa: BLE001  the service works without samples, and the next start tries again
            log_failure("the sample products could not be added", error)

    async def _add_missing(self) -> None:
        async with self._database.query("primary") as query:
            missing = SAMPLES.keys() - set(await query.scalars(select(Product.sku).where(Product.sku.in_(SAMPLES))))
        if not missing:
            return
        async with self._database.transaction("samples") as transaction:
            for sku in sorted(missing):  # sorted, so that instances that start together cannot deadlock
                name, price_cents = SAMPLES[sku]
                version = await transaction.scalar(ADD_PRODUCT, {"sku": sku, "name": name, "price_cents": price_cents})
                if version is not None:
                    await transaction.execute(PUT_STOCK, {"sku": sku, "stocked": STOCKED})
                    await invalidate(transaction, PRODUCTS.name, sku, version)
