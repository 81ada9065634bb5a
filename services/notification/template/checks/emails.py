"""Every email that counts as sent has arrived: for `quicksand verify`, and for `explore`.

SMTP delivers at least once, so a duplicate with the same Message-ID is no violation. A real mail server cannot be read.
`subjects` are those to check in `verify --live`, and else `None`.
"""

from collections import defaultdict
from collections.abc import AsyncIterator, Callable, Iterable, Sequence
from email import message_from_bytes
from typing import Any
from uuid import UUID

from chassis.personal import ERASED
from quicksand.clients.addresses import Addresses
from quicksand.clients.database import Node
from quicksand.clients.http import ask, session
from quicksand.clients.mailbox import look_up

DATABASE = "notifications"
CHOSEN = "($1::uuid[] IS NULL OR order_id = ANY($1))"
SENT = f"SELECT id, order_id, kind, email FROM notifications WHERE status = 'sent' AND {CHOSEN}"  # noqa: S608  constants
STUCK = f"""
    SELECT order_id, kind FROM notifications AS email WHERE status = 'waiting' AND {CHOSEN}
    AND NOT EXISTS (SELECT FROM effects WHERE subject = email.order_id AND aggregate_id = email.id AND done_at IS NULL)
    AND NOT EXISTS (SELECT FROM parked WHERE subject = email.order_id)
"""  # noqa: S608  it has only constants

Arrival = tuple[str, str]  # a Message-ID, and a recipient


async def check_mailbox(databases: Node, addresses: Addresses, subjects: list[UUID] | None) -> list[str]:
    """A sent email has not arrived, or has reached another address."""
    if "mailsink" not in addresses.simulators_in_use:
        return []
    sent = await databases[DATABASE].fetch(SENT, subjects)
    pages = _pages(addresses.simulators["mailsink"], None if subjects is None else [row["id"] for row in sent])
    return _wrong(sent, [arrival async for page in pages for message in page for arrival in _arrivals(message)])


async def check_fake_mailbox(databases: Node, fake: Callable[[type], Any]) -> list[str]:
    """A sent email has not arrived, or has reached another address."""
    from notification.fakes import FakeMailer  # noqa: PLC0415  the control room lacks the service's code

    arrivals = [(message_from_bytes(each.message)["Message-ID"], each.recipient) for each in fake(FakeMailer).sent]
    return _wrong(await databases[DATABASE].fetch(SENT, None), arrivals)


async def check_progress(databases: Node, subjects: list[UUID] | None) -> list[str]:
    """An email waits, and nothing will send it."""
    return [f"{kind} of {subject}" for subject, kind in await databases[DATABASE].fetch(STUCK, subjects)]


async def _pages(url: str, ids: list[UUID] | None) -> AsyncIterator[list[Any]]:
    """The simulator's messages for these notifications, or all of them."""
    async with session() as client:
        if ids is not None:
            yield await look_up(client, url, ids)
            return
        start = 0
        while page := (await ask(client, "GET", f"{url}/api/v1/messages", start=start, limit=10_000))["messages"]:
            start += len(page)
            yield page


def _arrivals(message: dict[str, Any]) -> list[Arrival]:
    return [(message["MessageID"], to["Address"]) for header in ("To", "Cc", "Bcc") for to in message.get(header) or ()]


def _wrong(sent: Sequence[Any], arrivals: Iterable[Arrival]) -> list[str]:
    recipients = defaultdict(set)
    for message_id, address in arrivals:
        recipients[message_id.lstrip("<").partition("@")[0]].add(address.lower())
    return [
        f"{kind} of {subject}"
        for id_, subject, kind, email in sent
        if email != ERASED and recipients[str(id_)] != {email.lower()}
    ]
