"""Copies the provider's and the mail server's records to a spool (a temporary store on disk), and tallies failures."""

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field

import aiohttp
from pydantic_core import to_json

from quicksand.clients import mailbox
from quicksand.clients.http import NotThereError, Pages
from quicksand.verify.spool import Row, Spool, subject_of
from quicksand_payment_ops.stripe_account import StripeAccount
from shop.invariants import outside
from shop.invariants.rows import Failures, MailLog


@dataclass
class ExternalReader:
    """Reads the external records. `advance` is called with the number of rows of each page, to report progress."""

    client: aiohttp.ClientSession
    spool: Spool
    advance: Callable[[int], None]
    failures: Failures = field(default_factory=Failures)
    mail_log: MailLog | None = None

    async def read_providers(self, simulator_url: str, stripe: StripeAccount | None) -> None:
        """Read the simulator and Stripe: a stack that has switched to Stripe has earlier payments at the simulator."""
        if simulator_url:
            await self._read_simulator(simulator_url)
        if stripe:
            await self._read_ledger(stripe.ledger_pages(self.client))

    async def _read_simulator(self, url: str) -> None:
        await self._read_ledger(outside.ledger_pages(self.client, url))
        async for page in outside.request_pages(self.client, url):
            self._add([Row(subject_of(row["key"]), "request", to_json(row)) for row in page])
            self.failures.add(outside.failures_of(page))

    async def _read_ledger(self, pages: Pages) -> None:
        async for page in pages:
            self._add([Row(subject_of(row["key"]), "entry", to_json(row)) for row in page])

    async def read_mail_server(self, url: str) -> None:
        """Spool the emails and the SMTP reply log by Message-ID, because the order id in an email may be wrong."""
        complete = True
        async for page in outside.whole_mail_pages(self.client, url):
            self._add([_named(row["MessageID"], "mail", row) for row in page])
            complete &= all(row["Text"] is not None for row in page)
        rejections: Counter[tuple[str, str]] = Counter()
        try:
            async for page in mailbox.replies(self.client, url):
                self._add([_named(id_, "unheard", id_) for id_ in outside.unheard_of(page)])
                rejections.update(outside.rejections_of(page))
        except NotThereError:
            return
        self.mail_log = MailLog(rejections, complete)

    def _add(self, rows: list[Row]) -> None:
        self.spool.add(rows)
        self.advance(len(rows))


def _named(message_id: str, kind: str, content: object) -> Row:
    """Build a spool row that is filed under a Message-ID."""
    return Row(subject_of(message_id), kind, to_json(content), message_id)
