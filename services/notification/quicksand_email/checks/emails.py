"""The mailbox agrees with the table `notifications`: for `quicksand verify`, and for `explore`.

SMTP delivers at least once, so each attempt may leave a copy with the same Message-ID. A real server cannot be read.
In `verify --live`, `subjects` are those to check, and `since` is the start of the window. Otherwise both are `None`.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from datetime import datetime, timedelta
from email import message_from_bytes
from typing import Any
from uuid import UUID

from chassis.personal import ERASED
from quicksand.base.services import user_of
from quicksand.clients import mailbox
from quicksand.clients.addresses import Addresses
from quicksand.clients.database import Node
from quicksand.clients.http import NotThereError, session
from quicksand.verify.report import UncheckedError

SERVICE = user_of("quicksand_email").name
CHOSEN = "($1::uuid[] IS NULL OR order_id = ANY($1))"
SENT = f"SELECT id, order_id, kind, email FROM notifications WHERE status = 'sent' AND {CHOSEN}"  # noqa: S608  constants
STUCK = f"""
    SELECT order_id, kind FROM notifications AS email WHERE status = 'waiting' AND {CHOSEN}
    AND NOT EXISTS (SELECT FROM effects WHERE subject = email.order_id AND aggregate_id = email.id AND done_at IS NULL)
    AND NOT EXISTS (SELECT FROM parked WHERE subject = email.order_id)
"""  # noqa: S608  it has only constants
# Retention deletes old effects, and their emails are then left out.
ATTEMPTED = f"""
    SELECT id, order_id, kind, status, reason, email, attempts, requested_at FROM notifications AS email, LATERAL (
        SELECT sum(attempt - untried) AS attempts, min(created_at) AS requested_at
        FROM effects WHERE subject = email.order_id AND aggregate_id = email.id) AS tries
    WHERE {CHOSEN} AND attempts IS NOT NULL
"""  # noqa: S608  it has only constants
HAS_EMAILS = """
    SELECT count(*) = 3 FROM pg_attribute
    WHERE attrelid = to_regclass('notifications') AND attname IN ('id', 'order_id', 'email')
"""
KNOWN = "SELECT id::text FROM notifications WHERE id = ANY($1)"
# A restore forgets the emails and attempts of the time that it discards. `quicksand restore` records that time.
LOST_TIMES = """
    SELECT lower(lost), upper(lost)
    FROM unnest(CAST(nullif(current_setting('quicksand.lost_time', true), '') AS tstzmultirange)) AS lost
