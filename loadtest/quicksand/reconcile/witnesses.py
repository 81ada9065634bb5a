"""What each witness knows of each order."""

import re
from collections import defaultdict
from collections.abc import AsyncIterator
from dataclasses import dataclass, field
from typing import Any, NamedTuple
from uuid import UUID, uuid5

import aiohttp

from quicksand.verify.client_record import Record
from quicksand.verify.database import Node
from quicksand.verify.http import ask

PAGE = 10_000
ID = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}")
KINDS = ("order_confirmed", "order_cancelled", "payment_refunded")


@dataclass
class Heard:
    """What the outside world knows of one order. `kept_cents`: what the provider has taken and not given back."""

    kept_cents: int = 0
    currency: str = ""
    refunded: bool = False
    called_off: bool = False  # the provider would refuse a charge now
    cancelled: bool = False  # its customer was told so
    email: str = ""
    mails: dict[str, set[str]] = field(default_factory=lambda: defaultdict(set))  # by Message-ID, its copies


class Stored(NamedTuple):
    """An order as the databases have it. `status` is empty where only the other services know it."""

    status: str
    customer: str
    mails: frozenset[str]  # their Message-IDs, without the domain


async def outside(client: aiohttp.ClientSession, provider: str, mailsink: str, record: Record) -> dict[UUID, Heard]:
    """Every order that the ledger, the mail server or the clients' record names. Raises `StackError`."""
    heard: defaultdict[UUID, Heard] = defaultdict(Heard)
    async for entry in _ledger(client, provider):
        if ID.fullmatch(entry["key"]):  # the provider has other merchants' keys, too
            one = heard[UUID(entry["key"])]
            one.kept_cents += {"capture": 1, "refund": -1}.get(entry["kind"], 0) * entry["amount_cents"]
            one.currency = entry["currency"] or one.currency
            one.refunded |= entry["kind"] == "refund"
            one.called_off |= entry["kind"] in ("refund", "void")
    async for mail in _mails(client, mailsink):
        name = mail["MessageID"].partition("@")[0]
        if (about := ID.search(mail["Subject"])) and name in {str(uuid5(UUID(about[0]), kind)) for kind in KINDS}:
            one = heard[UUID(about[0])]
            one.mails[name].add(mail["ID"])
            one.email = next((to["Address"] for to in mail["To"] or ()), one.email)
    for id_, placed in record.accepted.items():
        heard[id_].email = placed.email
    for line in record.cancelled:
        if line.status == 200:
            heard[line.order_id].cancelled = True
    return dict(heard)


async def inside(node: Node, ids: list[UUID]) -> dict[UUID, Stored]:
    """Those of them that any database has. An order is written before anybody hears of it, so this is read last."""
    found = {}
    for start in range(0, len(ids), PAGE):
        page, mails = ids[start : start + PAGE], defaultdict(set)
        paid = await node["payment"].fetch("SELECT id, customer FROM payments WHERE id = ANY($1)", page)
        wanted = [uuid5(id_, kind) for id_ in page for kind in KINDS]
        for row in await node["notification"].fetch(
            "SELECT id, order_id FROM notifications WHERE id = ANY($1)", wanted
        ):
            mails[row["order_id"]].add(str(row["id"]))
        orders = await node["order"].fetch("SELECT id, customer, status FROM orders WHERE id = ANY($1)", page)
        for row in (*paid, *orders):
            found[row["id"]] = Stored(row.get("status", ""), row["customer"], frozenset(mails[row["id"]]))
    return found


async def _ledger(client: aiohttp.ClientSession, url: str) -> AsyncIterator[dict[str, Any]]:
    after = 0
    while after is not None:
        page = await ask(client, "GET", f"{url}/v1/ledger", after=after, limit=PAGE)
        for entry in page["entries"]:
            yield entry
        after = page["next"]


async def _mails(client: aiohttp.ClientSession, url: str) -> AsyncIterator[dict[str, Any]]:
    """The newest first, so one may come twice while others arrive."""
    start = 0
    while mails := (await ask(client, "GET", f"{url}/api/v1/messages", start=start, limit=PAGE))["messages"]:
        for mail in mails:
            yield mail
        start += len(mails)
