"""Payments at Stripe, through PaymentIntents and the official library.

A subject (the parameter `key`) is the id of what is paid for, such as a purchase. Four rules make every call safe to
retry, and to run twice at the same time:

1. An intent is created first, and confirmed only after the saga has committed its id. An intent whose id was lost takes
   no money, because its client secret was never handed out.
2. Every call reads the intent, and takes the next step from its status. No outcome is inferred from an error.
3. Stripe lets an intent succeed once, and refunds no more than it has taken. A partial refund is found by its metadata.
4. After a restore, the subject's idempotency key finds its intent again. Keys expire after 24 hours, so an old subject
   is searched for first. The search alone is not enough, because it lags.

A hold is an intent that is captured manually: https://docs.stripe.com/payments/place-a-hold-on-a-payment-method
Its partial capture, cancellation or expiry makes no Refund, in API versions from 2025-03-31 on:
https://docs.stripe.com/changelog/basil/2025-03-31/remove-refund-from-partial-capture-and-payment-cancellation-flow
A card is saved without a charge by a SetupIntent: https://docs.stripe.com/api/setup_intents
"""

import logging
import re
import ssl
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from datetime import UTC, date, datetime, time, timedelta
from fractions import Fraction
from functools import partial
from typing import Any, Literal, Self
from uuid import NAMESPACE_URL, UUID, uuid5

import aiohttp
import stripe
from pydantic import AliasPath, BaseModel, Field
from stripe import PaymentIntent, Refund, RequestOptions, SetupIntent
from stripe.params import (
    PaymentIntentConfirmParams,
    PaymentIntentCreateParams,
    RefundCreateParams,
    SetupIntentConfirmParams,
    SetupIntentCreateParams,
)

from chassis.effects import RateLimitedError, RetryableError
from chassis.telemetry import get_logger
from chassis.values import amount, digits
from chassis.webhooks import Delivery, Sender, SignatureError
from quicksand_payment.gateways.interface import (
    Action,
    Charge,
    ChargeStatus,
    ConflictError,
    Dispute,
    Gateway,
    LedgerEntry,
    Note,
    OtherRefunds,
    Part,
    RejectedError,
    same_charge,
)
from quicksand_payment.settings import StripeSettings

Move = PaymentIntent | Refund | stripe.Dispute

# With the service's noun, the metadata key for the subject on our intents and refunds. Stripe copies it to charges.
SUBJECT = "quicksand_{}_id"
STACK = "quicksand_stack"  # the metadata key for the name of the stack that has made an intent
PART = "quicksand_refund_id"  # the metadata key for a partial refund's id
# A person adds this metadata key to an intent if the customer was repaid outside Stripe.
PAID_BACK = "quicksand_paid_back"
# With an id, this is the metadata key of a `Note`. A key has at most 40 characters: https://docs.stripe.com/metadata
NOTE = "qs_note_"
SAVED_CARD = re.compile(r"(cus_\w+)/(\w+)")
PAGE = 100  # the most that Stripe allows
HOUR_SECONDS = 3600
# A subject younger than this needs no search: it is half the life of an idempotency key.
RECENT_SECONDS = 12 * HOUR_SECONDS
NEW_SECONDS = 600  # a subject this young is voided without a search, and so even while Stripe is down
ENDED = ("succeeded", "canceled")
HOLD = timedelta(days=7)  # the default, if a charge does not say: https://docs.stripe.com/api/payment_intents/capture
EXPIRED = ("expired", "automatic")  # the reason of a hold's expiry; the changelog above has introduced the first
# A refund may be pending for 45 days, and the bank may take 30 more to return it: https://docs.stripe.com/refunds
FAILURE_SECONDS = 75 * 24 * HOUR_SECONDS
FAILED = ("failed", "canceled")  # the statuses of a refund that has returned no money
# These reasons are shown as a generic decline, so that fraudsters cannot learn which cards are flagged:
# https://docs.stripe.com/declines/codes
CONCEALED_DECLINES = ("fraudulent", "lost_card", "merchant_blacklist", "stolen_card")
# The number of decimals at Stripe, where it differs from ISO 4217: https://docs.stripe.com/currencies
STRIPE_DIGITS = {"ISK": 2, "UGX": 2, "MGA": 0}
# These currencies are rejected: Stripe documents no unit for them, and assuming two decimals would charge wrongly.
UNKNOWN_UNIT = ("CLF", "IQD", "LYD", "UYI", "UYW")


