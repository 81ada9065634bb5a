"""Checks that the services are available, because every invariant may hold while they are down."""

import asyncio
from dataclasses import replace

import aiohttp

from quicksand.base.services import SERVICES
from quicksand.clients.addresses import Addresses
from quicksand.verify.report import Report

TIMEOUT = aiohttp.ClientTimeout(total=10.0)
ATTEMPTS, BACKOFF_SECONDS = 5, 0.2  # a 503 is retried, because it may only be load shedding


async def conclude(report: Report, addresses: Addresses) -> Report:
    """Add the first unreachable service to the report. The probe is a GET without a token, which changes nothing."""
    if not addresses.edge:
        message = "the availability of the services was not checked, because EDGE_URL is not set"
        return replace(report, unseen=(*report.unseen, message))
    for path in (service.paths[0] for service in SERVICES.values() if service.paths):
        if closed := await reason(addresses.edge, "GET", path, f"GET {path}"):
            return replace(report, closed=closed)
    return report


async def reason(edge: str, method: str, path: str, request: str) -> str:
    """Return why a request does not reach its service, or "" if it does.

    `request` is the request's name in the text.
    """
    try:
        status = await _status(method, edge + path)
    except aiohttp.ClientError, TimeoutError:
        return f"nothing responds at {edge}"
    return f"the edge responds {status} to {request}" if status >= 500 else ""


async def _status(method: str, url: str) -> int:
    async with aiohttp.ClientSession(timeout=TIMEOUT) as client:
        for attempt in range(ATTEMPTS):
            if attempt:
                await asyncio.sleep(BACKOFF_SECONDS)
            async with client.request(method, url) as response:
                if response.status != 503:
                    return response.status
    return 503
