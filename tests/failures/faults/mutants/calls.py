"""Calls to the outside world: for each kind a mutant that never asks for it, and one that only pretends to make it."""

from collections.abc import Callable, Mapping
from typing import Any

from chassis.effects import Attempt, Effect, Performer, request
from faults.mutants.mutant import Mutant, Scenario
from faults.mutants.patching import around, everywhere
from faults.mutants.victims import name_of, of_order
from quicksand_email.effects import MailSender
from quicksand_email.outcomes import MailAccepted
from quicksand_payment.core.calls import FIRST_CALLS, LATER_CALLS
from quicksand_payment.core.effects import ProviderCall
from quicksand_payment.core.inputs import ChargeCaptured, ChargeRefunded, ChargeVoided

SERVICES = ("payment", "notification")
UNUSED = ("refund_part", "note", "hold", "capture", "save_card")  # by the shop

# How a customer comes to each kind of call, what its absence means, and the answer it is pretended to have had.
CALLS: Mapping[str, tuple[Scenario, str, object]] = {
    "charge": ("paid", "is never charged", ChargeCaptured()),
    "void": ("unanswered", "is charged for a cancelled order", ChargeVoided()),
    "refund": ("returned", "gets no money back", ChargeRefunded()),
    "check": ("confirmed", "has confirmed in time, and the order expires", None),
    "mail": ("paid", "gets no mail", MailAccepted()),
}
NAMED: Mapping[str, Mapping[str, tuple[int, ...]]] = {
    "no-call": {"charge": (16,), "void": (3,), "refund": (3,), "check": (12,), "mail": (16,)},
    "pretended": {**dict.fromkeys(CALLS, (3, 5)), "check": (12,)},
}


def mutants() -> list[Mutant]:
    """All of them, by the services' performers. Raises `KeyError` for a kind that nobody has said how to come to."""
    return [
        Mutant(f"{how}.{kind}", service, CALLS[kind][0], CALLS[kind][1], NAMED[how][kind])
        for service in SERVICES
        for kind in _performers(service)
        if kind not in UNUSED
        for how in NAMED
    ]


def _performers(service: str) -> dict[str, type[Performer[Any, Any]]]:
    """The service's, by their kinds of effect."""
    if service == "notification":
        return {"mail": MailSender}
    return {each.kind: ProviderCall for each in (*FIRST_CALLS.values(), *LATER_CALLS)}


def install(service: str) -> None:
    """Let the victims' calls not be made."""
    if service not in SERVICES:
        return
    everywhere(service, request, _asking)
    for performer in {*_performers(service).values()}:
        around(performer, "perform", _pretending)


def _asking(ask: Callable[..., None]) -> Callable[..., None]:
    def asked(session: Any, row: Any, effect: Effect, **options: Any) -> None:
        if name_of(row.customer) != f"no-call.{effect.kind}":
            ask(session, row, effect, **options)

    return asked


def _pretending(perform: Callable[..., Any]) -> Callable[..., Any]:
    async def pretended(performer: Any, effect: Effect, attempt: Attempt) -> Any:
        if of_order(attempt.subject) == f"pretended.{effect.kind}":
            return CALLS[effect.kind][2]
        return await perform(performer, effect, attempt)

    return pretended
