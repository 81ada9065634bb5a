"""`GET /orders/{id}/timeline`: an order with its payment and emails, queried from the services concurrently.

This scatter-gather degrades instead of failing. `harvest` is the share of the services that responded in time, and
`missing` names the others (Fox and Brewer, *Harvest, Yield, and Scalable Tolerant Systems*, 1999).
"""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack
from typing import Annotated, Any, Self
from uuid import UUID

import aiohttp
from fastapi import APIRouter, Request
from pydantic import BaseModel

from chassis.http import CallerId, CurrentReading, Peer, ServiceRoute, provided
from chassis.resilience import RefusedError
from chassis.telemetry import get_logger
from order import metrics
from order.api import own
from order.models import Order
from order.schemas import OrderId, OrderOut

router = APIRouter(prefix="/orders", route_class=ServiceRoute)


class Timeline(BaseModel):
    """An order with its payment and emails. A part that is unavailable is null, and its service is in `missing`."""

    order: OrderOut
    payments: list[dict[str, Any]] | None
    notifications: list[dict[str, Any]] | None
    harvest: float
    missing: list[str]


class Peers(AsyncExitStack):
    """The HTTP clients for the payment and notification services, keyed by the `Timeline` field that each fills."""

    def __init__(self, payment_url: str, notification_url: str) -> None:
        super().__init__()
        self.by_part = {
            "payments": Peer("payment", payment_url),
            "notifications": Peer("notification", notification_url),
        }

    async def __aenter__(self) -> Self:
        for peer in self.by_part.values():
            await self.enter_async_context(peer)
        return self


@router.get("/{order_id}/timeline")
async def read_timeline(
    order_id: OrderId,
    request: Request,
    customer: CallerId,
    reading: CurrentReading,
    peers: Annotated[Peers, provided(Peers)],
) -> Timeline:
    """Read one of the caller's orders, with its payment and emails."""

    async def read_order() -> OrderOut:
        async with reading.session() as query:
            return OrderOut.model_validate(own(await query.get(Order, order_id), order_id, customer))

    return Timeline(**await gather_timeline(order_id, read_order, peers, request))


async def gather_timeline(
    order_id: UUID, read_order: Callable[[], Awaitable[OrderOut]], peers: Peers, request: Request
) -> dict[str, Any]:
    """Return the fields of a `Timeline`. The other services get the request's token, and decide what it may see."""
    tasks = {
        part: asyncio.create_task(_fetch_part(peer, f"/{part}?order_id={order_id}", part, request))
        for part, peer in peers.by_part.items()
    }
    try:
        order = await read_order()
        parts = dict(zip(tasks, await asyncio.gather(*tasks.values()), strict=True))
    finally:
        for task in tasks.values():
            task.cancel()
    missing = [peers.by_part[part].name for part, rows in parts.items() if rows is None]
    harvest = (1 + len(parts) - len(missing)) / (1 + len(parts))
    metrics.TIMELINE_HARVEST.observe(harvest)
    return {"order": order, **parts, "harvest": round(harvest, 2), "missing": missing}


async def _fetch_part(peer: Peer, path: str, part: str, request: Request) -> list[dict[str, Any]] | None:
    """Return a service's part of the timeline, or `None` if the request fails. Count the result."""
    rows: list[dict[str, Any]] | None = None
    try:
        rows = (await peer.get(path, request))[part]
        result = "answered"
    except RefusedError:
        result = "refused"
    except TimeoutError:
        result = "late"
    except (aiohttp.ClientError, OSError, ValueError, LookupError, TypeError) as error:
        get_logger().warning("a part of a timeline is missing", service=peer.name, error=repr(error))
        result = "failed"
    metrics.TIMELINE_PARTS_TOTAL.labels(peer.name, result).inc()
    return rows
