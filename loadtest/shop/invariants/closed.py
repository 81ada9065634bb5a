"""Whether anybody can order now: every invariant may hold while the shop is closed."""

from dataclasses import replace

from quicksand.clients.addresses import Addresses
from quicksand.verify import outage
from quicksand.verify.report import Report


async def conclude(report: Report, addresses: Addresses) -> Report:
    """The report, with why the shop is closed, and with what could not be seen of it."""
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
    """Why nobody can. Empty if an order gets through to the order service, which rejects it for want of a token."""
    return await outage.reason(edge, "POST", "/orders", "an order")
