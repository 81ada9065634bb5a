"""The demo's scenarios. Each places one order, drives it to an outcome, and returns its id.

The demo prints a scenario's docstring as its title.
"""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from uuid import UUID

from quicksand.demo.chain import Chains
from quicksand.stack import Stack
from shop.demo.expiry import ShortTtlInstance
from shop.demo.shop import Product, Shop
from shop.invariants.endings import STAGED_EXPIRY
from shop.simulators import provider_faults
from shop.skus import tool_sku

FLOOR, BALCONY, FESTIVAL = map(tool_sku, ("concert-floor", "concert-balcony", "festival-day"))
PRODUCTS = (
    Product(FLOOR, "Concert, on the floor", 4_500),
    Product(BALCONY, "Concert, on the balcony", 6_000),
    Product(FESTIVAL, "Festival, one day", 12_900),
)
SLOW_MS = 1500
"""The provider's delay: long enough to cancel during the charge, but below the payment service's timeout."""


@dataclass(frozen=True)
class Stage:
    """The context of a scenario. `provider` is a URL. Only the scenario `expired` needs `stack` and `short_ttl`."""

    shop: Shop
    provider: str
    chains: Chains  # reads an order's events and effects from the services' databases
    stack: Stack | None
    short_ttl: ShortTtlInstance | None


Story = Callable[[Stage], Awaitable[UUID]]


async def paid(stage: Stage) -> UUID:
    """A good card: confirmed"""
    order = await stage.shop.place({FLOOR: 2, FESTIVAL: 1}, "tok_ok")
    await stage.shop.wait_until(order, "confirmed")
    return order


async def declined(stage: Stage) -> UUID:
    """A card that its bank declines: cancelled, the stock is available again"""
    return await _declined(stage, "tok_declined")


async def no_funds(stage: Stage) -> UUID:
    """A card without the money: the same, with another reason"""
    return await _declined(stage, "tok_insufficient_funds")


async def _declined(stage: Stage, payment_token: str) -> UUID:
    order = await stage.shop.place({BALCONY: 1}, payment_token)
    await stage.shop.wait_until(order, "cancelled")
    return order


async def cancelled_before_capture(stage: Stage) -> UUID:
    """Cancelled while it is being charged (the provider takes 1.5 s): voided, whichever came first"""
    async with provider_faults(stage.provider, latency_ms=SLOW_MS):
        order = await stage.shop.place({FLOOR: 1}, "tok_ok")
        await stage.chains.asked_for(order, "payment", "charge")
        await stage.shop.cancel(order)
        await stage.chains.asked_for(order, "payment", "void")
    return order


async def cancelled_after_capture(stage: Stage) -> UUID:
    """Cancelled after it was paid: refunded"""
    order = await paid(stage)
    await stage.shop.cancel(order)
    return order


async def expired(stage: Stage) -> UUID:
    """No response in time (payment is frozen, the order waits 2 s instead of 120): expired"""
    assert stage.stack is not None
    assert stage.short_ttl is not None
    await stage.short_ttl.ready()
    stage.shop.record_fault("payment frozen")
    with stage.stack.frozen("payment"):
        order = await stage.shop.place({FESTIVAL: 2}, "tok_ok", at=stage.short_ttl.url, customer=STAGED_EXPIRY)
        stage.short_ttl.extra.stop()
        await stage.shop.wait_until(order, "cancelled", STAGED_EXPIRY)
    return order


ON_ANY_RUNTIME: tuple[Story, ...] = (paid, declined, no_funds, cancelled_before_capture, cancelled_after_capture)
OUTCOMES: dict[Story, str] = {
    paid: "confirmed",
    declined: "cancelled (payment_declined)",
    no_funds: "cancelled (payment_declined)",
    cancelled_before_capture: "cancelled (customer_request)",
    cancelled_after_capture: "cancelled (customer_request)",
    expired: "cancelled (expired)",
}
