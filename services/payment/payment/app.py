"""The composition root of the payment service: it assembles the service from its components."""

from functools import partial

from chassis.cache import Redis
from chassis.data import Every, OnCommit
from chassis.effects import Effects, effect_guard
from chassis.http import Http
from chassis.messaging import Consumers
from chassis.overload import LoadShedding, RateLimit
from chassis.reads import ReplicaReads
from chassis.restores import CarriedOver
from chassis.service import Clients, Service
from chassis.webhooks import webhook_router
from payment import api, metrics, mode
from payment.choice import chosen_gateway
from payment.effects import Capturer, CardSaver, Charger, Checker, Holder, NoteKeeper, PartRefunder, Refunder, Voider
from payment.events import CONTRACT
from payment.handlers import check_charge, consumer, timers
from payment.models import Debt
from payment.polling import Waiting
from payment.restores import StackName, follow_statement
from payment.settings import Settings
from payment.settlement import api as settlements
from payment.settlement.daily import PACE_SECONDS, settle_next

settings = Settings.load()
provider = chosen_gateway(settings, settings.effect.concurrency)
# A separate client, with which the daily settlement reads the provider's ledger.
ledger = chosen_gateway(settings, connections=1)
guard = effect_guard("provider", settings.effect)
waiting = Waiting(
    settings.action_ttl_seconds,
    settings.provider_poll_seconds,
    settings.void_unconfirmed,
    settings.off_session_ttl_seconds,
)
retry_for_seconds = settings.charge_retry_for_seconds or None
give_up_seconds = None if retry_for_seconds else settings.charge_give_up_seconds
webhooks = webhook_router("/payments/webhooks", settings.webhook, provider.sender, check_charge)

service = Service(
    settings,
    CONTRACT,
    Clients(provider, ledger),
    Http(api.router, mode.router, settlements.router, webhooks),
    Consumers(consumer),
    Effects(
        settings.effect,
        Charger(provider, guard, give_up_seconds, waiting, retry_for_seconds=retry_for_seconds),
        Checker(provider, guard, waiting),
        Voider(provider, guard, waiting),
        Refunder(provider, guard, waiting),
        PartRefunder(provider, guard, waiting),
        NoteKeeper(provider, guard, waiting),
        Holder(provider, guard, give_up_seconds, waiting, retry_for_seconds=retry_for_seconds),
        Capturer(provider, guard, waiting),
        CardSaver(provider, guard, give_up_seconds, waiting, retry_for_seconds=retry_for_seconds),
    ),
    timers,
    CarriedOver(Debt, follow_statement),
    *([StackName(provider)] if settings.provider == "stripe" else []),
    Every(PACE_SECONDS, partial(settle_next, ledger), "settlement"),
    Every(metrics.INTERVAL_SECONDS, metrics.update_disputed, "open disputes"),
    OnCommit(metrics.count),
    ReplicaReads(),
    RateLimit(Redis(settings.redis), settings.rate),
    LoadShedding(settings.shedding),
)
