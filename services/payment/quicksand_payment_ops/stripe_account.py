"""A Stripe account's PaymentIntents, read as a ledger like the simulator's. No code is shared with the payment service.

`STRIPE_LEDGER_KEY`, or the file named by `STRIPE_LEDGER_KEY_FILE`, holds the API key. The variable's name is unusual on
purpose, so that a Stripe key exported for other programs is never used by accident.
"""

import os
import re
import sys
from collections.abc import AsyncIterator, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from pathlib import Path
from typing import Any, Self

import aiohttp

from quicksand.base import text
from quicksand.base.errors import StackError
from quicksand.clients.database import Connection
from quicksand.clients.http import NotThereError
from quicksand.clients.retries import RetryShed
from quicksand_payment_ops.service import configured

KEY = "STRIPE_LEDGER_KEY"
SUBJECT = "quicksand_{}_id"  # with the service's noun, the metadata key for the id of what an intent has paid for
STACK = "quicksand_stack"  # the metadata key for the name of the stack that has made an intent
PART = "quicksand_refund_id"  # the metadata key that marks a partial refund made by the payment service
PAID_BACK = "quicksand_paid_back"  # the metadata key that marks an intent whose customer was repaid outside Stripe
NOTE = "qs_note_"  # begins the metadata keys that have what an operator has said with `quicksand resolve-refund`
NO_REPAYMENT = '"repaid_cents":0}'  # so a note that a person has damaged counts as a repayment
PAGE = 100
API_VERSION = "2026-12-16.endive"  # that of the service's library; without it, the account's default would apply
# How many ISO 4217 minor units equal 100 of Stripe's units, where they differ: https://docs.stripe.com/currencies
PER_HUNDRED = {"ISK": 1, "UGX": 1, "MGA": 10_000}
LATEST_INTENT = "SELECT provider_id FROM payments WHERE starts_with(provider_id, 'pi_') ORDER BY id DESC LIMIT 1"

Document = dict[str, Any]


class ForbiddenError(StackError):
    """The API key is wrong, or lacks a permission."""


