"""Sends the emails that `handlers.py` has requested.

`SendMail` is the stored request, an *effect*. The chassis passes it to `MailSender.perform`, which makes the SMTP call
outside any transaction, and is retried until it returns an outcome. `MailSender.apply_outcome` then stores the outcome
and publishes it, in one transaction.
"""

import asyncio
import json
from collections.abc import Awaitable, Sequence
from dataclasses import replace
from email.errors import HeaderParseError
from typing import Any

from chassis.data import Changes
from chassis.effects import Attempt, Performer, RetryableError, Unanswered
from chassis.messaging import emit
from chassis.resilience import Guard
from chassis.telemetry import log_failure
from quicksand_email.kinds import SendMail
from quicksand_email.mail import DeferredError, Mailer, RejectedError
from quicksand_email.message import DEFAULT_SENDER, Attach, Attachment, Sender
from quicksand_email.models import Notification
from quicksand_email.outcomes import MailAccepted, MailRefused
from quicksand_email.published import NotificationFailed, NotificationSent
from quicksand_email.templates import BrokenTemplateError, Templates, compose

ATTACH_SHARE = 0.2  # the share of the call's timeout for producing attachments; sending needs the rest

# The backoff for an email that the server keeps deferring, such as one to a misspelt domain (RFC 5321, 4.5.4.1).
PAUSE_SHARE = 0.1  # the backoff is this share of the email's age
MIN_PAUSE_SECONDS = 10  # a shorter backoff is not used; the usual backoff of effects applies instead
MAX_PAUSE_SECONDS = 1800
GIVE_UP_SECONDS = 5 * 86_400
GIVE_UP_TRIES = 200  # required besides the age, because an email may be old only because this service was down

Outcome = MailAccepted | MailRefused


class MailSender(Performer[SendMail, Outcome]):
    """Sends emails. An outage or a rejected login only delays them. An email deferred for days is given up."""

    outcome_window_seconds = 0.2  # outcomes may wait this long to share a commit; that does not delay the email itself

    def __init__(self, mailer: Mailer, guard: Guard, templates: Templates, sender: Sender = DEFAULT_SENDER) -> None:
        super().__init__(guard)
        self._catalog = templates.catalog
        self.effect = self._catalog.effect
        self._mailer = mailer
        self._templates = templates
        self._sender = sender

    def read(self, attempt: Attempt) -> SendMail:
        """Parse the stored email. An earlier release may have stored it, and even sent it."""
        current = self._catalog.request.upcast(json.loads(attempt.payload), maybe_sent=True)
        return super().read(replace(attempt, payload=json.dumps(current)))

    async def perform(self, effect: SendMail, attempt: Attempt) -> Outcome | Unanswered[Outcome]:
        """Render and send the email. An invalid address fails the email; a broken template delays it until fixed."""
        fields = effect.model_dump(exclude={"ordering_key"})
        try:
            if attach := self._catalog.attachments.get(effect.template):
                variables = fields | fields["variables"]
                fields["attachments"] = await self._produce_attachments(attach, variables)
            mail = compose(attempt.aggregate_id, templates=self._templates, sender=self._sender, **fields)
            reply = await self._mailer.send(mail)
        except BrokenTemplateError as error:
            log_failure("an email template failed", error)
            raise RetryableError(str(error), alive=True) from error
        except RejectedError as error:
            return _deferred(error, effect, attempt)
        except (ValueError, LookupError, HeaderParseError) as error:
            return MailRefused(f"cannot be written: {error}")
        if isinstance(reply, Unanswered):  # the server has the text, but may scan it for minutes before it replies
            return Unanswered(_late_outcome(reply.answer, effect, attempt), reply.seconds)
        return _outcome(reply)

    async def apply_outcome(self, attempt: Attempt, outcome: Outcome, changes: Changes) -> None:
        """Mark the email as sent or failed, and publish the matching event."""
        notification = await changes.locked_or_draft(Notification, attempt.aggregate_id)
        if notification.apply(outcome, changes):
            event = NotificationSent if notification.status == "sent" else NotificationFailed
            emit(changes, notification, event.of(notification))

    async def _produce_attachments(self, attach: Attach, variables: dict[str, Any]) -> Sequence[Attachment]:
        """Call `attach` with a timeout. A failure raises a `DeferredError` that the circuit breaker does not count."""
        seconds = ATTACH_SHARE * self.guard.policy.timeout_seconds
        try:
            async with asyncio.timeout(seconds):
                return await attach(variables)
        except TimeoutError as error:
            reason = f"the attachments took more than {seconds:g} s: raise QS_EFFECT_TIMEOUT_SECONDS"
            raise DeferredError(reason, alive=True) from error
        except Exception as error:
            log_failure("an email's attachments could not be produced", error)
            raise DeferredError(f"the attachments could not be produced: {error}", alive=True) from error


def _outcome(rejection: str | None) -> Outcome:
    """Convert the mailer's reply: the text of a permanent rejection, or `None` if the email was accepted."""
    return MailAccepted() if rejection is None else MailRefused(rejection)


async def _late_outcome(answer: Awaitable[str | None], effect: SendMail, attempt: Attempt) -> Outcome:
    try:
        return _outcome(await answer)
    except RejectedError as error:
        return _deferred(error, effect, attempt)


def _deferred(error: RejectedError, effect: SendMail, attempt: Attempt) -> MailRefused:
    """Give the email up, or raise the error with a pause that grows with the email's age."""
    age = attempt.age_seconds
    # The server may reject only this email's custom From address, so do not count it in the shared circuit breaker.
    if effect.mail_from and error.after_content:
        error = DeferredError(str(error), alive=True)
    if isinstance(error, DeferredError) and age > GIVE_UP_SECONDS and attempt.tries > GIVE_UP_TRIES:
        return MailRefused(f"after {attempt.tries} attempts, {error}")
    if PAUSE_SHARE * age > MIN_PAUSE_SECONDS:
        error.pause_seconds = min(PAUSE_SHARE * age, MAX_PAUSE_SECONDS)
    raise error
