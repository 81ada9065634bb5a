"""One client for the ledgers of the simulated provider and of Stripe. A stack that has switched has payments at both.

A subject is the id of what was paid for, such as a purchase. It is the `key` of a ledger entry.
"""

from collections import defaultdict
from collections.abc import AsyncIterator, Collection, Mapping
from datetime import datetime
from uuid import UUID

import aiohttp

from quicksand.base.errors import StackError
from quicksand.clients.database import Connection
from quicksand.clients.http import ask, pages
from quicksand_payment_ops.stripe_account import KEY, Document, StripeAccount

PAGE = 10_000


async def repaid_subjects(payments: Connection) -> set[UUID]:
    """Return the subjects with a repayment outside the provider. A restore keeps that, even without their payment."""
    return {row[0] for row in await payments.fetch("SELECT payment_id FROM debts WHERE how = 'repaid'")}


class Providers:
    """Reads and refunds charges at either provider. The methods raise `StackError`.

    Call `ledger_pages` before `is_kept` and `refund`, because `ledger_pages` records which subjects were paid at
    Stripe.
    """

    def __init__(
        self,
        client: aiohttp.ClientSession,
        simulator_url: str,
        stripe: StripeAccount | None,
        repaid: Collection[UUID] = (),
    ) -> None:
        if not (simulator_url or stripe):
            raise StackError(f"the provider's ledger is needed: set PROVIDER_URL, or {KEY}")
        self._client = client
        self._url = simulator_url
        self._stripe = stripe
        self._repaid = repaid
        # Maps each subject to the ids of its paid or held PaymentIntents at Stripe.
        self._intents: defaultdict[str, list[str]] = defaultdict(list)

    async def ledger_pages(self, since: datetime | None = None) -> AsyncIterator[list[Document]]:
        if self._url:
            async for page in pages(self._client, f"{self._url}/v1/ledger", "entries", limit=PAGE, since=since):
                yield page
        if self._stripe:
            async for page in self._stripe.ledger_pages(self._client, since):
                for entry in page:
                    if entry["kind"] in ("capture", "hold"):
                        self._intents[entry["key"]].append(entry["id"])
                yield page

    async def entries(self, provider_ids: Mapping[UUID, str | None]) -> list[Document]:
        """Return the ledger entries of up to 1,000 subjects. `provider_ids` maps each to its charge's id, if any."""
        found: list[Document] = []
        if self._url:
            keys = {"keys": [str(subject) for subject in provider_ids]}
            found += (await ask(self._client, "POST", f"{self._url}/v1/ledger/search", keys))["entries"]
        for id_ in provider_ids.values():
            if self._stripe and id_ and id_.startswith("pi_"):
                found += await self._stripe.entries(self._client, id_)
        return found

    async def is_kept(self, subject: UUID) -> bool:
        """Whether the provider has the subject's money now, and is not refunding it."""
        if self._stripe and (intents := self._intents.get(str(subject))):
            return any([await self._stripe.keeps(self._client, intent) for intent in intents])
        charge = await ask(self._client, "GET", f"{self._url}/v1/charges/{subject}")
        return charge["status"] in ("captured", "refund_failed")

    async def refund(self, subject: UUID) -> None:
        if subject in self._repaid:
            raise StackError("an operator has repaid money of it: refund at the provider what the table debts leaves")
        if self._stripe and (intents := self._intents.get(str(subject))):
            for intent in intents:
                await self._stripe.refund(self._client, intent)
        else:
            await ask(self._client, "POST", f"{self._url}/v1/charges/{subject}/refund")

    async def release(self, subject: UUID) -> None:
        """Release the subject's hold."""
        if self._stripe and (intents := self._intents.get(str(subject))):
            for intent in intents:
                await self._stripe.release(self._client, intent)
        else:
            await ask(self._client, "POST", f"{self._url}/v1/charges/{subject}/void")
