from chassis.effects import Effects, effect_guard
from chassis.http import Http
from chassis.messaging import Consumers
from chassis.service import Clients, Service
from payment.api import router
from payment.client import bank
from payment.effects import Authorizer, Capturer, Voider
from payment.events import CONTRACT
from payment.handlers import consumer
from payment.settings import Settings
from payment.wallets import cron

settings = Settings.load()
guard = effect_guard("bank", settings.effect)

service = Service(
    settings,
    CONTRACT,
    Http(router),
    Consumers(consumer),
    Clients(bank),
    Effects(settings.effect, Authorizer(guard), Capturer(guard), Voider(guard)),
    cron,
)
