"""Pages through the external records: the provider's ledger and request log, and the mail server's emails and log."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import datetime
from itertools import batched
from typing import Any

import aiohttp

from quicksand.clients import mailbox
from quicksand.clients.http import Pages, ask, pages
from shop.invariants.contents import content_of, read_each, read_sources
from shop.invariants.mails import DOMAIN
from shop.invariants.rows import Entry, Mail, ProviderRequest

PAGE = 10_000
SOURCES_AT_A_TIME = 500
TO = ("To", "Cc", "Bcc")  # the mail server lists a recipient that no header names under Bcc

Document = dict[str, Any]


def ledger_pages(client: aiohttp.ClientSession, url: str, since: datetime | None = None) -> Pages:
    return pages(client, f"{url}/v1/ledger", "entries", limit=PAGE, since=since)


def request_pages(client: aiohttp.ClientSession, url: str, since: datetime | None = None) -> Pages:
    return pages(client, f"{url}/v1/requests", "requests", limit=PAGE, since=since)


async def mail_pages(client: aiohttp.ClientSession, url: str) -> Pages:
    """Page through the emails, newest first. `Text` is only a snippet. New arrivals can make an email appear twice."""
    start, total = 0, 1
    while start < total:
        page = await ask(client, "GET", f"{url}/api/v1/messages", start=start, limit=PAGE)
        total, mails = page["total"], [essentials(mail) for mail in page.pop("messages")]
        if not mails:
            return
        start += len(mails)
        yield mails


async def whole_mail_pages(client: aiohttp.ClientSession, url: str) -> Pages:
    """Like `mail_pages`, but with the full `Text` and `HTML` that `mails_of` needs.

    Emails stored by the first release of the simulator have no snippet. They stay without text, and so go unchecked.
    """
    async for page in mail_pages(client, url):
        for mails in batched(page, SOURCES_AT_A_TIME, strict=False):
            sources = await read_sources(client, url, [mail["ID"] for mail in mails])
            yield [_with_content(mail, sources.get(mail["ID"])) for mail in mails]


async def whole_mails(client: aiohttp.ClientSession, url: str, notification_ids: Iterable[object]) -> list[Document]:
    """Return the emails of these notifications, with their full `Text` and `HTML`."""
    listed = await mailbox.look_up(client, url, notification_ids)
    sources = {mail["ID"]: mail["Source"].encode("latin-1") for mail in listed if mail.get("Source")}
    sources |= await read_each(client, url, [mail["ID"] for mail in listed if "Source" not in mail])
    return [_with_content(essentials(mail), sources.get(mail["ID"])) for mail in listed]


def _with_content(mail: Document, source: bytes | None) -> Document:
    if source is None or mail["Text"] is None:
        return mail
    text, html = content_of(source)
    return mail | {"Text": text, "HTML": html}


def normalized_id(message_id: str, sender: str) -> str:
    """Replace the sender's domain in a Message-ID by the default one, since the sender is configurable."""
    name, _, domain = message_id.rpartition("@")
    return f"{name}@{DOMAIN}" if name and domain == sender.rpartition("@")[2] else message_id


def essentials(mail: Document) -> Document:
    """Reduce a listed email to the fields that the checks use."""
    recipients = [to["Address"] for kind in TO for to in mail[kind] or ()]
    message_id = normalized_id(mail["MessageID"], (mail["From"] or {}).get("Address", ""))
    own = {"MessageID": message_id, "To": recipients, "Text": mail.get("Snippet"), "HTML": None}
    return {name: mail.get(name) for name in ("ID", "Subject", "Created")} | own


def unheard_of(replies: Iterable[Document]) -> list[str]:
    """Return a Message-ID for each acceptance that the sender may not have read, and so may have sent again."""
    return [normalized_id(row["message_id"], row["sender"]) for row in replies if not row["heard"]]


def rejections_of(replies: Iterable[Document]) -> list[tuple[str, str]]:
    """Return the recipient and the code of each permanent rejection."""
    return [(row["recipient"], row["reply"][:3]) for row in replies if row["heard"] and row["reply"].startswith("5")]


def ledger_of(entries: Iterable[Document]) -> dict[str, list[Entry]]:
    """Group ledger entries by key, oldest first."""
    ledger: defaultdict[str, list[Entry]] = defaultdict(list)
    for entry in entries:
        ledger[entry["key"]].append(Entry(kind_of(entry), entry["amount_cents"], entry["currency"]))
    return {key: _joined(lines) for key, lines in ledger.items()}


def kind_of(entry: Document) -> str:
    """The entry's kind, or `other_refund` for a person's refund at the simulator, as Stripe's reader has it."""
    kind: str = entry["kind"]
    return "other_refund" if (entry.get("part") or "").startswith("dashboard/") else kind


def _joined(entries: list[Entry]) -> list[Entry]:
    """Join a person's refunds and ours into one refund, once they add up to the capture."""
    if all(entry.kind != "other_refund" for entry in entries):
        return entries
    refunds = [entry for entry in entries if entry.kind in ("refund", "other_refund")]
    cents = sum(entry.amount_cents for entry in refunds)
    if cents < sum(entry.amount_cents for entry in entries if entry.kind == "capture"):
        return entries
    return [*(entry for entry in entries if entry not in refunds), Entry("refund", cents, refunds[0].currency)]


def requests_of(requests: Iterable[Document]) -> dict[str, list[ProviderRequest]]:
    """Group logged requests by key, oldest first."""
    by_key: defaultdict[str, list[ProviderRequest]] = defaultdict(list)
    for request in requests:
        fields = request | {"at": datetime.fromisoformat(request["at"])}
        by_key[request["key"]].append(ProviderRequest._make([fields[name] for name in ProviderRequest._fields]))
    return dict(by_key)


def failures_of(requests: Iterable[Document]) -> list[datetime]:
    return [row.at for rows in requests_of(requests).values() for row in rows if row.failed]


def mails_of(newest_first: Iterable[Document]) -> dict[str, list[Mail]]:
    """Group emails by Message-ID, with the oldest copy first."""
    mails: defaultdict[str, list[Mail]] = defaultdict(list)
    for row in reversed({mail["ID"]: mail for mail in newest_first}.values()):
        arrived = datetime.fromisoformat(row["Created"])
        mails[row["MessageID"]].append(Mail(frozenset(row["To"]), row["Subject"], row["Text"], arrived, row["HTML"]))
    return dict(mails)


async def read_ledger(client: aiohttp.ClientSession, url: str) -> dict[str, list[Entry]]:
    """Read the whole ledger into memory. Use this only for a stack with few orders."""
    return ledger_of([entry async for page in ledger_pages(client, url) for entry in page])


async def read_mails(client: aiohttp.ClientSession, url: str) -> dict[str, list[Mail]]:
    """Read all emails into memory. Use this only for a stack with few orders."""
    return mails_of([mail async for page in whole_mail_pages(client, url) for mail in page])
