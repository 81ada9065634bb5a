"""Finds emails by their Message-ID, at the SMTP simulator or at Mailpit."""

from collections.abc import Iterable
from typing import Any

import aiohttp

from quicksand.clients.http import NotThereError, ask

BATCH_SIZE = 1_000  # the most ids that the simulator accepts in one request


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
