"""Finds emails by their Message-ID or their time, at the SMTP simulator or at Mailpit."""

from collections.abc import Iterable
from datetime import datetime
from typing import Any

import aiohttp

from quicksand.clients.http import NotThereError, Pages, ask, pages

BATCH_SIZE = 1_000  # the most ids that the simulator accepts in one request
PAGE = 5_000


async def look_up(client: aiohttp.ClientSession, url: str, ids: Iterable[object]) -> list[dict[str, Any]]:
    """Return the emails whose Message-ID has one of `ids` before the `@`, in Mailpit's format. Raises `StackError`.

    Duplicates of an email come newest first. Only the simulator adds the field `Source`, the email's raw text.
    """
    wanted, found = [*map(str, ids)], []
    try:
        for start in range(0, len(wanted), BATCH_SIZE):
            page = await ask(client, "POST", f"{url}/api/v1/lookup", {"IDs": wanted[start : start + BATCH_SIZE]})
            found += page["messages"]
    except NotThereError:  # Mailpit has no batch lookup, so search for each id
        for id_ in wanted:
            page = await ask(client, "GET", f"{url}/api/v1/search", query=f"message-id:{id_}", limit=BATCH_SIZE)
            found += [each for each in page["messages"] if each["MessageID"].startswith(f"{id_}@")]
    return found


async def arrivals(client: aiohttp.ClientSession, url: str, since: datetime | None = None) -> Pages:
    """Page through the emails that have arrived since then, without their text. Raises `StackError`.

    At Mailpit, a new arrival can make an email appear twice.
    """
    try:
        async for page in pages(client, f"{url}/api/v1/arrivals", "messages", limit=PAGE, since=since):
            yield page
    except NotThereError:  # Mailpit only lists the newest first
        start = 0
        while page := (await ask(client, "GET", f"{url}/api/v1/messages", start=start, limit=PAGE))["messages"]:
            recent = [each for each in page if since is None or datetime.fromisoformat(each["Created"]) >= since]
            yield recent
            if len(recent) < len(page):
                return
            start += len(page)


def replies(client: aiohttp.ClientSession, url: str, since: datetime | None = None, after: int = 0) -> Pages:
    """Page through the simulator's log of SMTP replies: those after the number `after`, or else since `since`.

    The log has rejections, and acceptances that the sender may not have read (`heard` is false for those). Raises
    `NotThereError` at Mailpit, which has no log, and `StackError`.
    """
    return pages(client, f"{url}/api/v1/log", "replies", limit=PAGE, since=since, after=after)
