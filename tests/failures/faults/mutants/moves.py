"""Moves: for each transition in the state tables a mutant that does not make it."""

import re
from collections.abc import Callable, Mapping
from functools import partial
from typing import Any

from sqlalchemy import inspect

import order.events as order
import quicksand_payment.core.inputs as payment
from chassis.data.changes import APPLIED
from chassis.data.transitions import Table
from chassis.engines import modules
from faults.mutants.mutant import Mutant, Scenario
from faults.mutants.patching import around
from faults.mutants.victims import name_of, of_order
from order.models import TRANSITIONS as ORDER
from quicksand_email.inputs import MailRequested, ResendRequested
from quicksand_email.models import TRANSITIONS as NOTIFICATION
from quicksand_email.outcomes import MailAccepted, MailRefused
from quicksand_payment.models import TRANSITIONS as PAYMENT

TABLES: Mapping[str, Table] = {"order": ORDER, "payment": PAYMENT, "notification": NOTIFICATION}
CAPITAL = re.compile(r"(?<!^)(?=[A-Z])")

Move = tuple[str, str | None, type]

# How a customer comes to the move, and who must notice that it was not made. A new move needs a line here.
MOVES: Mapping[Move, tuple[Scenario, str, tuple[int, ...]]] = {
    ("order", "pending", order.PaymentCaptured): ("paid", "paid in time, and the order expires", (10,)),
    ("order", "pending", order.PaymentDeclined): (
        "declined",
        "told that the order expired: the card was declined",
        (10,),
    ),
    ("order", "pending", order.PaymentActionRequired): ("abandoned", "is never asked to confirm", (10, 12)),
    ("order", "pending", order.DeadlinePassed): ("expired", "stock is kept for an order that nobody will pay", (2,)),
    ("order", "pending", order.CancelRequested): ("withdrawn", "has cancelled, and is charged", (12,)),
    ("order", "confirmed", order.CancelRequested): ("returned", "has cancelled, and gets no money back", (12,)),
    ("order", "confirmed", order.PaymentRefunded): ("refunded by hand", "keeps the tickets and the money", (3,)),
    ("order", "confirmed", order.PaymentChargedBack): ("charged back", "keeps the tickets and the money", (3,)),
    ("payment", "captured", payment.RefundedInParts): ("refunded by hand", "keeps the tickets and the money", (3,)),
    ("payment", None, payment.ChargeRequested): ("paid", "is never charged, and the order expires", (10,)),
    ("payment", None, payment.CancelRequested): ("overtaken", "is charged for a cancelled order", (3,)),
    ("payment", "pending", payment.ChargeCaptured): ("paid", "is charged, and the order expires", (16,)),
    ("payment", "pending", payment.ChargeDeclined): (
        "declined",
        "waits for an answer until the order expires",
        (16,),
    ),
    ("payment", "pending", payment.ChargeGivenUp): ("unanswered", "is charged, and the order expires", (16,)),
    ("payment", "pending", payment.CancelRequested): ("withdrawn", "is charged for a cancelled order", (3,)),
    ("payment", "voiding", payment.ChargeVoided): ("unanswered", "waits for an answer until the order expires", (3,)),
    ("payment", "captured", payment.CancelRequested): ("returned", "gets no money back", (3,)),
    ("payment", "refunding", payment.ChargeRefunded): ("returned", "is never told of the refund", (3,)),
    ("payment", "pending", payment.ActionRequired): ("abandoned", "is never asked to confirm", (16,)),
    ("payment", "requires_action", payment.ChargeCaptured): ("confirmed", "has paid, and the order expires", (12,)),
    ("payment", "requires_action", payment.ChargeDeclined): ("rejected", "waits until the order expires", (12,)),
    ("payment", "requires_action", payment.CancelRequested): ("abandoned", "can still pay for an expired order", (3,)),
    ("payment", "voiding", payment.RefundPending): ("voided slowly", "waits until the order expires", (3,)),
    ("payment", "refund_pending", payment.ChargeRefunded): ("refunded slowly", "is never told of the refund", (3,)),
    ("payment", "refund_pending", payment.RefundFailed): ("refund fails", "gets no money back", (3,)),
    ("notification", None, MailRequested): ("paid", "gets no mail", (5,)),
    ("notification", "waiting", MailAccepted): ("paid", "the mail counts as not sent", (5,)),
    ("notification", "waiting", MailRefused): (
        "refused",
        "nobody learns that the mail was refused",
        (5,),
    ),
}
ENDLESS = {("order", "pending", order.DeadlinePassed)}
# Without these nobody is worse off.
HARMLESS = {
    ("payment", "pending", payment.DeadlinePassed),  # the order's cancellation calls off the uncharged payment
    ("payment", "refunding", payment.RefundPending),  # the check after the refund's webhook ends the payment
}
# No customer and no simulator leads to these. The services' own tests make them.
UNREACHABLE = {
    ("notification", "failed", ResendRequested),
    ("payment", "pending", payment.ChargeCreated),
    ("payment", "requires_action", payment.ChargeGivenUp),
    *(("payment", state, payment.RefundFailed) for state in ("voiding", "voided", "refunding", "refunded")),
    *(("payment", state, payment.RefundPending) for state in ("voided", "refunded")),
    # The shop makes no holds, and saves no cards.
    *(("payment", None, each) for each in (payment.HoldRequested, payment.SaveCardRequested)),
    *(("payment", state, each) for state, each in PAYMENT if each in (payment.HoldAuthorized, payment.CardSaved)),
    *(("payment", state, each) for state, each in PAYMENT if state == "authorized"),
}


def declared() -> list[Move]:
    """Every move that the services declare, but the harmless and the unreachable ones."""
    return [
        (service, state, event)
        for service, table in TABLES.items()
        for (state, event), verdict in table.items()
        if isinstance(verdict, str) and (service, state, event) not in HARMLESS | UNREACHABLE
    ]


def name(service: str, state: str | None, event: type) -> str:
    """The mutant's: `no-move.order.pending.payment-captured`."""
    return f"no-move.{service}.{state or 'none'}.{CAPITAL.sub('-', event.__name__).lower()}"


def mutants() -> list[Mutant]:
    """One for each of `MOVES`. test_mutants.py fails for a declared move that is missing there."""
    return [
        Mutant(name(*move), move[0], scenario, harm, named, endless=move in ENDLESS)
        for move, (scenario, harm, named) in MOVES.items()
    ]


def install(service: str) -> None:
    """Let the victims' rows stay as they are."""
    [models] = modules(service, "models")
    around(getattr(models, service.capitalize()), "apply", partial(_staying, service))


def _staying(service: str, move: Callable[..., bool]) -> Callable[..., bool]:
    def moved(row: Any, event: object, session: Any) -> bool:
        victim = name_of(row.customer) or of_order(row.subject)
        if victim != name(service, row.status, type(event)):
            return move(row, event, session)
        if isinstance(event, payment.ChargeRequested):
            row.kind = event.kind  # so that the handler takes the request for a duplicate
            inspect(row).info[APPLIED] = True  # as `apply` does, so that the chassis accepts the unsaved draft
        return False

    return moved