class StripeEvent(BaseModel):
    """The fields of a webhook that we read. They are the same in all versions of Stripe's API."""

    id: str
    created: datetime
    type: str
    metadata: dict[str, Any] | None = Field(default=None, validation_alias=AliasPath("data", "object", "metadata"))
    intent_id: Any = Field(default=None, validation_alias=AliasPath("data", "object", "payment_intent"))


class StripeSender(Sender):
    """Verifies and parses Stripe's webhooks. Only the subject is taken from a webhook; its charge is then looked up."""

    name = "stripe"

    def __init__(self, noun: str) -> None:
        self._subject_key = SUBJECT.format(noun)

    def verify(self, headers: Mapping[str, str], body: bytes, secret: str, tolerance_seconds: float) -> None:
        header = headers.get("stripe-signature", "")
        try:
            stripe.WebhookSignature.verify_header(body, header, secret, tolerance_seconds)
        except stripe.SignatureVerificationError, UnicodeError, TypeError:  # a non-ASCII header raises TypeError
            # Hide the library's message, which can quote the end of the secret.
            raise SignatureError("the header Stripe-Signature is missing, wrong or too old") from None
        signed_at = next(int(item.split("=")[1]) for item in header.split(",") if item.startswith("t="))
        if signed_at > datetime.now(UTC).timestamp() + tolerance_seconds:  # the library checks only the past
            raise SignatureError("the header Stripe-Signature is from the future")

    def read(self, headers: Mapping[str, str], body: bytes) -> Delivery | None:
        event = StripeEvent.model_validate_json(body)
        if event.type.startswith("charge.dispute.") and isinstance(event.intent_id, str):  # it lacks our metadata
            data = {"provider_id": event.intent_id}
            return Delivery(event.id, event.created, event.type, uuid5(NAMESPACE_URL, event.intent_id), data)
        subject = _uuid((event.metadata or {}).get(self._subject_key))
        if subject is None or not event.type.startswith(("payment_intent.", "setup_intent.", "charge.", "refund.")):
            return None
        return Delivery(event.id, event.created, event.type, subject, {})


