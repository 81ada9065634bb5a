"""The engine's composition root."""

from collections.abc import Sequence
from importlib import import_module
from pathlib import Path
from typing import Any

from fastapi import APIRouter
from sqlalchemy.orm import QueryableAttribute

from chassis.cache import Redis
from chassis.data import OnCommit
from chassis.effects import Effects, Performer, effect_guard
from chassis.http import Http
from chassis.messaging import Consumers, Contract
from chassis.overload import LoadShedding, RateLimit
from chassis.personal import ErasureParticipant, ErasureRequested
from chassis.reads import ReplicaReads
from chassis.runtime import Part, SettingsError
from chassis.service import Clients
from quicksand_email import api, handlers, metrics
from quicksand_email.effects import MailSender
from quicksand_email.inputs import MailRequested
from quicksand_email.kinds import Catalog, Kind
from quicksand_email.mail import Mailer
from quicksand_email.models import AddressCorrection, Notification
from quicksand_email.settings import EmailSettings
from quicksand_email.templates import BrokenTemplateError, Templates


class Emails:
    """A service's emails. Assign an instance to the variable `emails` in `handlers.py`.

    `directory` has the texts of the `kinds`. `noun` names what the emails are about: with `"ride"`, the texts get
    `ride_id`, and `GET PATH?ride_id=` returns their status. `path` is `/SERVICE` by default. With `skip_history`,
    events from before the service's first migration cause no email. `request` is the class that the kinds return, if
    that is a subclass of `MailRequested`. Add handlers of other events to `consumer`.

    The service takes part in erasures if its contract consumes `ErasureRequested`. `subjects`, `users`, `also` and
    `keep` add its own tables and fields, as in `ErasureParticipant`.

    ```python
    emails = Emails(CONTRACT, KINDS, Path(__file__).with_name("mails"), noun="ride")
    consumer = emails.consumer
    ```
    """

    def __init__(
        self,
        contract: Contract,
        kinds: Sequence[Kind[Any]],
        directory: Path,
        *,
        noun: str,
        path: str | None = None,
        skip_history: bool = True,
        request: type[MailRequested] = MailRequested,
        subjects: Sequence[QueryableAttribute[Any]] = (),
        users: Sequence[QueryableAttribute[Any]] = (),
        also: Sequence[str] = (),
        keep: Sequence[QueryableAttribute[Any] | str] = (),
    ) -> None:
        self.catalog = Catalog(kinds, directory, noun, request)
        self.effect = self.catalog.effect
        self.router = api.router(self.catalog, path or f"/{contract.service}")
        self.consumer = handlers.consumer(self.catalog, contract, skip_history=skip_history)
        if ErasureRequested.type in contract.homes:
            subjects = [Notification.order_id, AddressCorrection.order_id, *subjects]
            self.erasures = ErasureParticipant(
                self.consumer, subjects=subjects, users=users, keep=keep, also=["variables_digest", *also]
            )

    def parts(
        self, settings: EmailSettings, *routers: APIRouter, performers: Sequence[Performer[Any, Any]] = ()
    ) -> list[Part]:
        """Return the parts for `Service`, with your own routers and performers.

        Renders every kind of email, and raises `SettingsError` that names the file and line of a mistake.
        """
        try:
            templates = Templates(self.catalog, settings.mail_templates_dir)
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
        sender = MailSender(mailer, effect_guard("smtp", settings.smtp_effect), templates, settings.sender)
        return [
            Clients(mailer),
            Http(self.router, *routers),
            Consumers(self.consumer),
            Effects(settings.effect, sender, *performers),
            OnCommit(metrics.count),
            ReplicaReads(),
            RateLimit(Redis(settings.redis), settings.rate),
            LoadShedding(settings.shedding),
        ]


def catalog_of(service: str) -> Catalog:
    """Import the service's `handlers.py`, for a command that runs without its `app.py`."""
    emails: Emails = import_module(f"{service}.handlers").emails
    return emails.catalog
