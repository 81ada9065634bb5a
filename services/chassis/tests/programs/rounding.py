"""The decimal context and the context variables of the start apply everywhere."""

import decimal
from contextvars import ContextVar
from decimal import Decimal

from archive.kit import Renderer, effects, migrate, rendered, serve
from fastapi import APIRouter

from chassis.http import Http, ServiceRoute, anonymous

decimal.setcontext(decimal.Context(rounding=decimal.ROUND_HALF_UP))
currency = ContextVar("currency", default="unset")
currency.set("EUR")
router = APIRouter(route_class=ServiceRoute)


@router.get("/tax")
@anonymous
async def tax() -> str:
    return f"{(Decimal('12.50') * Decimal('0.21')).quantize(Decimal('0.01'))} {currency.get()}"


class Invoicer(Renderer):
    async def perform(self, effect, attempt):
        return await tax()

    async def apply_outcome(self, attempt, outcome, changes):
        await super().apply_outcome(attempt, f"{outcome}, {await tax()}", changes)


async def play(database, client):
    assert await (await client.get("/tax")).json() == "2.63 EUR"
    assert await rendered(database) == "2.63 EUR, 2.63 EUR"


migrate()
serve(play, Http(router), effects(Invoicer))
