"""Reads the data for `verify --live`. External systems are queried by key or by time, never in full."""

from collections import Counter
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field, replace
from datetime import timedelta
from uuid import UUID

import aiohttp

from quicksand.base.errors import StackError
from quicksand.clients.http import ask, session
from quicksand.verify.report import UUIDS, Result
from quicksand.verify.sagas import periods
from quicksand.verify.spool import Spool, spooling
from quicksand.verify.window import Batch, Window
from quicksand_payment_ops.stripe_account import StripeAccount, account_of
from shop.history import on_disk
from shop.history.client_record import Record
from shop.invariants import charges, facts, outside, sold, stock
from shop.invariants.endings import FAILED_BEFORE
from shop.invariants.money import NO_ORDER, NO_PAYMENT
from shop.invariants.outside import Document
from shop.invariants.recent_mails import RecentMails
from shop.invariants.rows import Facts, Failures, GlobalFacts

KEY_MARGIN = timedelta(minutes=1)  # the margin by which an idempotency key may be older than its order
KEYS = f"{facts.KEYS} AND created_at >= $1 AND created_at < $2"
INTENTS = "SELECT id::text, provider_id FROM payments WHERE id = ANY($1) AND starts_with(provider_id, 'pi_')"
NOTIFICATIONS = "SELECT id FROM notifications WHERE order_id = ANY($1)"


@dataclass
class Reading:
    """The state of a live run, which checks the orders of a recent time window.

    `keys` holds the window's idempotency keys, and `intents` holds the window's Stripe ledger entries by order.
    """

    window: Window
    client: aiohttp.ClientSession
    keys: Spool
    record: Record
    stripe: StripeAccount | None
    intents: dict[str, list[Document]]
    mails: RecentMails | None  # `None` if the mail server cannot be read
    failures: Failures = field(default_factory=Failures)

    @property
    def _simulator(self) -> str:
        return self.window.addresses.simulators["provider"]

    async def facts(self, batch: Batch) -> Facts:
        """Read a batch's facts. External systems are read after the database snapshot, so they are at least as new."""
        external = facts.Externals([], await self._at_stripe(batch), [], [], [])
        if self._simulator:
            wanted = {"keys": [*map(str, batch.subjects)]}
            found = await ask(self.client, "POST", f"{self._simulator}/v1/ledger/search", wanted)
            external.charges.extend(map(charges.encoded, found["charges"]))
            external.entries.extend(found["entries"])
            external.requests.extend(found["requests"])
        if self.mails:
            ids = [row[0] for row in await batch.databases["notification"].fetch(NOTIFICATIONS, batch.subjects)]
            external.mails.extend(await outside.whole_mails(self.client, self.mails.url, ids))
        keys = self.keys.read(batch.subjects)["key"]
        loaded = await facts.read_facts(batch, await self._whole(batch), batch.events, external, keys)
        await self._read_failures(loaded)
        return await self.mails.with_log(batch, loaded) if self.mails else loaded

    async def check_stock(self, batch: Batch, paid: Counter[str]) -> Result:
        """Invariant 4, for all products. `paid` has the units that the client history's orders have paid for."""
        rows, unchecked = await sold.read_stock(batch.databases["order"], batch.addresses.pushgateway)
        result = stock.check_stock(replace(await self._whole(batch), stock=rows), paid)
        result.unchecked |= unchecked
        return result

    async def check_unknown_keys(self) -> tuple[Result, Result]:
        """Invariants 3 and 15: each recent key at the provider has a payment and an order, which precede any call."""
        entries = await self._unknown_to("payment", [entry for entries in self.intents.values() for entry in entries])
        requests = []
        if self._simulator:
            async for page in outside.ledger_pages(self.client, self._simulator, self.window.since):
                entries += await self._unknown_to("payment", page)
            async for page in outside.request_pages(self.client, self._simulator, self.window.since):
                requests += await self._unknown_to("order", page)
        moves = Counter((entry["key"], entry["kind"]) for entry in entries)
        explained = {key for key in self.window.explained if moves[key, "capture"] <= moves[key, "refund"]}
        money, calls = Result(3, "money"), Result(15, "charges")
        money.blame(NO_PAYMENT, {entry["key"] for entry in entries} - explained)
        calls.blame(NO_ORDER, {request["key"] for request in requests} - explained)
        return money, calls

    async def _unknown_to(self, service: str, page: list[Document]) -> list[Document]:
        """Return the rows whose key the service does not know."""
        ids = [UUID(row["key"]) for row in page if UUIDS.fullmatch(row["key"])]
        known = {str(row[0]) for row in await self.window.databases[service].fetch(facts.STORED[service], ids)}
        return [row for row in page if row["key"] not in known]

    async def _whole(self, batch: Batch) -> GlobalFacts:
        return await facts.read_whole(
            batch,
            self.record,
            orders=len(batch.subjects),
            stock=[],
            failures=self.failures,
            at_stripe=self.stripe is not None,
            charges_listed=self.stripe is None,
            mail_log=None,
            keys_since=self.window.since,
        )

    async def _at_stripe(self, batch: Batch) -> list[Document]:
        """Return the batch's Stripe entries from `intents`. Query Stripe only for missing ones, or on a second read."""
        stored = dict(map(tuple, await batch.databases["payment"].fetch(INTENTS, batch.subjects)))
        if self.stripe is None:
            if stored:
                raise StackError("payments were made at Stripe, so its ledger is needed: set STRIPE_LEDGER_KEY")
            return []
        entries = []
        for key in map(str, batch.subjects):
            listed = self.intents.get(key, [])
            ids, own = {entry["id"] for entry in listed}, {stored[key]} if key in stored else set()
            entries += [] if batch.is_reread else listed
            for id_ in sorted(ids | own if batch.is_reread else own - ids):
                entries += await self.stripe.entries(self.client, id_)
        return entries

    async def _read_failures(self, loaded: Facts) -> None:
        """Read the provider's log if an order was cancelled as `provider_unavailable` without a known failure."""
        unjustified = [
            order.created_at - FAILED_BEFORE
            for order in loaded.orders.values()
            if order.reason == "provider_unavailable"
            and order.id in loaded.record.accepted
            and not self.failures.between(
                order.created_at - FAILED_BEFORE, loaded.ended(order.id).cancelled_at or loaded.whole.now
            )
        ]
        if unjustified and self._simulator:
            async for page in outside.request_pages(self.client, self._simulator, min(unjustified)):
                self.failures.add(outside.failures_of(page))


@asynccontextmanager
async def reading(window: Window) -> AsyncIterator[Reading]:
    """Preload the data that has no index by order. The window's orders are already chosen, so no key is missed."""
    async with session() as client:
        with spooling() as keys:
            for period in periods(window.since - KEY_MARGIN, window.until):
                facts.spool_keys(await window.databases["order"].fetch(KEYS, *period), keys, window.history)
            keys.sort()
            window.history.spool.sort()
            # Skip `account_of` if Stripe is not configured, because it would then scan all payments for Stripe ids.
            stripe = await account_of(window.databases["payment"], client) if StripeAccount.load() else None
            intents: dict[str, list[Document]] = {}
            if stripe:
                async for page in stripe.ledger_pages(client, window.since):
                    for entry in page:
                        intents.setdefault(entry["key"], []).append(entry)
            addresses = window.addresses
            is_readable = "mailsink" in addresses.simulators_in_use
            mails = RecentMails(client, addresses.simulators["mailsink"]) if is_readable else None
            yield Reading(window, client, keys, on_disk.read_common(window.history.spool), stripe, intents, mails)
