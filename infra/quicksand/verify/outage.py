"""Whether the system serves now: every invariant may hold while it is down."""

from dataclasses import replace

import aiohttp

from quicksand.base.services import SERVICES
from quicksand.clients.addresses import Addresses
from quicksand.verify.report import Report

TIMEOUT = aiohttp.ClientTimeout(total=10.0)


async def conclude(report: Report, addresses: Addresses) -> Report:
    """The report, with the first service that no request reaches. A request without a token changes nothing."""
    if not addresses.edge:
        sentence = "the availability of the services was not checked, because EDGE_URL is not set"
        return replace(report, unseen=(*report.unseen, sentence))
    for path in (service.paths[0] for service in SERVICES.values() if service.paths):
        if closed := await reason(addresses.edge, "GET", path, f"GET {path}"):
            return replace(report, closed=closed)
    return report


async def reason(edge: str, method: str, path: str, request: str) -> str:
    """Why this request does not get through to its service; empty if it does. `request` is what to call it."""
    try:
        async with aiohttp.ClientSession(timeout=TIMEOUT) as client, client.request(method, edge + path) as response:
            return f"the edge responds {response.status} to {request}" if response.status >= 500 else ""
    except (aiohttp.ClientError, TimeoutError):
        return f"nothing responds at {edge}"