class StripeGateway(Gateway):
    """The Stripe client. A charge's id is the id of its PaymentIntent or SetupIntent.

    A payment token is the id of a PaymentMethod. A saved card's token also names the Customer: `cus_../pm_..`.
    """

    saves_cards = True
    request_seconds = 30.0  # this timeout matters only for the daily settlement; other callers set a shorter one
    idle_seconds = 10.0

    def __init__(self, settings: StripeSettings, noun: str) -> None:
        self._settings = settings
        self._noun = noun
        self._subject_key = SUBJECT.format(noun)
        self.sender = StripeSender(noun)

    async def __aenter__(self) -> Self:
        stripe.enable_telemetry = False
        # At lower levels the library logs client secrets and parts of keys.
        logging.getLogger("stripe").setLevel(logging.WARNING)
        # No connection limit is set here, because the callers' bulkhead limits concurrency.
        trusted = ssl.create_default_context(cafile=stripe.ca_bundle_path)
        connector = aiohttp.TCPConnector(ssl=trusted, limit=0, keepalive_timeout=self.idle_seconds)
        self._session = aiohttp.ClientSession(connector=connector)
        self._http = stripe.AIOHTTPClient(aiohttp.ClientTimeout(self.request_seconds), session=self._session)
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._session.close()

    @property
    def _client(self) -> stripe.StripeClient:
        """A new client, because the API key's file may change at any time. Retries are left to the caller."""
        key, base = self._settings.api_key.get_secret_value(), self._settings.api_base.rstrip("/")
        return stripe.StripeClient(key, base_addresses={"api": base}, max_network_retries=0, http_client=self._http)

    async def charge(self, key: UUID, body: dict[str, Any], id_: str | None = None) -> Charge:
        if id_ is None:
            earlier = None if _is_younger(key, RECENT_SECONDS) else await self._earlier(key)
            return same_charge(_charge(earlier or await self._create(key, body), "created"), body)
        intent = await self._retrieve(id_)
        if intent.status != "requires_confirmation":
            return await self._outcome(intent)
        params: PaymentIntentConfirmParams = {"off_session": True} if _is_off_session(intent) else {}
        if self._settings.return_url:
            params["return_url"] = self._settings.return_url.replace(f"{{{self._noun}_id}}", str(key))
        try:
            intent = await self._confirm(intent, params)
        except RejectedError:  # a decline, or another call has confirmed or cancelled the intent
            intent = await self._retrieve(id_)
            if intent.status == "requires_confirmation":  # neither happened, so our request itself was invalid
                intent = await self._cancel(intent)
                if intent.status == "canceled":
                    raise
        return _paid(intent, []) if intent.status == "succeeded" else await self._outcome(intent)

    async def void(self, key: UUID, id_: str | None = None) -> Charge:
        if (id_ := id_ or await self._lost_id(key)) is None:
            return Charge(status="voided")
        if id_.startswith("seti_"):
            return _saved(await self._end_setup(await self._setup(id_)), "voided")
        intent = await self._cancel(await self._retrieve(id_))
        return _charge(intent, "voided") if intent.status == "canceled" else await self._refund(key, intent)

    async def refund(self, key: UUID, id_: str | None = None) -> Charge:
        return await self._refund(key, await self._refundable(id_))

    async def refund_part(self, key: UUID, id_: str | None, refund_id: UUID, amount_cents: int) -> Charge:
        """Make a partial refund. Stripe could make it twice, so switch to a new idempotency key only after a 4xx."""
        intent = await self._refundable(id_)
        params: RefundCreateParams = {
            "payment_intent": intent.id,
            "amount": _stripe_amount(amount_cents, intent.currency.upper()),
            "metadata": {self._subject_key: str(key), PART: str(refund_id)},
        }
        create, spent_keys = partial(self._client.v1.refunds.create_async, params), 0
        while True:
            refunds = await self._refunds(intent)
            part = (charge := _paid(intent, refunds)).parts.get(refund_id)
            if part and part.amount_cents != amount_cents:
                raise ConflictError(f"the refund {refund_id} was made with another amount: cancel the subject")
            if part and part.status != "failed":
                return charge
            started = sum(each.amount for each in refunds if each.status not in FAILED)
            if not charge.is_kept or started + params["amount"] > _taken(intent):
                raise RejectedError(f"less than the refund's amount is left of {id_}")
            attempt = f"{refund_id}/{part.failures if part else 0}/{spent_keys}"
            if (refund := await _post_once(attempt, create, may_run_twice=False)) is not None:
                return _paid(intent, [*refunds, refund])
            spent_keys += 1

    async def look_up(self, key: UUID, id_: str | None = None) -> Charge | None:
        try:
            if id_ and id_.startswith("seti_"):
                return await self._setup_outcome(await self._setup(id_))
            intent = await self._retrieve(id_ or await self._lost_id(key))
        except RejectedError:
            return None
        return await self._outcome(intent)

    async def disputes(self, key: UUID, id_: str | None = None) -> list[Dispute] | None:
        found = await self._disputes({"payment_intent": id_, "limit": PAGE})
        return None if found is None else [_dispute(each) for each in found]

    async def pages(self, day: date) -> AsyncIterator[list[LedgerEntry]]:
        """Yield a sorted page per hour, as Stripe lists the newest first. A capture has its intent's creation time."""
        api, midnight = self._client.v1, int(datetime.combine(day, time.min, UTC).timestamp())
        created = {"gte": midnight, "lt": midnight + 24 * HOUR_SECONDS}
        disputes = await self._disputes({"created": created, "limit": PAGE, "expand": ["data.payment_intent"]})
        with _translated():  # Stripe lists a refund under its creation, and does not say when it has failed
            recent: Any = {"created": {"gte": midnight - FAILURE_SECONDS, "lt": created["lt"]}, "limit": PAGE}
            page = await api.refunds.list_async(recent | {"expand": ["data.payment_intent"]})
            failed = [
                self._entry("refund_failed", each) async for each in page.auto_paging_iter() if each.status in FAILED
            ]
        if any(failed):
            yield [entry.model_copy(update={"at": datetime.fromtimestamp(midnight, UTC)}) for entry in failed if entry]
        for start in range(midnight, midnight + 24 * HOUR_SECONDS, HOUR_SECONDS):
            hour: Any = {"created": {"gte": start, "lt": start + HOUR_SECONDS}, "limit": PAGE}
            with _translated():
                intents = await api.payment_intents.list_async(hour)
                found = [self._entry("capture", each) async for each in intents.auto_paging_iter()]
                refunds = await api.refunds.list_async(hour | {"expand": ["data.payment_intent"]})
                found += [self._entry("refund", each) async for each in refunds.auto_paging_iter()]
            found += [
                self._entry("dispute", each) for each in disputes or () if start <= each.created < start + HOUR_SECONDS
            ]
            yield sorted(filter(None, found), key=lambda entry: entry.at)

    async def add_notes(self, key: UUID, id_: str | None, notes: dict[UUID, Note]) -> None:
        metadata = {f"{NOTE}{note_id.hex}": note.model_dump_json() for note_id, note in notes.items()}
        with _translated():
            await self._client.v1.payment_intents.update_async(id_ or "", {"metadata": metadata})

    async def hold(self, key: UUID, body: dict[str, Any], id_: str | None = None) -> Charge:
        return await self.charge(key, body | {"hold": True}, id_)

    async def capture(self, key: UUID, id_: str | None, amount_cents: int) -> Charge:
        """Stripe captures an intent once, and releases the rest: https://docs.stripe.com/api/payment_intents/capture."""
        intent = await self._retrieve(id_)
        if intent.status == "requires_capture":
            amount_to_capture = _stripe_amount(amount_cents, intent.currency.upper())
            api = self._client.v1.payment_intents
            capture = partial(api.capture_async, intent.id, {"amount_to_capture": amount_to_capture})
            try:
                intent = await _post(f"{id_}/capture/{amount_to_capture}", capture)
            except RejectedError:  # another call may have captured or cancelled it
                if (intent := await self._retrieve(id_)).status == "requires_capture":
                    raise
        return await self._outcome(intent)

    async def save_card(self, key: UUID, body: dict[str, Any], id_: str | None = None) -> Charge:
        api = self._client.v1.setup_intents
        if id_ is None:
            new: SetupIntentCreateParams = {
                "customer": await self._customer(key),
                "usage": "off_session",
                "metadata": {self._subject_key: str(key)},
                "automatic_payment_methods": self._methods,
            }
            return Charge(status="created", id=(await _post(f"{key}/setup", partial(api.create_async, new))).id)
        if _is_unconfirmed(setup := await self._setup(id_)):
            params: SetupIntentConfirmParams = {"payment_method": body["payment_token"]}
            if self._settings.return_url:
                params["return_url"] = self._settings.return_url.replace(f"{{{self._noun}_id}}", str(key))
            try:
                setup = await _post(f"{id_}/confirm", partial(api.confirm_async, id_, params))
            except RejectedError:  # a decline, or another call has confirmed or cancelled it
                if _is_unconfirmed(setup := await self._setup(id_)):
                    raise
        return await self._setup_outcome(setup)

    async def _confirm(self, intent: PaymentIntent, params: PaymentIntentConfirmParams) -> PaymentIntent:
        """Saving a method that is no card needs the customer's mandate, which we lack. Such a method only pays."""
        confirm = partial(self._client.v1.payment_intents.confirm_async, intent.id)
        try:
            return await _post(f"{intent.id}/confirm", partial(confirm, params))
        except RejectedError as error:
            if not (getattr(intent, "setup_future_usage", None) and "mandate_data" in str(error)):
                raise
        get_logger().warning("the payment method is charged but not saved: it needs a mandate", intent=intent.id)
        unsaved: PaymentIntentConfirmParams = {**params, "setup_future_usage": ""}
        return await _post(f"{intent.id}/confirm/unsaved", partial(confirm, unsaved))

    async def _setup(self, id_: str) -> SetupIntent:
        with _translated():
            return await self._client.v1.setup_intents.retrieve_async(id_)

    async def _setup_outcome(self, setup: SetupIntent) -> Charge:
        """Convert a SetupIntent to a `Charge`. Cancel a failed one first, so that the decline is final."""
        error = getattr(setup, "last_setup_error", None)
        if setup.status == "requires_action":
            return Charge(status="requires_action", id=setup.id, action=_action(setup))
        if setup.status == "processing" or _is_unconfirmed(setup):
            return Charge(status="processing" if setup.status == "processing" else "created", id=setup.id)
        return _saved(await self._end_setup(setup), "declined", decline_reason=_decline_reason(error))

    async def _end_setup(self, setup: SetupIntent) -> SetupIntent:
        """As `_cancel`: https://docs.stripe.com/api/setup_intents/cancel."""
        if setup.status in ENDED:
            return setup
        with suppress(RejectedError), _translated():
            return await self._client.v1.setup_intents.cancel_async(setup.id)
        if (setup := await self._setup(setup.id)).status not in ENDED:
            raise RetryableError(f"{setup.id} cannot be cancelled while it is {setup.status}", alive=True)
        return setup

    async def _held_until(self, intent: PaymentIntent) -> datetime:
        """Read `capture_before`, as the time differs by card brand: https://docs.stripe.com/api/charges/object."""
        with _translated():
            expanded = await self._client.v1.payment_intents.retrieve_async(intent.id, {"expand": ["latest_charge"]})
        details = getattr(expanded.latest_charge, "payment_method_details", None)
        seconds = getattr(getattr(details, "card", None), "capture_before", None)
        return datetime.fromtimestamp(seconds, UTC) if seconds else datetime.fromtimestamp(intent.created, UTC) + HOLD

    async def _customer(self, key: UUID) -> str:
        create = partial(self._client.v1.customers.create_async, {"metadata": {self._subject_key: str(key)}})
        return (await _post(f"{key}/customer", create)).id

    @property
    def _methods(self) -> Any:
        """While redirects are allowed, Stripe confirms nothing without a return URL."""
        return {"enabled": True, "allow_redirects": "always" if self._settings.return_url else "never"}

    async def _disputes(self, params: Any) -> list[stripe.Dispute] | None:
        """List disputes. Returns `None` if the API key may not read them, or a stand-in has none."""
        with suppress(RejectedError), _translated():
            try:
                page = await self._client.v1.disputes.list_async(params)
                return [dispute async for dispute in page.auto_paging_iter()]
            except stripe.StripeError as error:
                if error.http_status not in (403, 404):
                    raise
        return None

    async def _create(self, key: UUID, body: dict[str, Any]) -> PaymentIntent:
        """Create the subject's intent, or get the one that its idempotency key has created."""
        params: PaymentIntentCreateParams = {
            "amount": _stripe_amount(body["amount_cents"], body["currency"]),
            "currency": body["currency"].lower(),
            "payment_method": body["payment_token"],
            "metadata": {self._subject_key: str(key)} | ({STACK: self.stack} if self.stack else {}),
            "automatic_payment_methods": self._methods,
        }
        if body.get("hold"):
            params["capture_method"] = "manual"
        if body.get("save_card"):
            params["customer"] = await self._customer(key)
            params["setup_future_usage"] = "off_session"
        elif body.get("off_session"):
            if not (saved := SAVED_CARD.fullmatch(body["payment_token"])):
                raise RejectedError("an off-session charge needs the token of a saved card")
            params["customer"], params["payment_method"] = saved.groups()
        create, attempt = partial(self._client.v1.payment_intents.create_async, params), f"{key}/create"
        try:
            while (intent := await _post_once(attempt, create)) is None:
                # Derive the next key, so that the same key is used again after a database restore.
                attempt = str(uuid5(key, attempt))
        except ConflictError:  # the key was used with other parameters, such as another card
            if not self._settings.search:
                raise
            if (intent := await self._earlier(key)) is None:
                raise RetryableError("the subject's earlier intent is not searchable yet", alive=True) from None
        return intent

    async def _lost_id(self, key: UUID) -> str | None:
        """Without an id, no intent was confirmed, unless a restore has lost that id."""
        earlier = None if _is_younger(key, NEW_SECONDS) else await self._earlier(key)
        return earlier.id if earlier else None

    async def _earlier(self, key: UUID) -> PaymentIntent | None:
        """Search for the subject's most advanced intent, whose id a restore has lost. Raises `ConflictError`."""
        if not self._settings.search:
            return None
        query = f'metadata["{self._subject_key}"]:"{key}"'
        try:
            with _translated():
                found = await self._client.v1.payment_intents.search_async({"query": query, "limit": PAGE})
        except RejectedError as error:
            advice = (
                "if the account has none, accept with QS_STRIPE_SEARCH=false that a restore can charge twice; replay"
            )
            raise ConflictError(f"the search for an earlier charge has failed ({error}): {advice}") from None
        # Any other status is in flight, and ranks 2.
        progress = {"requires_confirmation": 0, "canceled": 1, "succeeded": 3}
        return max(found.data, key=lambda intent: progress.get(intent.status, 2), default=None)

    async def _refundable(self, id_: str | None) -> PaymentIntent:
        intent = await self._retrieve(id_)
        if intent.status != "succeeded":
            raise RejectedError(f"{id_} cannot be refunded: it is {intent.status}")
        return intent

    async def _retrieve(self, id_: str | None) -> PaymentIntent:
        if id_ is None or not id_.startswith("pi_"):
            raise RejectedError("the payment was not made at Stripe: settle it with the provider that it was made at")
        with _translated():
            return await self._client.v1.payment_intents.retrieve_async(id_)

    async def _outcome(self, intent: PaymentIntent) -> Charge:  # noqa: PLR0911  a case for each status
        """Convert an intent to a `Charge`. Cancel a failed intent first, or its client secret could still pay it."""
        error = intent.last_payment_error  # read the error first, because cancelling may clear it
        if intent.status == "requires_payment_method":
            # Off session, Stripe reports the bank's request for 3-D Secure as an error, but the customer can still
            # confirm.
            if _is_off_session(intent) and "authentication_required" in _codes(error):
                return _charge(intent, "requires_action", action=Action(client_secret=intent.client_secret))
            intent = await self._cancel(intent)
        match intent.status:
            case "succeeded":
                return _paid(intent, await self._refunds(intent))
            case "requires_capture":
                return _charge(intent, "authorized", held_until=await self._held_until(intent))
            case "canceled" if _is_hold(intent) and getattr(intent, "cancellation_reason", None) in EXPIRED:
                return _charge(intent, "expired")
            case "canceled":
                return _charge(intent, "declined", decline_reason=_decline_reason(error))
            case "requires_action":
                return _charge(intent, "requires_action", action=_action(intent))
        return _charge(intent, "created" if intent.status == "requires_confirmation" else "processing")

    async def _cancel(self, intent: PaymentIntent) -> PaymentIntent:
        """Cancel the intent, and return it: cancelled, or succeeded if a confirmation was faster."""
        if intent.status in ENDED:
            return intent
        # Send no idempotency key of ours, or Stripe would replay a rejection even after the status has changed.
        with suppress(RejectedError), _translated():
            return await self._client.v1.payment_intents.cancel_async(intent.id)
        intent = await self._retrieve(intent.id)
        if intent.status not in ENDED:
            raise RetryableError(f"{intent.id} cannot be cancelled while it is {intent.status}", alive=True)
        return intent

    async def _refund(self, key: UUID, intent: PaymentIntent) -> Charge:
        """Refund what is left of the intent, unless such a refund is pending or done, or some of it was repaid."""
        refunds = await self._refunds(intent)
        if not (charge := _paid(intent, refunds)).is_kept or charge.repaid_cents:
            return charge
        params: RefundCreateParams = {"payment_intent": intent.id, "metadata": {self._subject_key: str(key)}}
        create = partial(self._client.v1.refunds.create_async, params)
        try:
            return _paid(intent, [*refunds, await _post(f"{intent.id}/refund/{len(refunds)}", create)])
        except RejectedError:  # another call may have been faster
            if (charge := _paid(intent, await self._refunds(intent))).is_kept:
                raise
            return charge

    async def _refunds(self, intent: PaymentIntent) -> list[Refund]:
        with _translated():
            page = await self._client.v1.refunds.list_async({"payment_intent": intent.id, "limit": PAGE})
            refunds = [refund async for refund in page.auto_paging_iter()]
        if refunds and _is_release(
            refunds[-1], intent, sum(each.amount for each in refunds if each.status not in FAILED)
        ):
            refunds.pop()
        return [await self._labelled(refund, self._subject(intent)) for refund in refunds]

    async def _labelled(self, refund: Refund, subject: UUID | None) -> Refund:
        """Add the subject to the metadata of a manual refund, or we would ignore the webhook about its failure."""
        if subject is None or refund.status in FAILED or self._subject(refund):
            return refund
        with suppress(RejectedError), _translated():  # a rejected update must not block the payment
            return await self._client.v1.refunds.update_async(
                refund.id, {"metadata": {self._subject_key: str(subject)}}
            )
        return refund

    def _subject(self, of: Move) -> UUID | None:
        return _uuid(_metadata(of).get(self._subject_key))

    def _entry(self, kind: str, move: Move) -> LedgerEntry | None:
        """The ledger's line for money that has moved, or still may, for one of our subjects."""
        intent = move if isinstance(move, PaymentIntent) else move.payment_intent
        if not (isinstance(intent, PaymentIntent) and (subject := self._subject(intent))):
            return None
        if kind == "refund" and _is_release(move, intent, move.amount):
            return None
        if kind == "refund" and move.status not in ("succeeded", *FAILED):  # no later day will list it
            kind = "refund_pending"
        if kind == "capture" and move.status not in (*ENDED, "requires_confirmation"):  # no later day lists its capture
            kind = "open"
        if move.status != "succeeded" and kind in ("capture", "refund"):
            return None
        at, cents, currency = datetime.fromtimestamp(move.created, UTC), _our_amount(move), move.currency.upper()
        part = str(id_) if (id_ := _part_id(move)) else None
        return LedgerEntry(key=str(subject), kind=kind, amount_cents=cents, currency=currency, at=at, part=part)


