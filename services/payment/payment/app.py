"""The composition root of the payment service. `Payments.parts` lists the engine's components."""

from chassis.service import Service
from payment.events import CONTRACT
from payment.handlers import payments
from payment.settings import Settings

settings = Settings.load()
service = Service(settings, CONTRACT, *payments.parts(settings))
