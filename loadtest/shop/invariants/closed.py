"""Checks whether the shop accepts orders now, because all invariants can hold even while the shop is down."""

from dataclasses import replace

from quicksand.clients.addresses import Addresses
from quicksand.verify import outage
from quicksand.verify.report import Report


async def conclude(report: Report, addresses: Addresses) -> Report:
    """Add to the report why the shop is down, if it is, and what could not be checked."""
    unseen = [*report.unseen]
    if not addresses.simulators["mailsink"]:
        unseen.append("the emails were not checked, because MAILSINK_URL is not set")
    elif "mailsink" in addresses.replaced:
        unseen.append("the emails were not checked, because they go to a real mail server")
    if not addresses.edge:
        unseen.append("whether the shop accepts orders was not checked, because EDGE_URL is not set")
    closed = await reason(addresses.edge) if addresses.edge else ""
    return replace(report, closed=closed, outage="the shop is down", unseen=tuple(unseen))


async def reason(edge: str) -> str:
    """Return why orders fail, or "" if the order service is reachable. The probe has no token, so it orders nothing."""
    return await outage.reason(edge, "POST", "/orders", "an order")
