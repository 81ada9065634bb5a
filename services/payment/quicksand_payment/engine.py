"""Assembles a payment service from the engine's components and the service's mapping."""

import re
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any

from fastapi import APIRouter
from sqlalchemy.orm import QueryableAttribute

from chassis.cache import Redis
from chassis.data import Every, OnCommit, Transaction
from chassis.effects import Effects, Performer
from chassis.http import Http
from chassis.messaging import Consumer, Consumers, Contract, Event
from chassis.overload import LoadShedding, RateLimit
from chassis.personal import ErasureParticipant, ErasureRequested
from chassis.reads import ReplicaReads
from chassis.restores import CarriedOver
from chassis.runtime import Part, SettingsError
from chassis.service import Clients
from chassis.webhooks import webhook_router
from quicksand_payment import api, metrics
from quicksand_payment.core import effects, handlers
from quicksand_payment.core.inputs import Request
from quicksand_payment.core.restores import StackName, follow_statement
from quicksand_payment.gateways.interface import Gateway
from quicksand_payment.gateways.simulator import Provider
from quicksand_payment.models import Debt, Payment, SavedCard
from quicksand_payment.settings import PaymentSettings
from quicksand_payment.settlement.daily import PACE_SECONDS, settle_next

Factory = Callable[[Any], Gateway]  # it takes the service's own `Settings`


class Payments:
    """A service's payments. Assign an instance to the variable `payments` in the service's `handlers.py`.

    `to_request` returns the request that one of the consumed `events` means, or `None`. `charged_on` lists those that
    begin a payment: `reconcile` keeps the charge of a subject that has such an event. With `skip_history`, events from
    before the service's first migration charge nothing.

    `noun` says what is paid for. `ride` gives the query parameter `ride_id`, and Stripe's metadata `quicksand_ride_id`,
    by which charges are found, so never change it. The routes are below `path`, by default `/SERVICE`, and below
    `settlements_path`. `gateways` has a factory for each further value of `QS_PROVIDER`, which takes the settings.

    The service takes part in erasures if its contract consumes `ErasureRequested`. `subjects`, `users`, `also` and
    `keep` add its own tables and fields, as in `ErasureParticipant`.

    Raises `ValueError` for an invalid noun, and for an event that the contract does not consume.

    ```python
    payments = Payments(CONTRACT, to_request, events=EVENTS, charged_on=CHARGED_ON, noun="ride")
    consumer = payments.consumer
    ```
    """

    def __init__(
        self,
        contract: Contract,
        to_request: Callable[[Event], Request | None],
        *,
        events: Sequence[type[Event]],
        charged_on: Sequence[type[Event]],
        noun: str,
        skip_history: bool = True,
        path: str | None = None,
        settlements_path: str | None = None,
        gateways: Mapping[str, Factory] | None = None,
        subjects: Sequence[QueryableAttribute[Any]] = (),
        users: Sequence[QueryableAttribute[Any]] = (),
        also: Sequence[str] = (),
        keep: Sequence[QueryableAttribute[Any] | str] = (),
    ) -> None:
        if not re.fullmatch("[a-z][a-z0-9]{1,26}", noun) or noun == "refund":  # each must make a metadata key
            raise ValueError(f"{noun!r} is no noun for what is paid for: use a lower-case word such as 'ride'")
        self.to_request = to_request
        self.charged_on = charged_on
        self.noun = noun
        self._gateways: dict[str, Factory] = {"simulator": _simulator, "stripe": partial(_stripe, noun)}
        self._gateways |= gateways or {}

        path = path or f"/{contract.service}"
        self.routers = (
            api.payments_router(path, noun),
            api.settlements_router(settlements_path or f"{path}/settlements", contract.service),
        )
        self.webhook_paths = (f"{path}/webhooks",)
        self.consumer = Consumer(contract, Payment, timeout_seconds=1)
        self.consumer.on(*events, skip_history=skip_history)(self._handle_event)
        if ErasureRequested.type in contract.homes:
            subjects = [Payment.id, SavedCard.payment_id, *subjects]
            also = ["payment_token", "card_digest", "card_owner", *also]
            self.erasures = ErasureParticipant(self.consumer, subjects=subjects, users=users, also=also, keep=keep)

    def parts(
        self, settings: PaymentSettings, *routers: APIRouter, performers: Sequence[Performer[Any, Any]] = ()
    ) -> list[Part]:
        """Return the parts for `Service`, with the service's own `routers` and `performers`."""
        provider = self.gateway(settings)
        ledger = self.gateway(settings)  # a separate client, with which the daily settlement reads
        webhooks = webhook_router(self.webhook_paths[0], settings.webhook, provider.sender, handlers.check_charge)
        return [
            Clients(provider, ledger),
            Http(*self.routers, webhooks, *routers),
            Consumers(self.consumer),
            Effects(settings.effect, *effects.performers(provider, settings), *performers),
            handlers.timers,
            CarriedOver(Debt, follow_statement),
            *([] if settings.provider == "simulator" else [StackName(provider)]),
            Every(PACE_SECONDS, partial(settle_next, ledger), "settlement"),
            Every(metrics.INTERVAL_SECONDS, metrics.update_disputed, "open disputes"),
            OnCommit(metrics.count),
            ReplicaReads(),
            RateLimit(Redis(settings.redis), settings.rate),
            LoadShedding(settings.shedding),
        ]

    def gateway(self, settings: PaymentSettings) -> Gateway:
        """Return a new client of the provider that `QS_PROVIDER` names. Raises `SettingsError` if there is none."""
        if settings.provider not in self._gateways:
            known = ", ".join(self._gateways)
            raise SettingsError(f"wrong settings: QS_PROVIDER is '{settings.provider}': choose from {known}")
        return self._gateways[settings.provider](settings)

    async def _handle_event(self, event: Event, transaction: Transaction) -> None:
        await handlers.handle_request(self.to_request(event), transaction)


def _simulator(settings: PaymentSettings) -> Gateway:
    return Provider(settings.provider_url, settings.effect.concurrency)


def _stripe(noun: str, settings: PaymentSettings) -> Gateway:
    from quicksand_payment.gateways.stripe import StripeGateway  # noqa: PLC0415  the SDK costs time and memory

    return StripeGateway(settings.stripe, noun)
