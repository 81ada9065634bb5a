"""Stocks products for tools that run outside a load test's set-up."""

import asyncio
from collections.abc import Mapping
from pathlib import Path

from quicksand.load.direct import as_admin
from quicksand.load.profiles import PROFILES
from quicksand.load.session import Session
from quicksand.load.target import Target
from shop.journeys.options import product


async def stock_products(target: Target, stock: Mapping[str, int]) -> None:
    """Set the stock, given as units by SKU. Raises `StackError` if the shop rejects a product."""

    def put(admin: Session) -> None:
        for sku, units in stock.items():
            admin.put("/products/{sku}", product(sku, units), sku=sku)

    await asyncio.to_thread(as_admin, target.edge, target.tokens, target.plan(PROFILES["smoke"], Path(), "1"), put)
