"""Places the ticket orders that a user starts from the control room."""

import random
from typing import Literal
from uuid import UUID

import aiohttp
from pydantic import BaseModel

from quicksand.clients.history import Recorder
from quicksand.control_room.places import Places
from quicksand.control_room.visitors import Client
from shop.demo.shop import Product, Shop
from shop.skus import tool_sku

Card = Literal["pays", "declined", "slow", "answer lost"]

# Only the control room sells these products, so `verify` can derive their stock from the client history.
PRODUCTS = (
    Product(tool_sku("room-concert"), "Concert", 2_500),
    Product(tool_sku("room-festival"), "Festival", 4_000),
    Product(tool_sku("room-theatre"), "Theatre", 3_500),
)
CARDS: dict[Card, str] = {
    "pays": "tok_ok",
    "declined": "tok_declined",
    "slow": "tok_slow",
    "answer lost": "tok_answer_lost",
}
MAX_UNITS = 3
STOCKED_ORDERS = 300  # restock after this many orders, which cannot use up a product's 1,000 spare units
EMAIL = "visitor@mail.example"


class Options(BaseModel):
    card: Card = "pays"


class Customer(Client):
    def __init__(self, http: aiohttp.ClientSession, places: Places, recorder: Recorder) -> None:
        super().__init__(http, places, recorder)
        self._shop = Shop(http, places.edge, recorder, places.tokens(), EMAIL)
        self._stocked = 0  # the number of orders until the next restocking

    async def prepare(self) -> None:
        """Restock the products before the first order, and again after every `STOCKED_ORDERS` orders."""
        if self._stocked == 0:
            for product in PRODUCTS:
                await self._shop.stock_up(product)
            self._stocked = STOCKED_ORDERS
        self._stocked -= 1

    async def start(self, options: Options) -> UUID:
        units = random.randint(1, MAX_UNITS)  # noqa: S311  a choice, no secret
        return await self._shop.place({random.choice(PRODUCTS).sku: units}, CARDS[options.card])  # noqa: S311  likewise
