"""Concurrent commands, with real commits and without a server."""

import asyncio

from fastapi import APIRouter

from chassis.http import ServiceRoute
from chassis.testing.routes import _bearer, _http, exchange


async def post(database, endpoint, *keys):
    """Sends a request for each idempotency key, all at once. Returns the statuses."""
    router = APIRouter(route_class=ServiceRoute)
    router.post("/")(endpoint)
    with _bearer("ann", "") as (tokens, authorization):
        async with _http(router, database, tokens).application() as api:
            sent = (exchange(api, "POST", "/", authorization | {"idempotency-key": key}, b"") for key in keys)
            return [start["status"] for start, *_ in await asyncio.gather(*sent)]