@dataclass(frozen=True)
class StripeAccount:
    """A client of one Stripe account. Its methods wait for Stripe's rate limit, and raise `StackError`."""

    url: str
    key: str = field(repr=False)
    noun: str
    retry: RetryShed = field(default_factory=RetryShed, repr=False, compare=False)
    stack: str | None = field(default=None, compare=False)  # only intents with this name are refunded or released

    @classmethod
    def load(cls, given: Mapping[str, str] = os.environ) -> Self | None:
        """The account that the environment names, if any."""
        key = given.get(KEY, "").strip()
        if not key and (file := given.get(f"{KEY}_FILE")):
            try:
                key = next((line.strip() for _, line in text.lines(Path(file))), "")
            except OSError as error:
                raise StackError(f"{file} cannot be read ({error.strerror}): correct {KEY}_FILE") from None
        elif not key:
            return None
        if not re.fullmatch(r"[sr]k_\w+", key, re.ASCII):
            raise StackError(f"{KEY} or its file has no API key of Stripe: one begins with rk_ or sk_")
        return cls((given.get("STRIPE_LEDGER_URL") or "https://api.stripe.com").rstrip("/"), key, configured().noun)

    async def ledger_pages(
        self, client: aiohttp.ClientSession, since: datetime | None = None
    ) -> AsyncIterator[list[Document]]:
        """Yield pages of entries for our intents created since `since`. Each entry has its intent's `id`."""
        query = {"limit": str(PAGE), "expand[]": "data.latest_charge.refunds"}
        if since:
            query["created[gte]"] = str(int(since.timestamp()))
        while True:
            page = await self._request(client, "GET", "payment_intents", params=query)
            for intent in page["data"]:
                await self._complete(client, intent)
            yield [entry for intent in page["data"] for entry in _entries(intent, self.noun)]
            if not page["has_more"]:
                return
            query["starting_after"] = page["data"][-1]["id"]

    async def entries(self, client: aiohttp.ClientSession, intent_id: str) -> list[Document]:
        """The ledger entries of one intent."""
        return list(_entries(await self._intent(client, intent_id), self.noun))

    async def keeps(self, client: aiohttp.ClientSession, intent_id: str) -> bool:
        """Whether the intent was paid, and its refund is neither done nor pending."""
        return _is_kept(await self._intent(client, intent_id))

    async def refund(self, client: aiohttp.ClientSession, intent_id: str) -> None:
        """Refund what is left of the intent. Stripe rejects a second refund of the same money."""
        if not _is_kept(intent := await self._intent(client, intent_id)):
            return
        self._require_ours(intent)
        if any(NO_REPAYMENT not in note for key, note in intent["metadata"].items() if key.startswith(NOTE)):
            advice = f"refund in the Dashboard what its metadata {NOTE}.. leaves, and add the metadata {PAID_BACK}"
            raise StackError(f"an operator has repaid money of {intent_id} outside Stripe: {advice}")
        await self._request(client, "POST", "refunds", data={"payment_intent": intent_id})

    async def release(self, client: aiohttp.ClientSession, intent_id: str) -> None:
        """Cancel the intent, if it is a hold that lasts."""
        if (intent := await self._intent(client, intent_id))["status"] == "requires_capture":
            self._require_ours(intent)
            await self._request(client, "POST", f"payment_intents/{intent_id}/cancel")

    def _require_ours(self, intent: Document) -> None:
        if intent["metadata"].get(STACK) != self.stack:
            advice = "if it is not another stack's, end it in the Dashboard"
            raise StackError(f"the metadata {STACK} of {intent['id']} does not name this stack: {advice}")

    async def _intent(self, client: aiohttp.ClientSession, intent_id: str) -> Document:
        query = {"expand[]": "latest_charge.refunds"}
        intent: Document = await self._request(client, "GET", f"payment_intents/{intent_id}", params=query)
        await self._complete(client, intent)
        return intent

    async def _complete(self, client: aiohttp.ClientSession, intent: Document) -> None:
        """Fetch the intent's remaining refunds, because Stripe embeds only the first ten, and its disputes."""
        page = refunds = intent["latest_charge"]["refunds"] if intent["status"] == "succeeded" else {}
        while page.get("has_more"):
            query = {"payment_intent": intent["id"], "limit": str(PAGE), "starting_after": page["data"][-1]["id"]}
            page = await self._request(client, "GET", "refunds", params=query)
            refunds["data"] += page["data"]
        if intent["status"] == "succeeded" and intent["latest_charge"].get("disputed"):
            try:
                query = {"payment_intent": intent["id"], "limit": str(PAGE)}
                intent["disputes"] = (await self._request(client, "GET", "disputes", params=query))["data"]
            except ForbiddenError:
                print(f"the dispute of {intent['id']} is not checked: let {KEY} read disputes", file=sys.stderr)

    async def _request(self, client: aiohttp.ClientSession, method: str, path: str, **options: Any) -> Any:
        url, headers = f"{self.url}/v1/{path}", {"Authorization": f"Bearer {self.key}", "Stripe-Version": API_VERSION}
        try:
            async with client.request(
                method, url, headers=headers, allow_redirects=False, middlewares=[self.retry], **options
            ) as response:
                if response.status in (401, 403):  # omit the response body, which quotes a part of the API key
                    raise ForbiddenError(f"{url} responded {response.status}: correct {KEY}, or that key's permissions")
                if response.status != 200:
                    kind = NotThereError if response.status == 404 else StackError
                    raise kind(f"{url} responded {response.status}: {(await response.text())[:200]}")
                return await response.json()
        except (aiohttp.ClientError, TimeoutError, ValueError) as error:
            raise StackError(f"{url} does not respond ({type(error).__name__})") from None


