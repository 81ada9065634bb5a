"""Charges: the wrong charge is made, or the provider's answer is misread."""

from collections import Counter
from collections.abc import Awaitable, Callable
from typing import Any
from uuid import UUID

from chassis.effects import Attempt, Effect
from faults.mutants.mutant import Singles
from faults.mutants.patching import around
from faults.mutants.victims import Hits, alias
from quicksand_payment.core import effects
from quicksand_payment.core.calls import ChargeCard, VoidCharge
from quicksand_payment.core.decision import Outcome
from quicksand_payment.core.inputs import ChargeCaptured, ChargeDeclined, ChargeVoided
from quicksand_payment.gateways.interface import Charge
from quicksand_payment.gateways.simulator import Provider

SINGLES = Singles()
Body = dict[str, Any]
Post = Callable[..., Awaitable[Charge]]


def _charged(hits: Hits, charge_instead: Callable[[Post, Provider, UUID, Body], Awaitable[Charge]]) -> None:
    """Charge a victim otherwise."""

    def charging(charge: Post) -> Post:
        async def charged(provider: Provider, key: UUID, body: Body, id_: str | None = None) -> Charge:
            if hits.order(key):
                return await charge_instead(charge, provider, key, body)
            return await charge(provider, key, body, id_)

        return charged

    around(Provider, "charge", charging)


@SINGLES.add("payment", "paid", "is charged twice", 3)
def charged_twice(hits: Hits) -> None:
    async def twice(charge: Post, provider: Provider, key: UUID, body: Body) -> Charge:
        await charge(provider, alias(key, 0), body)
        return await charge(provider, key, body)

    _charged(hits, twice)


@SINGLES.add("payment", "unanswered", "is charged once for each answer that was lost", 3)
def key_for_each_attempt(hits: Hits) -> None:
    attempts: Counter[UUID] = Counter()

    async def under_another_key(charge: Post, provider: Provider, key: UUID, body: Body) -> Charge:
        attempts[key] += 1
        return await charge(provider, alias(key, attempts[key]), body)

    _charged(hits, under_another_key)


@SINGLES.add("payment", "paid", "the shop gets half of its money", 3)
def half_charged(hits: Hits) -> None:
    async def half(charge: Post, provider: Provider, key: UUID, body: Body) -> Charge:
        return await charge(provider, key, {**body, "amount_cents": body["amount_cents"] // 2})

    _charged(hits, half)


def _answered(hits: Hits, instead: Outcome) -> None:
    """Take the provider's answer to a victim's charge for another one."""

    def settling(settle: Callable[..., Awaitable[None]]) -> Any:
        async def settled(call: effects.ProviderCall, attempt: Attempt, outcome: Outcome, session: Any) -> None:
            is_hit = call.effect is ChargeCard and hits.order(attempt.subject)
            await settle(call, attempt, instead if is_hit else outcome, session)

        return settled

    around(effects.ProviderCall, "apply_outcome", settling)


@SINGLES.add("payment", "declined", "gets tickets without paying", 3)
def declined_is_captured(hits: Hits) -> None:
    _answered(hits, ChargeCaptured())


@SINGLES.add("payment", "paid", "is charged for a cancelled order", 3)
def captured_is_declined(hits: Hits) -> None:
    _answered(hits, ChargeDeclined("no"))


@SINGLES.add("payment", "unanswered", "a charge that comes late would be taken", 3)
def refunded_instead_of_voided(hits: Hits) -> None:
    def performing(perform: Callable[..., Awaitable[object]]) -> Any:
        async def performed(provider: Provider, effect: Effect, attempt: Attempt) -> object:
            if not (isinstance(effect, VoidCharge) and hits.order(attempt.subject)):
                return await perform(provider, effect, attempt)
            await provider.refund(attempt.subject)
            return ChargeVoided()

        return performed

    around(effects, "give_back", performing)


@SINGLES.add("payment", "unanswered", "is charged after all, once the charge was called off", 3)
def charged_after_the_void(hits: Hits) -> None:
    def performing(perform: Callable[..., Awaitable[object]]) -> Any:
        async def performed(provider: Provider, effect: Effect, attempt: Attempt) -> object:
            outcome = await perform(provider, effect, attempt)
            if isinstance(effect, VoidCharge) and hits.order(attempt.subject):
                body = {"amount_cents": 2500, "currency": "EUR", "payment_token": "tok_ok"}
                await provider.charge(alias(attempt.subject, 0), body)
            return outcome

        return performed

    around(effects, "give_back", performing)