async def _post[T](key: str, send: Callable[[RequestOptions], Awaitable[T]]) -> T:
    """Send a request that may safely run twice. If Stripe only replays an error for `key`, use a random key."""
    with suppress(ConflictError):
        if (result := await _post_once(key, send)) is not None:
            return result
    with _translated():
        return await send({})


async def _post_once[T](
    key: str, send: Callable[[RequestOptions], Awaitable[T]], *, may_run_twice: bool = True
) -> T | None:
    """Send a request under an idempotency key. Raises `ConflictError` if the key was used with other parameters.

    Returns `None` if the key is spent, which means that Stripe replays an error for it, as it does for 24 hours. A
    request that got a 500 may still take effect, so a replayed 500 raises `RetryableError` unless `may_run_twice`.
    """
    with _translated():
        try:
            return await send({"idempotency_key": key})
        except stripe.IdempotencyError:
            raise ConflictError(f"Stripe has an earlier request {key} with other parameters: look it up") from None
        except stripe.StripeError as error:
            if (error.headers or {}).get("Idempotent-Replayed") != "true":
                raise
            if not may_run_twice and (error.http_status or 500) >= 500:
                raise RetryableError(f"Stripe replays a 500 for {key}, until that key expires", alive=True) from None
    return None


def _is_younger(key: UUID, seconds: float) -> bool:
    """Whether the key is a UUIDv7 of the last `seconds`. A time far in the future is not trusted."""
    return key.version == 7 and abs(datetime.now(UTC).timestamp() - (key.int >> 80) / 1000) < seconds


