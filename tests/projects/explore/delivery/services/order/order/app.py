from chassis.http import Http
from chassis.messaging import Consumers
from chassis.service import Service
from order.api import router
from order.events import CONTRACT
from order.handlers import consumer, timers
from order.settings import Settings

settings = Settings.load()

service = Service(settings, CONTRACT, Http(router), Consumers(consumer), timers)
