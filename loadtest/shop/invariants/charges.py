"""Reads the provider simulator's list of charges. Unlike the ledger, the list has charge ids and unfinished refunds."""

from collections.abc import Callable

import aiohttp
from pydantic import TypeAdapter
from pydantic_core import to_json

from quicksand.clients.http import NotThereError, ask
from quicksand.verify.spool import Row, Spool, array, subject_of
from shop.invariants.rows import Charge

PAGE = 10_000
SPOOLED = TypeAdapter(list[tuple[str, Charge]])


async def read(client: aiohttp.ClientSession, url: str, spool: Spool, advance: Callable[[int], None]) -> bool:
    """Copy the list to the spool (a temporary store on disk), and report the progress to `advance`.

    Returns False if the simulator is too old to list its charges. Raises `StackError`.
    """
    after: str | None = ""
    while after is not None:
        try:
            page = await ask(client, "GET", f"{url}/v1/ledger/charges", after=after, limit=PAGE)
        except NotThereError:
            return False
        spool.add(Row(subject_of(row["key"]), "charge", encoded(row)) for row in page["charges"])
        advance(len(page["charges"]))
        after = page["next"]
    return True


def encoded(listed: dict[str, object]) -> bytes:
    """Serialize a listed charge for the spool."""
    return to_json((listed["key"], [listed[name] for name in Charge._fields]))


def parse(spooled: list[bytes]) -> dict[str, Charge]:
    """Parse the spooled charges, by key."""
    return dict(SPOOLED.validate_json(array(spooled)))
