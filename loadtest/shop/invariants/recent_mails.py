"""Reads the mail server's recent records for `verify --live`: its log of replies, and emails that nobody requested."""

from collections import Counter
from collections.abc import Collection
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from uuid import UUID

import aiohttp

from quicksand.clients import mailbox
from quicksand.clients.http import NotThereError, ask
from quicksand.verify.report import Result
from quicksand.verify.window import Batch, Window
from shop.invariants import mails, outside
from shop.invariants.rows import Facts, MailLog

MARGIN = timedelta(minutes=1)  # for clocks that differ
KNOWN = "SELECT id FROM notifications WHERE id = ANY($1)"


@dataclass
class RecentMails:
    """The mail server at `url`. Its log is read only for emails that have failed or arrived more than once."""

    client: aiohttp.ClientSession
    url: str
    _since: datetime | None = None  # the log has been read from this time, up to the reply with the number `_last`
    _last: int = 0
    _rejections: Counter[tuple[str, str]] = field(default_factory=Counter)
    _unheard: Counter[str] = field(default_factory=Counter)
    _matched: Counter[tuple[str, str]] = field(default_factory=Counter)  # the rejections of earlier batches' emails

    async def with_log(self, batch: Batch, facts: Facts) -> Facts:
        """Return the batch's facts with the log, from the time of the oldest order that needs it."""
        orders = [
            row.order_id
            for row in facts.notifications.values()
            if row.status == "failed" or len(facts.mails.get(mails.message_id(row.id), ())) > 1
        ]
        if not orders:
            return facts
        try:
            await self._read_log(datetime.fromtimestamp((min(orders).int >> 80) / 1000, UTC) - MARGIN)
            oldest = await ask(self.client, "GET", f"{self.url}/api/v1/arrivals", limit=1)
        except NotThereError:
            return facts
        available = self._rejections - self._matched
        # The simulator began to log when it began to store snippets.
        log = MailLog(available.copy(), complete=all(mail["Snippet"] is not None for mail in oldest["messages"]))
        batch.once(lambda: self._matched.update(available - log.rejections))
        return replace(facts, whole=replace(facts.whole, mail_log=log), unread=self._unheard)

    async def _read_log(self, since: datetime) -> None:
        if self._since is None or since < self._since:
            self._since, self._last, self._rejections, self._unheard = since, 0, Counter(), Counter()
        async for page in mailbox.replies(self.client, self.url, self._since, self._last):
            self._rejections.update(outside.rejections_of(page))
            self._unheard.update(outside.unheard_of(page))
            self._last = page[-1]["n"] if page else self._last

    async def check_orphans(self, window: Window) -> Result:
        """Invariant 5: each email of the window has a notification, which is committed before the email is sent."""
        result = Result(5, "mails")
        async for page in mailbox.arrivals(self.client, self.url, window.since):
            arrived = outside.mails_of(map(outside.essentials, page))
            rows = await window.databases["notification"].fetch(KNOWN, _notification_ids(arrived))
            orphans = mails.orphans(arrived, [row["id"] for row in rows])
            result.blame(mails.ORPHAN, [name for name, order in orphans.items() if order not in window.explained])
        return result


def _notification_ids(message_ids: Collection[str]) -> list[UUID]:
    names = (id_.partition("@")[0] for id_ in message_ids)
    return [UUID(name) for name in names if mails.ORDER_ID.fullmatch(name)]