def _is_off_session(intent: PaymentIntent) -> bool:
    return bool(getattr(intent, "customer", None)) and not getattr(intent, "setup_future_usage", None)


def _is_hold(intent: PaymentIntent) -> bool:
    return getattr(intent, "capture_method", None) == "manual"


def _is_unconfirmed(setup: SetupIntent) -> bool:
    """A failed SetupIntent returns to its first status, but has an error."""
    return setup.status == "requires_payment_method" and not getattr(setup, "last_setup_error", None)


def _action(intent: PaymentIntent | SetupIntent) -> Action:
    url = getattr(getattr(intent.next_action, "redirect_to_url", None), "url", None)
    return Action(url=url, client_secret=intent.client_secret)


def _decline_reason(error: object) -> str:
    reason = next(filter(None, _codes(error)), "canceled")
    return "generic_decline" if reason in CONCEALED_DECLINES else reason


def _codes(error: object) -> list[str | None]:
    """Return the codes of a card error, the more specific one first."""
    return [getattr(error, name, None) for name in ("decline_code", "code")]


@contextmanager
def _translated() -> Iterator[None]:
    """Raise the gateway's errors instead of the library's, whose messages and causes can quote the API key."""
    try:
        yield
    except (stripe.CardError, stripe.InvalidRequestError) as error:
        raise RejectedError(f"Stripe responded {error.http_status}: {error}", error.http_status or 400) from None
    except (stripe.AuthenticationError, stripe.PermissionError) as error:
        advice = "correct the secret 'stripe_api_key', or that key's permissions"
        raise RetryableError(f"Stripe responded {error.http_status}: {advice}") from None
    except (stripe.APIConnectionError, aiohttp.ClientError, TimeoutError) as error:
        raise RetryableError(f"no response from Stripe: {type(error.__cause__ or error).__name__}") from None
    except stripe.RateLimitError as error:
        if error.error and error.error.code == "lock_timeout":  # another request holds the same object
            raise RetryableError("Stripe responded 429: lock_timeout", alive=True) from None
        raise RateLimitedError.from_header("Stripe responded 429", (error.headers or {}).get("Retry-After")) from None
    except stripe.StripeError as error:
        # 409: a request with the same idempotency key is in flight.
        raise RetryableError(f"Stripe responded {error.http_status}", alive=error.http_status == 409) from None


