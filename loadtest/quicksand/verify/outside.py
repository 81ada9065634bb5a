"""What the outside world says of itself: the provider's ledger and log of requests; the mails that arrived, and the log
of those that were refused. Each is read page by page.
"""

from collections import defaultdict
from collections.abc import AsyncIterator, Iterable
from datetime import datetime
from typing import Any

import aiohttp

from quicksand.verify.http import ask
from quicksand.verify.rows import Asked, Entry, Mail

PAGE = 10_000
TO = ("To", "Cc", "Bcc")  # a recipient that no header names is shown as a blind copy

Document = dict[str, Any]
Pages = AsyncIterator[list[Document]]


def ledger_pages(client: aiohttp.ClientSession, url: str) -> Pages:
    return _pages(client, f"{url}/v1/ledger", "entries")


def request_pages(client: aiohttp.ClientSession, url: str) -> Pages:
    return _pages(client, f"{url}/v1/requests", "requests")


def reply_pages(client: aiohttp.ClientSession, url: str) -> Pages:
    """The mail server's log. Raises `NotThereError` where it keeps none, as Mailpit does not.

    It has refusals, and (not `heard`) replies for mails whose sender had left before them.
    """
    return _pages(client, f"{url}/api/v1/log", "replies")


async def mail_pages(client: aiohttp.ClientSession, url: str) -> Pages:
    """The newest first, with the fields that `mails_of` needs. One that arrives meanwhile makes others come twice."""
    start, total = 0, 1
    while start < total:
        page = await ask(client, "GET", f"{url}/api/v1/messages", start=start, limit=PAGE)
        total, mails = page["total"], [_essentials(mail) for mail in page.pop("messages")]
        if not mails:
            return
        start += len(mails)
        yield mails


def _essentials(mail: Document) -> Document:
    recipients = [to["Address"] for kind in TO for to in mail[kind] or ()]
    return {name: mail.get(name) for name in ("ID", "MessageID", "Subject", "Snippet", "Created")} | {"To": recipients}


def ledger_of(entries: Iterable[Document]) -> dict[str, list[Entry]]:
    """By key, oldest line first."""
    ledger: defaultdict[str, list[Entry]] = defaultdict(list)
    for entry in entries:
        ledger[entry["key"]].append(Entry(entry["kind"], entry["amount_cents"], entry["currency"]))
    return dict(ledger)


def requests_of(requests: Iterable[Document]) -> dict[str, list[Asked]]:
    """By key, oldest first."""
    asked: defaultdict[str, list[Asked]] = defaultdict(list)
    for request in requests:
        fields = request | {"at": datetime.fromisoformat(request["at"])}
        asked[request["key"]].append(Asked._make([fields[name] for name in Asked._fields]))
    return dict(asked)


def mails_of(newest_first: Iterable[Document]) -> dict[str, list[Mail]]:
    """By Message-ID, the oldest first: more than one where it arrived more than once."""
    mails: defaultdict[str, list[Mail]] = defaultdict(list)
    for row in reversed({mail["ID"]: mail for mail in newest_first}.values()):
        arrived = datetime.fromisoformat(row["Created"])
        mails[row["MessageID"]].append(Mail(frozenset(row["To"]), row["Subject"], row["Snippet"], arrived))
    return dict(mails)


async def read_ledger(client: aiohttp.ClientSession, url: str) -> dict[str, list[Entry]]:
    """The whole ledger in memory, for a stack with few orders."""
    return ledger_of([entry async for page in ledger_pages(client, url) for entry in page])


async def read_mails(client: aiohttp.ClientSession, url: str) -> dict[str, list[Mail]]:
    """All mails in memory, for a stack with few orders."""
    return mails_of([mail async for page in mail_pages(client, url) for mail in page])


async def _pages(client: aiohttp.ClientSession, url: str, name: str) -> Pages:
    after: int | None = 0
    while after is not None:
        page = await ask(client, "GET", url, after=after, limit=PAGE)
        after = page["next"]
        yield page[name]
