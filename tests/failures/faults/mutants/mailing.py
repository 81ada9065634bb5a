"""Mails: a mail is missing or repeated, has a wrong recipient or text, or a wrong status."""

from collections.abc import Awaitable, Callable
from dataclasses import replace
from datetime import UTC, datetime
from email import message_from_bytes, policy
from typing import Any
from uuid import UUID

from sqlalchemy import text

from chassis.effects import Attempt
from faults.mutants.mutant import Singles
from faults.mutants.patching import around
from faults.mutants.victims import Hits, alias
from quicksand_email import SendMail, effects
from quicksand_email.effects import MailSender
from quicksand_email.message import Mail, write
from quicksand_email.outcomes import MailAccepted, MailRefused

SINGLES = Singles()
Outcome = MailAccepted | MailRefused
Perform = Callable[[MailSender, SendMail, Attempt], Awaitable[Outcome]]
type Compose = Callable[..., Mail]
COUNT_AN_ATTEMPT = text("UPDATE effects SET attempt = attempt + 1, created_at = :began WHERE id = :id")


def _performed(hits: Hits, instead: Callable[[Perform, MailSender, SendMail, Attempt], Awaitable[Outcome]]) -> None:
    """Send a victim's mail otherwise."""

    def performing(perform: Perform) -> Perform:
        async def performed(sender: MailSender, effect: SendMail, attempt: Attempt) -> Outcome:
            if hits.order(attempt.subject):
                return await instead(perform, sender, effect, attempt)
            return await perform(sender, effect, attempt)

        return performed

    around(MailSender, "perform", performing)


async def _twice(perform: Perform, sender: MailSender, effect: SendMail, attempt: Attempt) -> Outcome:
    await perform(sender, effect, attempt)
    return await perform(sender, effect, attempt)


@SINGLES.add("notification", "paid", "gets the same mail twice", 5)
def mailed_twice(hits: Hits) -> None:
    _performed(hits, _twice)


@SINGLES.add("notification", "paid", "gets the same mail twice, and the attempts are counted up to match", 5)
def attempts_raised(hits: Hits) -> None:
    """Its job is dated from the first call. If it had waited for a lease's time, a crash could explain the copy."""
    began: dict[UUID, datetime] = {}

    async def twice(perform: Perform, sender: MailSender, effect: SendMail, attempt: Attempt) -> Outcome:
        began.setdefault(attempt.id, datetime.now(UTC))
        return await _twice(perform, sender, effect, attempt)

    _performed(hits, twice)

    def settling(settle: Callable[..., Awaitable[None]]) -> Any:
        async def settled(sender: MailSender, attempt: Attempt, outcome: Outcome, session: Any) -> None:
            await settle(sender, attempt, outcome, session)
            if hits.order(attempt.subject):
                await session.access.fetch(COUNT_AN_ATTEMPT, {"id": attempt.id, "began": began[attempt.id]})

        return settled

    around(MailSender, "apply_outcome", settling)


@SINGLES.add("notification", "paid", "gets no mail, which is called refused though it was never offered", 5)
def called_refused(hits: Hits) -> None:
    async def refused(*_: object) -> Outcome:
        return MailRefused("550 5.1.1 Mailbox unavailable")

    _performed(hits, refused)


@SINGLES.add("notification", "refused", "the mail counts as sent though the mail server has refused it", 5)
def refusal_is_success(hits: Hits) -> None:
    async def accepted(perform: Perform, sender: MailSender, effect: SendMail, attempt: Attempt) -> Outcome:
        await perform(sender, effect, attempt)
        return MailAccepted()

    _performed(hits, accepted)


def _composed(hits: Hits, compose_instead: Callable[[Compose, UUID, dict[str, Any]], Mail]) -> None:
    """Write a victim's mail otherwise."""

    def composing(compose: Compose) -> Compose:
        def composed(id_: UUID, **fields: Any) -> Mail:
            return compose_instead(compose, id_, fields) if hits.order(fields["order_id"]) else compose(id_, **fields)

        return composed

    around(effects, "compose", composing)


@SINGLES.add("notification", "paid", "somebody else gets the mail", 5)
def mailed_to_another(hits: Hits) -> None:
    def to_another(compose: Compose, id_: UUID, fields: dict[str, Any]) -> Mail:
        mail = compose(id_, **fields)
        return replace(mail, recipient=f"another-{mail.recipient}")

    _composed(hits, to_another)


@SINGLES.add("notification", "paid", "the mail cannot be told from a copy of itself", 5)
def another_message_id(hits: Hits) -> None:
    _composed(hits, lambda compose, id_, fields: compose(alias(id_, 0), **fields))


@SINGLES.add("notification", "paid", "the mail tells another amount than was charged", 5)
def mail_of_another_amount(hits: Hits) -> None:
    def of_another(compose: Compose, id_: UUID, fields: dict[str, Any]) -> Mail:
        return compose(id_, **{**fields, "amount_cents": fields["amount_cents"] + 100})

    _composed(hits, of_another)


