"""The route for one sender's webhooks: size limit, signature, parsing, then one transaction.

Unlike the chassis' usual `ServiceRoute`, this route does not open its transaction first. So a request costs no database
connection until its signature is verified.
"""

import asyncio
from collections.abc import Awaitable, Callable
from http import HTTPStatus
from uuid import UUID
from weakref import WeakValueDictionary

from fastapi import APIRouter, Request
from fastapi.responses import JSONResponse
from pydantic import ValidationError
from sqlalchemy.exc import IntegrityError
from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect

from chassis.data import Cause, Database, DomainError, Transaction
from chassis.http.dependencies import shared_of
from chassis.http.failures import RETRY_KEY
from chassis.http.metrics import TRANSACTION_RETRIES
from chassis.http.middleware import OWN_BODY_LIMIT
from chassis.http.problems import MAX_MESSAGE, problem, shortened
from chassis.telemetry import bound, get_logger
from chassis.telemetry.metrics import preset
from chassis.values import printable
from chassis.webhooks import inbox, metrics
from chassis.webhooks.senders import Delivery, Sender, SignatureError
from chassis.webhooks.settings import WebhookSettings
from chassis.webhooks.slots import Slots

Handler = Callable[[Delivery, Transaction], Awaitable[None]]

# The limit of concurrent transactions, so that stalled deliveries cannot use up the API's connection pool.
CONCURRENCY = 4
BODY_SECONDS = 5.0  # the timeout for receiving the body
HANDLE_SECONDS = 8.0  # the timeout for queueing, handling and retries together; the load balancer waits 10 s
# The errors that parsing a sender's JSON raises if it has an unexpected shape.
MALFORMED = (ValueError, LookupError, TypeError, AttributeError, OverflowError, RecursionError)
NO_SECRET = "this service has no signing secret for webhooks; set QS_WEBHOOK_SECRET"  # noqa: S105  a message


def webhook_router(path: str, settings: WebhookSettings, sender: Sender, handle: Handler) -> APIRouter:
    """Return a router for `Http` that receives one sender's webhooks at `POST path`.

    `await handle(delivery, transaction)` runs for each authentic `Delivery`, in any order. The handler's changes are
    committed once, before the response 200. The handler is retried after a transient database error. If it raises, or
    the delivery takes more than 8 s, the response is 500 or 503, so that the sender retries.
    """
    receiver = Receiver(settings, sender, handle)

    async def receive_webhook(request: Request) -> JSONResponse:
        return await receiver.respond(request)

    setattr(receive_webhook, OWN_BODY_LIMIT, True)
    router = APIRouter()
    router.add_api_route(path, receive_webhook, methods=["POST"])
    return router


class RejectionError(Exception):
    """A request is rejected before its transaction. `result` is the metric's label."""

    def __init__(self, status: int, result: str, detail: str) -> None:
        super().__init__(detail)
        self.status, self.result = status, result


class Receiver:
    def __init__(self, settings: WebhookSettings, sender: Sender, handle: Handler) -> None:
        self._settings = settings
        self._sender = sender
        self._handle = handle
        self._slots = Slots(CONCURRENCY)
        self._subjects = WeakValueDictionary[UUID, asyncio.Lock]()
        preset(metrics.WEBHOOKS_TOTAL, [sender.name], metrics.RESULTS)

    async def respond(self, request: Request) -> JSONResponse:
        result = "failed"
        try:
            result = await self._receive(request)
        except RejectionError as error:
            result = error.result
            return problem(error.status, str(error))
        finally:
            metrics.WEBHOOKS_TOTAL.labels(self._sender.name, result).inc()
        return JSONResponse({"result": result})

    async def _receive(self, request: Request) -> str:
        # Failures with the same retry key count once, so a bug in the sender's `verify` or `read` does not mark this
        # instance as faulty.
        setattr(request.state, RETRY_KEY, self._sender.name)
        if not (secrets := self._settings.secrets()):
            raise RejectionError(403, "unconfigured", NO_SECRET)
        headers, body = dict(request.headers), await self._body(request)
        self._verify(headers, body, secrets)
        try:
            if (delivery := self._sender.read(headers, body)) is None:
                return "ignored"
            id_ = inbox.id_of(self._sender.name, delivery)
        except MALFORMED as error:
            get_logger().warning("a signed webhook is malformed", sender=self._sender.name, error=type(error).__name__)
            raise RejectionError(400, "malformed", f"this webhook cannot be accepted: {_reason(error)}") from None
        setattr(request.state, RETRY_KEY, delivery.subject)
        with bound(sender=self._sender.name, delivery=printable(delivery.id), subject=delivery.subject):
            # Queue the deliveries about one row (`subject`) here. In the database, each would hold a connection while
            # it waits.
            turn = self._subjects.setdefault(delivery.subject, asyncio.Lock())
            try:
                async with asyncio.timeout(HANDLE_SECONDS), turn, self._slots.slot(delivery.subject):
                    return await self._commit(request, id_, delivery, body)
            except (DomainError, HTTPException, IntegrityError) as error:
                if isinstance(error, DomainError) and error.status >= HTTPStatus.INTERNAL_SERVER_ERROR:
                    raise
                # Respond with 500, because some senders do not retry a 4xx.
                raise RuntimeError("a webhook's handler has rejected it") from error

    async def _body(self, request: Request) -> bytes:
        limit = self._settings.max_bytes
        oversized = RejectionError(413, "oversized", f"a webhook's body may have at most {limit} bytes")
        if int(request.headers.get("content-length", 0)) > limit:
            raise oversized
        body = bytearray()
        try:
            async with asyncio.timeout(BODY_SECONDS):
                async for chunk in request.stream():
                    if len(body) + len(chunk) > limit:
                        raise oversized
                    body += chunk
        except TimeoutError:
            raise RejectionError(408, "unverified", f"the body did not arrive within {BODY_SECONDS:g} s") from None
        except ClientDisconnect:
            raise RejectionError(400, "unverified", "the body is incomplete") from None
        return bytes(body)

    def _verify(self, headers: dict[str, str], body: bytes, secrets: list[str]) -> None:
        reasons = []
        for secret in secrets:
            try:
                self._sender.verify(headers, body, secret, self._settings.tolerance_seconds)
            except SignatureError as error:
                reasons.append(str(error))
            else:
                return
        raise RejectionError(403, "unverified", printable("; ".join(dict.fromkeys(reasons))))

    async def _commit(self, request: Request, id_: UUID, delivery: Delivery, body: bytes) -> str:
        database, cause = shared_of(request).get(Database), Cause.new(request.state.correlation_id)
        async for attempt in database.retrying(database.systemic_seconds, idempotent=True):  # by the inbox
            with attempt:
                if attempt.retry_state.attempt_number > 1:
                    TRANSACTION_RETRIES.labels("http").inc()
                async with database.command(cause) as transaction:
                    first = await inbox.first_id(database, transaction, id_, body)
                    if fresh := await inbox.record(transaction, first, self._sender.name, delivery, body):
                        transaction.needs_tenant = True
                        async with transaction.atomic():
                            await self._handle(delivery, transaction)
                return "handled" if fresh else "duplicate"
        raise AssertionError("retrying() returns or raises")


def _reason(error: Exception) -> str:
    if isinstance(error, ValidationError):
        first = error.errors()[0]
        reason = f"{'.'.join(map(str, first['loc'])) or 'body'}: {first['msg']}"
    else:
        reason = f"it lacks {error}" if isinstance(error, KeyError) else str(error)
    return shortened(printable(reason), MAX_MESSAGE)
