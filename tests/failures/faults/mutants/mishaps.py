"""What has to happen to an order so that its mutant can show: an event that is late, a provider that fails.

None of it breaks a promise: the same befalls orders that no mutant harms, and `verify` says nothing about them.
"""

from collections.abc import Awaitable, Callable
from typing import Any
from uuid import UUID

from starlette.responses import Response

from chassis.data.database import Transaction
from chassis.effects import Attempt, RetryableError
from chassis.http import routes
from chassis.http.attempts import Attempts
from chassis.messaging.consuming import handling
from chassis.messaging.consuming.handling import Consumer
from chassis.messaging.events import Envelope
from chassis.resilience.breaker import Breaker
from chassis.webhooks import Delivery
from faults.mutants.patching import around, relayed
from faults.mutants.victims import name_of, of_order, remember
from order.models import Order
from quicksand_email.mail import DeferredError, Mailer
from quicksand_email.message import Mail
from quicksand_payment.core import effects, handlers
from quicksand_payment.core.calls import ChargeCard
from quicksand_payment.gateways.interface import Gateway

HELD_BACK = ("withdrawn", "expired")
PLACED, CANCELLED = "order.placed.v1", "order.cancelled.v1"

ScenarioOf = Callable[[UUID], str | None]


def install(service: str, scenarios: dict[str, str]) -> None:
    """`scenarios`: what befalls the orders of each mutant's victims."""

    def scenario(order_id: UUID) -> str | None:
        return scenarios.get(of_order(order_id))

    if service == "order":
        _learn_from_placing()
        _hold_back(scenario)
    else:
        around(handling, "handle_one", _learning)
    if service == "payment":
        # Each victim's charge must reach the provider, although the others' charges and voids fail.
        around(Breaker, "_tripped", lambda _: lambda _: False)
        _keep_waiting(scenario)
        _lose_responses(scenario)
        _lose_webhooks(scenario)
    if service == "notification":
        _defer(scenarios)


def _learn_from_placing() -> None:
    def placing(place: Callable[..., Awaitable[Order]]) -> Any:
        async def placed(
            transaction: Transaction, id_: UUID, wanted: dict[str, int], *, customer: str, **rest: Any
        ) -> Order:
            remember(id_, customer)
            return await place(transaction, id_, wanted, customer=customer, **rest)

        return staticmethod(placed)

    around(Order, "place", placing)


def _learning(handle: Callable[..., Awaitable[None]]) -> Any:
    async def handled(consumer: Consumer, transaction: Transaction, envelope: Envelope) -> None:
        remember(envelope.subject, envelope.data.get("customer"))
        await handle(consumer, transaction, envelope)

    return handled


def _hold_back(scenario: ScenarioOf) -> None:
    """The broker takes such an order's first event only when its next one is there, or when it was to be cancelled."""
    asked_to_cancel: set[str] = set()

    def attempting(attempt: Callable[..., Awaitable[Response]]) -> Any:
        async def attempted(attempts: Attempts, *rest: Any) -> Response:
            response, request = await attempt(attempts, *rest), attempts.request
            if request.url.path.endswith("/cancel"):
                asked_to_cancel.add(request.path_params["order_id"])
            return response

        return attempted

    def sent(events: list[Any]) -> list[Any]:
        first, befallen = events[0], scenario(events[0].subject)
        alone = first.type == PLACED and len(events) == 1
        if befallen == "overtaken":  # a pass may have read the outbox just before the cancellation was committed
            return [] if alone else events[::-1]
        return [] if befallen in HELD_BACK and alone and str(first.subject) not in asked_to_cancel else events

    around(routes, "run_alone", attempting)
    relayed(sent)


def _keep_waiting(scenario: ScenarioOf) -> None:
    """The provider asks for patience with the charge of an order that is cancelled while it is pending, until it is."""
    heard: set[UUID] = set()

    def listening(handle: Callable[..., Awaitable[None]]) -> Any:
        async def handled(consumer: Consumer, transaction: Transaction, envelope: Envelope) -> None:
            await handle(consumer, transaction, envelope)
            if envelope.type == CANCELLED:
                heard.add(envelope.subject)

        return handled

    def performing(perform: Callable[..., Awaitable[Any]]) -> Any:
        async def performed(provider: Gateway, effect: ChargeCard, attempt: Attempt) -> Any:
            if scenario(attempt.subject) == "withdrawn" and attempt.subject not in heard:
                raise RetryableError("try again", alive=True)
            return await perform(provider, effect, attempt)

        return performed

    around(handling, "handle_one", listening)
    around(effects, "charge", performing)


def _lose_responses(scenario: ScenarioOf) -> None:
    """The provider takes the money, and the charge is given up. Unlike the provider's own fault, it spares the void."""

    def performing(perform: Callable[..., Awaitable[Any]]) -> Any:
        async def performed(provider: Gateway, effect: ChargeCard, attempt: Attempt) -> Any:
            outcome = await perform(provider, effect, attempt)
            if scenario(attempt.subject) == "voided slowly":
                raise RetryableError("the response was lost", alive=True)
            return outcome

        return performed

    around(effects, "charge", performing)


def _defer(scenarios: dict[str, str]) -> None:
    """The mail server puts off the first mail to a recipient. Unlike the simulator's fault, it spares the others."""
    known: set[str] = set()

    def sending(send: Callable[..., Awaitable[Any]]) -> Any:
        async def sent(mailer: Mailer, mail: Mail) -> Any:
            if scenarios.get(name_of(mail.recipient)) == "deferred" and mail.recipient not in known:
                known.add(mail.recipient)
                raise DeferredError("the mail server replied 451 4.7.1 Greylisted", alive=True)
            return await send(mailer, mail)

        return sent

    around(Mailer, "send", sending)


def _lose_webhooks(scenario: ScenarioOf) -> None:
    def receiving(handle: Callable[..., Awaitable[None]]) -> Any:
        async def received(delivery: Delivery, transaction: Transaction) -> None:
            if scenario(delivery.subject) != "webhook lost":
                await handle(delivery, transaction)

        return received

    around(handlers, "check_charge", receiving)