@SINGLES.add("notification", "paid", "the mail tells another order's number", 5)
def mail_of_another_order(hits: Hits) -> None:
    def of_another(compose: Compose, id_: UUID, fields: dict[str, Any]) -> Mail:
        return compose(id_, **{**fields, "order_id": alias(id_, 0)})

    _composed(hits, of_another)


@SINGLES.add("notification", "declined", "the card was declined, and the mail says that the order is confirmed", 5)
def mail_of_another_kind(hits: Hits) -> None:
    def of_another(compose: Compose, id_: UUID, fields: dict[str, Any]) -> Mail:
        return compose(id_, **{**fields, "template": "order_confirmed"})

    _composed(hits, of_another)


@SINGLES.add("notification", "paid", "somebody else gets a copy of the mail", 5)
def mailed_to_another_too(hits: Hits) -> None:
    async def both(perform: Perform, sender: MailSender, effect: SendMail, attempt: Attempt) -> Outcome:
        await perform(sender, effect.model_copy(update={"email": f"another-{effect.email}"}), attempt)
        return await perform(sender, effect, attempt)

    _performed(hits, both)


def _reworded(
    hits: Hits, reword: Callable[[str, dict[str, Any]], str], template: str = "", part: str = "plain"
) -> None:
    """Change one part of a victim's mails, or of those of one template. The other part stays true."""

    def reworded(compose: Compose, id_: UUID, fields: dict[str, Any]) -> Mail:
        mail = compose(id_, **fields)
        if template not in ("", fields["template"]):
            return mail
        message = message_from_bytes(mail.message, policy=policy.default)
        parts = {name: message.get_body([name]).get_content() for name in ("plain", "html")}
        parts[part] = reword(parts[part], fields)
        return replace(mail, message=write(id_, mail.recipient, str(message["Subject"]), *parts.values()))

    _composed(hits, reworded)


def _other_reason(hits: Hits, reason: str) -> None:
    _composed(hits, lambda compose, id_, fields: compose(id_, **{**fields, "reason": reason}))


@SINGLES.add("notification", "paid", "the mail says 125.00 EUR for 25.00 EUR", 5)
def mail_with_a_digit_more(hits: Hits) -> None:
    _reworded(hits, lambda body, _: body.replace("25.00", "125.00"))


@SINGLES.add("notification", "paid", "the mail says -25.00 EUR", 5)
def mail_with_a_minus(hits: Hits) -> None:
    _reworded(hits, lambda body, _: body.replace("25.00", "-25.00"))


@SINGLES.add("notification", "paid", "the mail's body names another order than its subject", 5)
def mail_body_of_another_order(hits: Hits) -> None:
    _reworded(hits, lambda body, fields: body.replace(str(fields["order_id"]), str(alias(fields["order_id"], 0))))


@SINGLES.add("notification", "declined", "is told of a fee that was never taken", 5)
def mail_with_a_fee(hits: Hits) -> None:
    _reworded(hits, lambda body, _: f"{body}A fee of 5.00 EUR was kept.\n")


@SINGLES.add("notification", "returned", "the mail about the refund says that the tickets are paid", 5)
def refund_mail_confirms(hits: Hits) -> None:
    confirmation = "Thank you. We have received 25.00 EUR for your order {order_id}; your tickets are yours."
    _reworded(hits, lambda _, fields: confirmation.format(**fields), "payment_refunded")


@SINGLES.add("notification", "paid", "the mail's HTML part says 125.00 EUR, with a tag after the 1", 5)
def html_with_a_digit_more(hits: Hits) -> None:
    _reworded(hits, lambda html, _: html.replace("25.00", "<i>1</i>25.00"), part="html")


@SINGLES.add("notification", "paid", "the mail's HTML part names another order than its text", 5)
def html_of_another_order(hits: Hits) -> None:
    def of_another(html: str, fields: dict[str, Any]) -> str:
        return html.replace(str(fields["order_id"]), str(alias(fields["order_id"], 0)))

    _reworded(hits, of_another, part="html")


@SINGLES.add("notification", "declined", "the card was declined, and the HTML part says that the order expired", 5)
def html_blames_the_time(hits: Hits) -> None:
    _reworded(hits, lambda html, _: html.replace("your card was declined", "it was not paid in time"), part="html")


@SINGLES.add("notification", "returned", "has paid and cancelled, and is told that the card was declined", 5)
def mail_blames_the_card(hits: Hits) -> None:
    _other_reason(hits, "payment_declined")


@SINGLES.add("notification", "declined", "the card was declined, and the mail promises money back", 5)
def mail_blames_the_customer(hits: Hits) -> None:
    _other_reason(hits, "customer_request")


@SINGLES.add("notification", "declined", "the card was declined, and the mail says that the order expired", 5)
def mail_blames_the_time(hits: Hits) -> None:
    _other_reason(hits, "expired")


@SINGLES.add("notification", "paid", "the mail is headed with somebody else's address", 5)
def mail_headed_to_another(hits: Hits) -> None:
    def headed(compose: Compose, id_: UUID, fields: dict[str, Any]) -> Mail:
        return replace(compose(id_, **{**fields, "email": f"another-{fields['email']}"}), recipient=fields["email"])

    _composed(hits, headed)