def _paid(intent: PaymentIntent, refunds: list[Refund]) -> Charge:
    """Convert a succeeded intent to a `Charge`. Refunds are summed, because a person can refund a part by hand."""
    failed = sum(refund.status in FAILED and not _part_id(refund) for refund in refunds)
    sums: Counter[str | None] = Counter()
    for refund in refunds:
        sums[refund.status] += refund.amount
    status: ChargeStatus = "refund_failed" if failed else "captured"
    metadata = _metadata(intent)
    if sums["succeeded"] >= _taken(intent) or metadata.get(PAID_BACK):
        status = "refunded"
    elif sums["succeeded"] + sums["pending"] + sums["requires_action"] >= _taken(intent):
        status = "refund_pending"
    others = {
        refund.id: Part(status=_status(refund), amount_cents=_our_amount(refund))
        for refund in refunds
        if not _part_id(refund)
    }
    other_refunds = OtherRefunds(
        succeeded_cents=sum(each.amount_cents for each in others.values() if each.status == "succeeded"),
        pending_cents=sum(each.amount_cents for each in others.values() if each.status == "pending"),
        each=others,
    )
    notes = dict(_note(intent, key, value) for key, value in metadata.items() if key.startswith(NOTE))
    parts = _parts(refunds)
    return _charge(intent, status, failed_refunds=failed, parts=parts, other_refunds=other_refunds, notes=notes)


