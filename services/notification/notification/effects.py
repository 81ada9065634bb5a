"""What the notification service asks of the mail server. The result is one transaction."""

from collections.abc import Awaitable
from email.errors import HeaderParseError
from uuid import UUID

from pydantic import Field

from chassis.data import Changes, age_of
from chassis.effects import Attempt, Effect, Performer, RetryableError, Unanswered
from chassis.messaging import emit
from chassis.resilience import Guard
from chassis.telemetry import log_failure
from chassis.values import digits
from notification.events import MailAccepted, MailRefused, NotificationFailed, NotificationSent
from notification.mail import DeferredError, Mailer, RejectedError
from notification.message import DEFAULT_SENDER, Sender
from notification.models import Kind, Notification
from notification.templates import BrokenTemplateError, Templates, compose

UNTOLD_DECIMALS = 2  # of an effect without `decimals`: such a release writes two for every currency

# For an email that the server keeps rejecting, such as one to a misspelt domain (RFC 5321, 4.5.4.1).
PAUSE_SHARE = 0.1  # of the email's age
MIN_PAUSE_SECONDS = 10  # below it, the runner's usual backoff applies
MAX_PAUSE_SECONDS = 1800
GIVE_UP_SECONDS = 5 * 86_400
GIVE_UP_TRIES = 200  # an email that is old because the service was down has not been tried for days

Outcome = MailAccepted | MailRefused


class SendMail(Effect, kind="mail"):
    """Send one mail: the words of its template, about this order.

    `decimals` of its amount are stored, so that a mail which is sent twice says the same twice.
    """

    template: Kind
    order_id: UUID
    email: str
    amount_cents: int
    currency: str
    reason: str | None = None
    decimals: int = Field(default_factory=lambda fields: digits(fields["currency"]))


class MailSender(Performer[SendMail, Outcome]):
    """Sends mails. An outage or a rejected sender only delays them. A deferred mail is given up after days."""

    effect = SendMail
    outcome_window_seconds = 0.2  # the customer has the email by then

    def __init__(
        self, mailer: Mailer, guard: Guard, templates: Templates | None = None, sender: Sender = DEFAULT_SENDER
    ) -> None:
        super().__init__(guard)
        self._mailer = mailer
        self._templates = templates
        self._sender = sender

    def read(self, attempt: Attempt) -> SendMail:
        """The mail as it was asked for. An earlier release may have sent it already."""
        mail = super().read(attempt)
        return mail if "decimals" in mail.model_fields_set else mail.model_copy(update={"decimals": UNTOLD_DECIMALS})

    async def perform(self, effect: SendMail, attempt: Attempt) -> Outcome | Unanswered[Outcome]:
        """The call. An email that cannot be written is rejected for good, unless a corrected template would help."""
        try:
            mail = compose(attempt.aggregate_id, templates=self._templates, sender=self._sender, **effect.model_dump())
            reply = await self._mailer.send(mail)
        except BrokenTemplateError as error:
            log_failure("an email template failed", error)
            raise RetryableError(str(error), alive=True) from error
        except RejectedError as error:
            return _deferred(error, attempt)
        except (ValueError, LookupError, HeaderParseError) as error:
            return MailRefused(f"cannot be written: {error}")
        if isinstance(reply, Unanswered):
            return Unanswered(_later(reply.answer, attempt), reply.seconds)
        return _outcome(reply)

    async def apply_outcome(self, attempt: Attempt, outcome: Outcome, changes: Changes) -> None:
        """sent or failed."""
        notification = await changes.locked_or_draft(Notification, attempt.aggregate_id)
        if notification.apply(outcome, changes):
            told = NotificationSent if notification.status == "sent" else NotificationFailed
            emit(changes, notification, told.of(notification))


def _outcome(refusal: str | None) -> Outcome:
    return MailAccepted() if refusal is None else MailRefused(refusal)


async def _later(answer: Awaitable[str | None], attempt: Attempt) -> Outcome:
    try:
        return _outcome(await answer)
    except RejectedError as error:
        return _deferred(error, attempt)


def _deferred(error: RejectedError, attempt: Attempt) -> MailRefused:
    """Give the email up, or raise the error with a pause that grows with the email's age."""
    age = age_of(attempt.id)
    if isinstance(error, DeferredError) and age > GIVE_UP_SECONDS and attempt.tries > GIVE_UP_TRIES:
        return MailRefused(f"after {attempt.tries} attempts, {error}")
    if PAUSE_SHARE * age > MIN_PAUSE_SECONDS:
        error.pause_seconds = min(PAUSE_SHARE * age, MAX_PAUSE_SECONDS)
    raise error
