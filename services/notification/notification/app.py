"""The composition root of the notification service."""

from chassis.cache import Redis
from chassis.data import OnCommit
from chassis.effects import Effects, effect_guard
from chassis.http import Http
from chassis.messaging import Consumers
from chassis.overload import LoadShedding, RateLimit
from chassis.reads import ReplicaReads
from chassis.runtime import SettingsError
from chassis.service import Clients, Service
from notification import api, metrics
from notification.effects import MailSender
from notification.events import CONTRACT
from notification.handlers import consumer
from notification.mail import Mailer
from notification.settings import Settings
from notification.templates import BrokenTemplateError, Templates

settings = Settings.load()
try:
    templates = Templates(settings.custom_templates)
except BrokenTemplateError as error:
    raise SettingsError(str(error)) from None
mailer = Mailer(
    settings.smtp.host,
    settings.smtp.port,
    settings.effect.timeout_seconds,
    answer_seconds=settings.mail_seconds("mail_answer_seconds"),
    retry_seconds=settings.mail_seconds("mail_retry_seconds"),
    security=settings.smtp,
)
guard = effect_guard("smtp", settings.smtp_effect)

service = Service(
    settings,
    CONTRACT,
    Clients(mailer),
    Http(api.router),
    Consumers(consumer),
    Effects(settings.effect, MailSender(mailer, guard, templates, settings.sender)),
    OnCommit(metrics.count),
    ReplicaReads(),
    RateLimit(Redis(settings.redis), settings.rate),
    LoadShedding(settings.shedding),
)
