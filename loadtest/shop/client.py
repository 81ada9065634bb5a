"""The tools' HTTP client, extended with the shop's commands for products and orders."""

from collections.abc import Mapping
from typing import Any

from quicksand.base.tokens import ADMIN
from quicksand.clients import client
from quicksand.clients.client import Answer, Headers

Items = Mapping[str, int]  # units by SKU


class Client(client.Client):
    async def put_product(self, sku: str, product: Mapping[str, Any]) -> Answer:
        """PUT /products/{sku}, as the administrator."""
        return await self.ask("PUT", f"/products/{sku}", customer=ADMIN, body=product)

    async def post_order(
        self, customer: str, items: Items, *, payment_token: str, email: str, headers: Headers
    ) -> Answer:
        """POST /orders. `headers` must contain the idempotency key."""
        lines = [{"sku": sku, "quantity": quantity} for sku, quantity in items.items()]
        body = {"items": lines, "payment_token": payment_token, "email": email}
        return await self.ask("POST", "/orders", customer=customer, body=body, headers=headers)