def _note(intent: PaymentIntent, key: str, value: str) -> tuple[UUID, Note]:
    """Raises `ConflictError` if a person has damaged the note. Skipping it could refund its money again."""
    try:
        return UUID(key.removeprefix(NOTE)), Note.model_validate_json(value)
    except ValueError:
        raise ConflictError(f"the metadata {key} of {intent.id} is damaged: restore its value, then replay") from None


def _parts(refunds: list[Refund]) -> dict[UUID, Part]:
    """Group Stripe's refunds into our partial refunds. Each attempt at a partial refund is a refund at Stripe."""
    parts: dict[UUID, Part] = {}
    for refund in refunds:
        if id_ := _part_id(refund):
            part = parts.setdefault(id_, Part(status="failed", amount_cents=_our_amount(refund)))
            if refund.status in FAILED:
                part.failures += 1
            else:
                part.status = _status(refund)
    return parts


def _status(refund: Refund) -> Literal["pending", "succeeded", "failed"]:
    return "failed" if refund.status in FAILED else "succeeded" if refund.status == "succeeded" else "pending"


def _is_release(refund: Move, intent: PaymentIntent, refunded: int) -> bool:
    """Whether this is a hold's released rest, which older API versions list. The refunds then exceed the capture."""
    return refunded > _taken(intent) and refund.amount == intent.amount - _taken(intent)


