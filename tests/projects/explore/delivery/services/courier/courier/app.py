from chassis.effects import Effects, effect_guard
from chassis.http import Http
from chassis.messaging import Consumers
from chassis.service import Clients, Service
from courier.api import router
from courier.client import fleet
from courier.effects import Booker, Payer, Releaser
from courier.events import CONTRACT
from courier.handlers import consumer, timers
from courier.settings import Settings

settings = Settings.load()
guard = effect_guard("fleet", settings.effect)

service = Service(
    settings,
    CONTRACT,
    Http(router),
    Consumers(consumer),
    Clients(fleet),
    Effects(settings.effect, Booker(guard), Payer(guard), Releaser(guard)),
    timers,
)