async def account_of(
    payments: Connection, client: aiohttp.ClientSession, *, to_refund: bool = False
) -> StripeAccount | None:
    """Return the configured account, if any. Raises `StackError` unless it has our latest Stripe payment.

    That check guards against another stack's account, in which all payments would look lost.
    """
    account, latest = StripeAccount.load(), await payments.fetchval(LATEST_INTENT)
    if account and latest:
        try:
            await account.keeps(client, latest)
        except NotThereError:
            raise StackError(f"the account of {KEY} lacks the payment {latest}: use this stack's key") from None
    elif latest:
        raise StackError(f"payments were made at Stripe, so its ledger is needed: set {KEY} to an API key")
    elif account and to_refund:
        raise StackError(f"this stack has no payment at Stripe, so the account may be another's: unset {KEY}")
    if account and to_refund:
        return replace(account, stack=await payments.fetchval("SELECT CAST(name AS text) FROM stack") or "")
    return account


def _entries(intent: Document, noun: str) -> Iterator[Document]:
    """Yield an intent's ledger entries. The kind `open` means that the customer can still pay.

    `other_refund` is the sum of the refunds that are not our partial refunds, while they leave some of the charge. An
    intent that was never confirmed has no entry, because its client secret was never handed out.
    """
    subject, currency = intent["metadata"].get(SUBJECT.format(noun)), intent["currency"].upper()
    if not subject or intent["status"] == "requires_confirmation":
        return
    cents = _our_amount(intent)
    entry = {"key": subject, "id": intent["id"], "amount_cents": cents, "currency": currency}
    # A cancelled intent counts as a `decline`, never as a `void`, because Stripe does not say why it was cancelled.
    kinds = {"succeeded": "capture", "canceled": "decline", "requires_capture": "hold"}
    yield entry | {"kind": kinds.get(intent["status"], "open")}
    if intent["status"] != "succeeded":
        return
    for dispute in intent.get("disputes", ()):
        is_withdrawn = sum(move["amount"] for move in dispute["balance_transactions"]) < 0
        if dispute["status"] == "lost" or (dispute["status"] == "prevented" and is_withdrawn):
            yield entry | {"kind": "chargeback", "amount_cents": _our_amount(dispute)}
    other_cents = 0
    for refund in _refunds(intent):
        if refund["status"] == "succeeded" and (refund["metadata"] or {}).get(PART):
            cents -= _our_amount(refund)
            yield entry | {"kind": "refund", "amount_cents": _our_amount(refund)}
        elif refund["status"] == "succeeded":
            other_cents += _our_amount(refund)
    if cents and _refund_status(intent) == "done":
        yield entry | {"kind": "refund", "amount_cents": cents}
    elif other_cents:
        yield entry | {"kind": "other_refund", "amount_cents": other_cents}


def _taken(move: Document) -> int:
    """A hold that was captured in part keeps its full `amount`."""
    is_captured_hold = move.get("capture_method") == "manual" and move["status"] == "succeeded"
    return int(move["amount_received" if is_captured_hold else "amount"])


def _our_amount(move: Document) -> int:
    return _taken(move) * PER_HUNDRED.get(move["currency"].upper(), 100) // 100


def _is_kept(intent: Document) -> bool:
    return intent["status"] == "succeeded" and not _refund_status(intent)


def _refunds(intent: Document) -> list[Document]:
    """Older API versions list a hold's released rest as its first refund. The refunds then exceed the capture."""
    refunds: list[Document] = intent["latest_charge"]["refunds"]["data"]
    started = sum(refund["amount"] for refund in refunds if refund["status"] not in ("failed", "canceled"))
    is_release = started > _taken(intent) and refunds[-1]["amount"] == intent["amount"] - _taken(intent)
    return refunds[:-1] if is_release else refunds


def _refund_status(intent: Document) -> str:
    """Return `done` or `pending` if the refunds add up to the whole amount, and "" otherwise."""
    if intent["metadata"].get(PAID_BACK):
        return "done"
    refunds = _refunds(intent)
    done = sum(refund["amount"] for refund in refunds if refund["status"] == "succeeded")
    started = sum(refund["amount"] for refund in refunds if refund["status"] not in ("failed", "canceled"))
    return "done" if done >= _taken(intent) else "pending" if started >= _taken(intent) else ""
