from chassis.http import Http
from chassis.messaging import Consumers
from chassis.service import Service
from kitchen.api import router
from kitchen.events import CONTRACT
from kitchen.handlers import consumer, timers
from kitchen.settings import Settings

settings = Settings.load()

service = Service(settings, CONTRACT, Http(router), Consumers(consumer), timers)
