"""The gateway (client) for the simulated payment provider, over keep-alive HTTP connections.

`key`, the id of what is paid for, makes every call idempotent. A retry gets the charge's current state as its response.
"""

import asyncio
from collections.abc import AsyncIterator, Mapping
from datetime import date
from typing import Any, Self
from uuid import UUID

import aiohttp
from pydantic import AwareDatetime, BaseModel, ValidationError

from chassis.effects import RateLimitedError, RetryableError
from chassis.telemetry import tracing
from chassis.webhooks import Delivery, StandardSender
from quicksand_payment.gateways.interface import Charge, Dispute, Gateway, LedgerEntry, RejectedError, same_charge

PAGE = 1000


class LedgerPage(BaseModel):
    """Entries, and where the next page begins, if there is one."""

    entries: list[LedgerEntry]
    next: int | None


class Notice(BaseModel):
    """The body of a webhook."""

    type: str
    timestamp: AwareDatetime
    data: dict[str, Any]


class Notices(StandardSender):
    """The simulator's webhooks."""

    name = "provider"

    def read(self, headers: Mapping[str, str], body: bytes) -> Delivery | None:
        notice = Notice.model_validate_json(body)
        try:
            key = UUID(str(notice.data.get("key")))
        except ValueError:
            return None  # our keys are UUIDs, so another program has made this charge
        return Delivery(headers["webhook-id"], notice.timestamp, notice.type, key, notice.data)


class Provider(Gateway):
    """The simulator's client."""

    sender = Notices()
    saves_cards = True
    read_seconds = 5.0  # reads need their own timeout, because the daily settlement sets none
    # The keep-alive timeout. It is short, because after an outage each stale connection costs a call its timeout.
    kept_seconds = 10.0
    _http: aiohttp.ClientSession

    def __init__(self, url: str, connections: int) -> None:
        self._url = url
        self._connections = connections

    async def __aenter__(self) -> Self:
        """Open the client; connections are made as they are needed."""
        connector = aiohttp.TCPConnector(limit=self._connections, keepalive_timeout=self.kept_seconds)
        self._http = aiohttp.ClientSession(self._url, connector=connector)
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._http.close()

    async def charge(self, key: UUID, body: dict[str, Any], id_: str | None = None) -> Charge:
        _reject_foreign(id_)
        path = "/v1/charges" if body["amount_cents"] or not body.get("save_card") else "/v1/cards"
        try:
            return await self._request(Charge, "POST", path, body, {"Idempotency-Key": str(key)})
        except RejectedError as error:
            # 422 means that the key was used with another request: after a database restore, the card may differ.
            if error.status == 422 and (earlier := await self.look_up(key)):
                return same_charge(earlier, body)
            raise

    async def void(self, key: UUID, id_: str | None = None) -> Charge:
        _reject_foreign(id_)
        return await self._request(Charge, "POST", f"/v1/charges/{key}/void")

    async def refund(self, key: UUID, id_: str | None = None) -> Charge:
        return await self._request(Charge, "POST", f"/v1/charges/{key}/refund")

    async def refund_part(self, key: UUID, id_: str | None, refund_id: UUID, amount_cents: int) -> Charge:
        body, headers = {"amount_cents": amount_cents}, {"Idempotency-Key": str(refund_id)}
        return await self._request(Charge, "POST", f"/v1/charges/{key}/refund", body, headers)

    async def look_up(self, key: UUID, id_: str | None = None) -> Charge | None:
        try:
            return await self._read(Charge, f"/v1/charges/{key}")
        except RejectedError as error:
            if error.status == 404:
                return None
            raise

    async def disputes(self, key: UUID, id_: str | None = None) -> list[Dispute]:
        return []  # a disputed charge lists them itself

    async def pages(self, day: date) -> AsyncIterator[list[LedgerEntry]]:
        after: int | None = 0
        while after is not None:
            page = await self._read(LedgerPage, f"/v1/ledger?day={day}&after={after}&limit={PAGE}")
            yield [each.model_copy(update={"part": None}) if _is_by_hand(each) else each for each in page.entries]
            after = page.next

    async def hold(self, key: UUID, body: dict[str, Any], id_: str | None = None) -> Charge:
        return await self.charge(key, body | {"hold": True}, id_)

    async def capture(self, key: UUID, id_: str | None, amount_cents: int) -> Charge:
        _reject_foreign(id_)
        return await self._request(Charge, "POST", f"/v1/charges/{key}/capture", {"amount_cents": amount_cents})

    async def save_card(self, key: UUID, body: dict[str, Any], id_: str | None = None) -> Charge:
        return await self.charge(key, body, id_)

    async def _read[ResponseT: BaseModel](self, model: type[ResponseT], path: str) -> ResponseT:
        try:
            async with asyncio.timeout(self.read_seconds):
                return await self._request(model, "GET", path)
        except TimeoutError as error:
            raise RetryableError(f"the provider did not respond within {self.read_seconds:g} s") from error

    async def _request[ResponseT: BaseModel](
        self,
        model: type[ResponseT],
        method: str,
        path: str,
        body: object = None,
        headers: Mapping[str, str] | None = None,
    ) -> ResponseT:
        """Send a request. Raises `RejectedError` for a client error, and `RetryableError` without a valid response."""
        carried = {**(headers or {}), **tracing.headers()}
        try:
            async with self._http.request(method, path, json=body, headers=carried) as response:
                content = await response.read()
        except (aiohttp.ClientError, OSError) as error:
            raise RetryableError(f"{type(error).__name__} {error}") from error
        status = response.status
        tracing.annotate({"http.request.method": method, "url.path": path, "http.response.status_code": status})
        if status == 429:
            raise RateLimitedError.from_header("the provider responded 429", response.headers.get("Retry-After"))
        if status in (408, 425) or status >= 500:
            raise RetryableError(f"the provider responded {status}")
        if status >= 400:
            raise RejectedError(f"the provider responded {status}: {content.decode(errors='replace')[:500]}", status)
        try:
            return model.model_validate_json(content)
        except ValidationError as error:
            raise RetryableError(f"the provider's response {status} is not a {model.__name__}") from error


def _is_by_hand(entry: LedgerEntry) -> bool:
    return (entry.part or "").startswith("dashboard/")


def _reject_foreign(id_: str | None) -> None:
    """Reject a charge made at another provider. The simulator would void it, while that provider keeps the money."""
    if id_ and not id_.startswith("ch_"):
        raise RejectedError(f"{id_} was not made at the simulator: set QS_PROVIDER to its provider, then replay")