"""
LEASE = timedelta(seconds=1)  # shorter than any lease on an effect
MARGIN = timedelta(minutes=1)  # for clocks that differ

Arrival = tuple[str, str]  # a Message-ID, and a recipient


async def check_mailbox(databases: Node, addresses: Addresses, subjects: list[UUID] | None) -> list[str]:
    """A sent email has not arrived, or has reached another address."""
    sent = await databases[SERVICE].fetch(SENT, subjects)
    return _wrong(sent, [each for message in await _messages(addresses, sent, subjects) for each in _arrivals(message)])


async def check_duplicates(databases: Node, addresses: Addresses, subjects: list[UUID] | None) -> list[str]:
    """An email has arrived more often than lost replies and expired leases explain."""
    rows = await databases[SERVICE].fetch(ATTEMPTED, subjects)
    arrived = defaultdict(list)
    for message in await _messages(addresses, rows, subjects):
        arrived[_local_part(message["MessageID"])].append(_arrived_at(message))
    repeated = [(row, sorted(times)) for row in rows if len(times := arrived[str(row["id"])]) > 1]
    is_remembered = await _remembered(databases)
    if wrong := [_name(row) for row, times in repeated if sum(map(is_remembered, times)) > row["attempts"]]:
        return wrong
    replies = await _replies(addresses, [row for row, _ in repeated])
    lost = Counter(_local_part(reply["message_id"]) for reply in replies if not reply["heard"])
    left = [(row, times) for row, times in repeated if len(times) > 1 + lost[str(row["id"])]]
    early = [
        _name(row)
        for row, times in left
        if sum(row["requested_at"] <= at < row["requested_at"] + LEASE for at in times) > 1 + lost[str(row["id"])]
    ]
    if left and not early:
        raise UncheckedError("the cause of duplicates without a lost reply, which may be a crash or a restore")
    return early


async def check_rejections(databases: Node, addresses: Addresses, subjects: list[UUID] | None) -> list[str]:
    """An email counts as rejected, but the mail server has not rejected it."""
    rows = await databases[SERVICE].fetch(f"{ATTEMPTED} AND status = 'failed' AND reason ~ '^5[0-9]{{2}}'", subjects)
    logged = {(reply["recipient"].lower(), reply["reply"][:3]) for reply in await _replies(addresses, rows)}
    return [
        _name(row)
        for row in rows  # a rejection of the sender has no recipient
        if row["email"] != ERASED and logged.isdisjoint((to, row["reason"][:3]) for to in (row["email"].lower(), ""))
    ]


async def check_strays(databases: Node, addresses: Addresses, since: datetime | None) -> list[str]:
    """An email has the Message-ID of a notification that does not exist."""
    # A service with a copy of this engine uses the same mail server.
    senders = [connection for connection in databases.values() if await connection.fetchval(HAS_EMAILS)]
    strays: dict[str, datetime] = {}
    async with session() as client:
        async for page in mailbox.arrivals(client, _simulator(addresses), since):
            ids = {id_: _arrived_at(message) for message in page if (id_ := _notification_id(message["MessageID"]))}
            known = {row[0] for connection in senders for row in await connection.fetch(KNOWN, [*ids])}
            strays |= {id_: at for id_, at in ids.items() if id_ not in known}
    is_remembered = await _remembered(databases)
    wrong = sorted(id_ for id_, at in strays.items() if is_remembered(at))
    if strays and not wrong:
        raise UncheckedError("emails from the time that a restore has discarded, with their notifications")
    return wrong


async def check_fake_mailbox(databases: Node, fake: Callable[[type], Any]) -> list[str]:
    """A sent email has not arrived, or has reached another address."""
    from quicksand_email.fakes import FakeMailer  # noqa: PLC0415  the control room lacks the service's code

    arrivals = [(message_from_bytes(each.message)["Message-ID"], each.recipient) for each in fake(FakeMailer).sent]
    return _wrong(await databases[SERVICE].fetch(SENT, None), arrivals)


async def check_progress(databases: Node, subjects: list[UUID] | None) -> list[str]:
    """An email waits, and nothing will send it."""
    return [f"{kind} of {subject}" for subject, kind in await databases[SERVICE].fetch(STUCK, subjects)]


async def _remembered(databases: Node) -> Callable[[datetime], bool]:
    """Return a function that says whether the database has its records of a time."""
    lost = await databases[SERVICE].fetch(LOST_TIMES)
    return lambda at: not any(begin - MARGIN <= at <= end for begin, end in lost)


def _simulator(addresses: Addresses) -> str:
    if "mailsink" not in addresses.simulators_in_use:
        raise UncheckedError("the mailbox, because only the mail simulator can be read")
    return addresses.simulators["mailsink"]


async def _messages(addresses: Addresses, rows: Sequence[Any], subjects: list[UUID] | None) -> list[Any]:
    """The simulator's messages for these notifications, or without `subjects` all of them."""
    async with session() as client:
        if subjects is not None:
            return await mailbox.look_up(client, _simulator(addresses), [row["id"] for row in rows])
        pages = mailbox.arrivals(client, _simulator(addresses))
        return [*{message["ID"]: message async for page in pages for message in page}.values()]


async def _replies(addresses: Addresses, rows: Sequence[Any]) -> list[Any]:
    """The mail server's rejections and lost replies, since the first of these emails was requested."""
    if not rows:
        return []
    since = min(row["requested_at"] for row in rows) - MARGIN
    async with session() as client:
        try:
            return [reply async for page in mailbox.replies(client, _simulator(addresses), since) for reply in page]
        except NotThereError:
            raise UncheckedError("rejections and duplicates, because the mail server keeps no log") from None


def _arrived_at(message: dict[str, Any]) -> datetime:
    return datetime.fromisoformat(message["Created"])


def _local_part(message_id: str) -> str:
    return message_id.lstrip("<").partition("@")[0]


def _notification_id(message_id: str) -> str | None:
    """The id in a Message-ID that has this service's form. Alerts and other senders have other forms."""
    with suppress(ValueError):
        if (id_ := UUID(_local_part(message_id))).version == 5:
            return str(id_)
    return None


def _name(row: Any) -> str:
    return f"{row['kind']} of {row['order_id']}"


def _arrivals(message: dict[str, Any]) -> list[Arrival]:
    return [(message["MessageID"], to["Address"]) for header in ("To", "Cc", "Bcc") for to in message.get(header) or ()]


def _wrong(sent: Sequence[Any], arrivals: Iterable[Arrival]) -> list[str]:
    recipients = defaultdict(set)
    for message_id, address in arrivals:
        recipients[_local_part(message_id)].add(address.lower())
    return [
        f"{kind} of {subject}"
        for id_, subject, kind, email in sent
        if email != ERASED and recipients[str(id_)] != {email.lower()}
    ]
