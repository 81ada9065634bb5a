"""The page of the customer's bank, where a person confirms or rejects a charge (3-D Secure).

Knowing a charge's id is the only authorization. Faults do not affect the bank.
"""

from collections.abc import Mapping
from html import escape
from importlib.resources import files
from string import Template

from starlette.requests import Request
from starlette.responses import HTMLResponse, JSONResponse, RedirectResponse, Response
from starlette.routing import Route

from chassis.values import amount
from provider import charges
from provider.charges import Charge, Status
from provider.ledger import Ledger
from provider.problems import Problem
from provider.processor import Processor
from provider.requests import Decision, is_form, read_form, read_json

PAGE = Template((files("provider") / "bank.html").read_text(encoding="utf-8"))
HEADERS = {
    "Cache-Control": "no-store",
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "no-referrer",
    "Content-Security-Policy": (
        "default-src 'none'; style-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'"
    ),
}
FORM = """<form method="post" class="row">
<button name="confirmed" value="true">Confirm</button>
<button name="confirmed" value="false" class="plain">Reject</button>
</form>"""
RETURN = "<p>You can close this tab and return to the shop.</p>"
TEXTS: Mapping[Status, tuple[str, str]] = {
    Status.REQUIRES_ACTION: ("Confirm your payment", "The shop wants to charge {amount} to your card."),
    Status.CAPTURED: ("Payment confirmed", "Your card was charged {amount}."),
    Status.DECLINED: ("Payment rejected", "The payment of {amount} was rejected. Your card was not charged."),
    Status.VOIDED: ("Payment cancelled", "The shop cancelled the payment of {amount}. It costs you nothing."),
    Status.REFUND_PENDING: ("Refund pending", "The shop is refunding your payment of {amount}."),
    Status.REFUND_FAILED: ("Refund failed", "The refund of {amount} failed. The shop has to request it again."),
    Status.REFUNDED: ("Payment refunded", "The shop refunded your payment of {amount}."),
    Status.AUTHORIZED: ("Amount reserved", "The shop has reserved {amount} on your card."),
    Status.EXPIRED: ("Reservation expired", "The reservation of {amount} has expired. It costs you nothing."),
    Status.SAVED: ("Card saved", "The shop has saved your card for later payments."),
}
TO_HOLD = ("Confirm your payment", "The shop wants to reserve {amount} on your card.")
TO_SAVE = ("Confirm your card", "The shop wants to save your card for later payments.")


class Bank:
    """The endpoints of the bank's page. A charge that needs confirmation links to them in its `action.url`."""

    def __init__(self, ledger: Ledger, processor: Processor) -> None:
        self._ledger = ledger
        self._processor = processor

    def routes(self) -> list[Route]:
        return [Route("/bank/{id}", self.show, methods=["GET"]), Route("/bank/{id}", self.decide, methods=["POST"])]

    async def show(self, request: Request) -> Response:
        """Show the confirmation form, or the charge's outcome."""
        return self._page(request)

    async def decide(self, request: Request) -> Response:
        """Record the decision, sent as JSON or as a form. Respond with 409 after a void or the opposite decision."""
        if not is_form(request):
            charge = await self._decide(request, await read_json(request, Decision))
            return JSONResponse({"id": charge.id, "status": charge.status})
        try:
            charge = await self._decide(request, await read_form(request, Decision))
        except Problem as problem:
            return self._page(request, problem)
        return RedirectResponse(f"/bank/{charge.id}", 303)  # so that a reload does not submit the form again

    async def _decide(self, request: Request, decision: Decision) -> Charge:
        charge = self._ledger.find_challenged(request.path_params["id"])
        if charge is None:
            raise Problem(404, "no charge that needs confirmation has this id")
        step = charges.confirm if decision.confirmed else charges.reject
        return (await self._processor.record_and_notify(charge.key, step)).charge

    def _page(self, request: Request, problem: Problem | None = None) -> Response:
        charge = self._ledger.find_challenged(request.path_params["id"])
        if charge is None:
            return _html(404, "Payment not found", "This link belongs to no payment.", RETURN)
        title, text = TEXTS[charge.status]
        if charge.status is Status.REQUIRES_ACTION and (charge.held_cents or not charge.amount_cents):
            title, text = TO_HOLD if charge.held_cents else TO_SAVE
        rest = FORM if charge.status is Status.REQUIRES_ACTION else RETURN
        if problem:
            rest = f'<p class="bad" role="alert">Your decision was not recorded: {escape(problem.detail)}.</p>\n{rest}'
        money = amount(charge.amount_cents, charge.currency or "")
        return _html(problem.status if problem else 200, title, text.format(amount=money), rest)


def _html(status: int, title: str, text: str, markup: str) -> Response:
    return HTMLResponse(PAGE.substitute(title=escape(title), text=escape(text), markup=markup), status, HEADERS)