def _charge(intent: PaymentIntent, status: ChargeStatus, **more: Any) -> Charge:
    currency = intent.currency.upper()
    if _is_hold(intent):
        more["held_cents"] = int(intent.amount / _scale(currency))
        more.setdefault("held_until", datetime.fromtimestamp(intent.created, UTC) + HOLD)
    if intent.status in ("succeeded", "requires_capture") and getattr(intent, "setup_future_usage", None):
        more["saved_card"] = f"{intent.customer}/{intent.payment_method}"
    return Charge(status=status, id=intent.id, amount_cents=_our_amount(intent), currency=currency, **more)


def _saved(setup: SetupIntent, otherwise: ChargeStatus, **more: Any) -> Charge:
    """Convert a SetupIntent that has ended."""
    if setup.status == "succeeded":
        return Charge(status="saved", id=setup.id, saved_card=f"{setup.customer}/{setup.payment_method}")
    return Charge(status=otherwise, id=setup.id, **more)


def _dispute(dispute: stripe.Dispute) -> Dispute:
    """Convert a dispute: https://docs.stripe.com/api/disputes/object. A status that is new to us counts as open."""
    # A dispute can be prevented by giving the money back, or without that.
    is_withdrawn = dispute.status == "prevented" and sum(each.amount for each in dispute.balance_transactions) < 0
    is_won = dispute.status in ("won", "warning_closed", "prevented")
    return Dispute(
        id=dispute.id,
        status="lost" if dispute.status == "lost" or is_withdrawn else "won" if is_won else "open",
        amount_cents=_our_amount(dispute),
        allows_refund=dispute.is_charge_refundable,
    )


def _metadata(of: Move) -> dict[str, Any]:
    return of.metadata.to_dict() if of.metadata else {}


def _part_id(move: Move) -> UUID | None:
    return _uuid(_metadata(move).get(PART))


def _uuid(value: object) -> UUID | None:
    try:
        return UUID(str(value))
    except ValueError:
        return None


def _scale(currency: str) -> Fraction:
    """Return the factor that converts our minor units to Stripe's."""
    return Fraction(10) ** (STRIPE_DIGITS.get(currency, digits(currency)) - digits(currency))


def _stripe_amount(units: int, currency: str) -> int:
    """Convert our minor units to Stripe's. Raises `RejectedError` instead of rounding."""
    converted = units * _scale(currency)
    if currency in UNKNOWN_UNIT or converted.denominator != 1:
        raise RejectedError(f"Stripe cannot charge {amount(units, currency)}: change the price or its currency")
    return int(converted)


def _taken(move: Move) -> int:
    """The amount in Stripe's units. A hold that was captured in part keeps its full `amount`."""
    if isinstance(move, PaymentIntent) and _is_hold(move) and move.status == "succeeded":
        return move.amount_received
    return move.amount


def _our_amount(move: Move) -> int:
    return int(_taken(move) / _scale(move.currency.upper()))
