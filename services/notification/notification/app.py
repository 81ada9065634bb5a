"""The composition root of the notification service."""

from chassis.service import Service
from notification.events import CONTRACT
from notification.handlers import emails
from notification.settings import Settings

settings = Settings.load()
service = Service(settings, CONTRACT, *emails.parts(settings))
