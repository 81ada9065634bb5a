"""The simulated card provider's API. A command is parsed, exposed to injected faults, and recorded in the ledger."""

from dataclasses import replace
from functools import partial
from typing import Any, Literal

from prometheus_client import CONTENT_TYPE_LATEST, generate_latest
from starlette.applications import Starlette
from starlette.exceptions import HTTPException
from starlette.middleware import Middleware
from starlette.middleware.cors import CORSMiddleware
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from chassis.telemetry import get_logger
from chassis.values import amount
from provider import charges
from provider.bank import Bank
from provider.charges import Charge, Status, Step
from provider.connection import hang_up
from provider.faults import REGISTRY, FaultInjector, Faults, InjectedFault
from provider.ledger import Ledger, LoggedRequest
from provider.problems import Problem, handle_defect, handle_problem, handle_routing
from provider.processor import Processor
from provider.requests import (
    CardRequest,
    ChargeRequest,
    ChargesQuery,
    DisputeRequest,
    Keys,
    LedgerQuery,
    LogQuery,
    RefundRequest,
    read_json,
    read_query,
    validate_key,
)
from simulator import page
from simulator.expiry import Expiry

LOCALHOST_ORIGIN = r"http://(localhost|127\.0\.0\.1)(:\d+)?"


class Api:
    """The endpoints. Faults affect only the merchant's calls, so that operators can always reach the ledger."""

    def __init__(self, ledger: Ledger, injector: FaultInjector, processor: Processor, public_url: str) -> None:
        self._ledger = ledger
        self._injector = injector
        self._expiry = Expiry(lambda: injector.set_faults(Faults()))
        self._processor = processor
        self._public_url = public_url

    def routes(self) -> list[Route]:
        return [
            Route("/v1/charges", self.charge, methods=["POST"]),
            Route("/v1/cards", self.save_card, methods=["POST"]),
            Route("/v1/charges/{key}", self.look_up, methods=["GET"]),
            Route("/v1/charges/{key}/void", self.void, methods=["POST"]),
            Route("/v1/charges/{key}/capture", self.capture, methods=["POST"]),
            Route("/v1/charges/{key}/refund", self.refund, methods=["POST"]),
            Route("/v1/dashboard/charges/{key}/refund", self.refund_by_hand, methods=["POST"]),
            Route("/v1/dashboard/charges/{key}/capture", self.capture_by_hand, methods=["POST"]),
            Route("/v1/dashboard/charges/{key}/dispute", self.dispute, methods=["POST"]),
            Route("/v1/ledger", self.read_ledger, methods=["GET"]),
            Route("/v1/ledger/charges", self.read_charges, methods=["GET"]),
            Route("/v1/ledger/search", self.search, methods=["POST"]),
            Route("/v1/requests", self.read_requests, methods=["GET"]),
            Route("/faults", self.show_faults, methods=["GET"]),
            Route("/faults", self.set_faults, methods=["PUT"]),
            Route("/metrics", self.show_metrics, methods=["GET"]),
            Route("/healthz", self.health, methods=["GET"]),
        ]

    async def charge(self, request: Request, model: type[ChargeRequest] = ChargeRequest) -> Response:
        """Create a charge: 201 for a new one (even if declined), 200 with the current state for a replay."""
        key = validate_key(request.headers.get("idempotency-key"), "Idempotency-Key")
        try:
            body = await read_json(request, model)  # read first, so that a disconnect cannot abort the charge
        except Problem as problem:
            await self._ledger.log_rejection(LoggedRequest(key, "charge"), problem)
            raise
        logged = LoggedRequest(key, "charge", body.amount_cents, body.currency, body.payment_token)
        await self._inject_faults(logged)
        wanted = body.of(key)
        if self._injector.should_decline():
            logged, wanted = replace(logged, fault="decline_rate"), replace(wanted, decline_reason="card_declined")
        return await self._record(request, logged, charges.charge(wanted))

    async def save_card(self, request: Request) -> Response:
        return await self.charge(request, CardRequest)

    async def capture(self, request: Request) -> Response:
        """Capture a hold, once. The response shows whether that has worked, and with which amount."""
        cents = (await read_json(request, RefundRequest, optional=True)).amount_cents
        return await self._change(request, "capture", partial(charges.capture, amount_cents=cents), cents or 0)

    async def void(self, request: Request) -> Response:
        """Void a charge. After the 200 the charge keeps no money and never will, though a refund may be pending."""
        return await self._change(request, "void", partial(charges.void, slow=self._injector.slow_refund()))

    async def refund(self, request: Request) -> Response:
        """Refund a charge, partially if the body has an amount. After the 200 the refund is done or pending."""
        cents = (await read_json(request, RefundRequest, optional=True)).amount_cents
        slow = self._injector.slow_refund()
        if cents is None:
            return await self._change(request, "refund", partial(charges.refund, slow=slow))
        key = validate_key(request.headers.get("idempotency-key", request.path_params["key"]), "Idempotency-Key")
        step = partial(charges.refund_part, key=key, amount_cents=cents, slow=slow)
        return await self._change(request, "refund", step, cents)

    async def refund_by_hand(self, request: Request) -> Response:
        """Refund as a person does. The merchant learns of it only by a webhook."""
        cents = (await read_json(request, RefundRequest, optional=True)).amount_cents
        key, step = validate_key(request.path_params["key"], "key"), partial(charges.refund_by_hand, amount_cents=cents)
        return self._show((await self._processor.record_and_notify(key, step)).charge)

    async def capture_by_hand(self, request: Request) -> Response:
        """Capture a hold as a person does. The merchant learns of it only by a webhook."""
        cents = (await read_json(request, RefundRequest, optional=True)).amount_cents
        key, step = validate_key(request.path_params["key"], "key"), partial(charges.capture, amount_cents=cents)
        return self._show((await self._processor.record_and_notify(key, step)).charge)

    async def dispute(self, request: Request) -> Response:
        """Play the customer's bank in a dispute. The merchant learns of it only by a webhook."""
        step = partial(charges.dispute, status=(await read_json(request, DisputeRequest)).status)
        key = validate_key(request.path_params["key"], "key")
        return self._show((await self._processor.record_and_notify(key, step)).charge)

    async def look_up(self, request: Request) -> Response:
        """Return the charge, or 404 if no charge has this key."""
        key = validate_key(request.path_params["key"], "key")
        await self._injector.apply_general_faults()
        charge = self._ledger.find(key)
        if charge is None:
            raise Problem(404, "no charge has this key")
        return self._show(charge)

    async def read_ledger(self, request: Request) -> Response:
        """Return a page of the ledger. Pass `next` as `after` to get the following page; at the end `next` is null."""
        query = read_query(request, LedgerQuery)
        after = query.after or (self._ledger.last_before("ledger", query.since) if query.since else 0)
        return _page("entries", self._ledger.page(after, query.limit + 1, query.day), query.limit)

    async def search(self, request: Request) -> Response:
        """Return the ledger entries, logged requests and charges of up to 1,000 keys."""
        return JSONResponse(self._ledger.search((await read_json(request, Keys)).keys))

    async def read_charges(self, request: Request) -> Response:
        """Return a page of charges. Unlike the ledger, this also shows pending confirmations and unfinished refunds."""
        query = read_query(request, ChargesQuery)
        return _page("charges", self._ledger.charges(query.after, query.limit + 1), query.limit, "key")

    async def read_requests(self, request: Request) -> Response:
        """Return a page of the request log, paged like the ledger. `amount` is formatted for display."""
        query = read_query(request, LogQuery)
        after = query.after or (self._ledger.last_before("requests", query.since) if query.since else 0)
        rows = self._ledger.requests(after, query.limit + 1)
        return _page("requests", [{**row, "amount": _format_amount(row)} for row in rows], query.limit)

    async def show_faults(self, _: Request) -> Response:
        return JSONResponse(self._injector.faults.model_dump())

    async def set_faults(self, request: Request) -> Response:
        """Replace the active faults; omitted ones end. With `?seconds=`, all of them expire after that time."""
        faults = await read_json(request, Faults)
        try:
            self._expiry.set(request.query_params.get("seconds"))
        except ValueError as error:
            raise Problem(422, str(error), "seconds") from None
        self._injector.set_faults(faults)
        get_logger().info("faults set", **self._injector.faults.model_dump())
        return await self.show_faults(request)

    async def show_metrics(self, _: Request) -> Response:
        return Response(generate_latest(REGISTRY), media_type=CONTENT_TYPE_LATEST)

    async def health(self, _: Request) -> Response:
        """Respond with 200, even while the fault `down` is active."""
        return JSONResponse({"status": "ok"})

    async def _change(
        self, request: Request, command: Literal["capture", "void", "refund"], step: Step, cents: int = 0
    ) -> Response:
        logged = LoggedRequest(validate_key(request.path_params["key"], "key"), command, cents)
        await self._inject_faults(logged)
        return await self._record(request, logged, step)

    async def _inject_faults(self, logged: LoggedRequest) -> None:
        """Apply the faults that strike before any money moves. Log and raise the fault that fails the request."""
        try:
            await self._injector.apply_general_faults()
            if logged.command == "refund":
                self._injector.apply_refund_faults()
            if logged.payment_token is not None:
                await self._injector.apply_test_token(logged.payment_token, logged.key)
        except InjectedFault as injected:
            await self._ledger.log_rejection(replace(logged, fault=injected.fault), injected)
            raise

    async def _record(self, request: Request, logged: LoggedRequest, step: Step) -> Response:
        """Apply the step to the charge and respond, unless an injected fault drops the response."""
        lose_response = self._injector.should_lose_response(logged.payment_token, logged.key)
        if lose_response:
            logged = replace(logged, fault="lost_answer_rate")
        outcome = await self._processor.request(logged, step)
        if lose_response:
            await hang_up(request)
        return self._show(outcome.charge, outcome.http_status)

    def _show(self, charge: Charge, status: int = 200) -> Response:
        action = {"url": f"{self._public_url}/bank/{charge.id}"} if charge.status is Status.REQUIRES_ACTION else None
        return JSONResponse({**charge.document(), "action": action}, status)


def create_app(ledger: Ledger, injector: FaultInjector, processor: Processor, public_url: str) -> Starlette:
    """Build the app: the API, the provider's page, and the bank's page, which browsers reach at `public_url`."""
    api, bank = Api(ledger, injector, processor, public_url), Bank(ledger, processor)
    return Starlette(
        routes=[*api.routes(), *bank.routes(), *page("provider")],
        exception_handlers={Problem: handle_problem, HTTPException: handle_routing, Exception: handle_defect},
        # Pages served from localhost may switch the faults.
        middleware=[Middleware(CORSMiddleware, allow_origin_regex=LOCALHOST_ORIGIN, allow_methods=["GET", "PUT"])],
    )


def _page(name: str, rows: list[dict[str, Any]], limit: int, cursor: str = "n") -> Response:
    """Respond with the first `limit` rows, and with the cursor of the next page if there are more."""
    return JSONResponse({name: rows[:limit], "next": rows[limit - 1][cursor] if len(rows) > limit else None})


def _format_amount(logged: dict[str, Any]) -> str | None:
    return amount(logged["amount_cents"], logged["currency"]) if logged["currency"] else None
