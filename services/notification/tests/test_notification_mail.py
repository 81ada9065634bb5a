"""The SMTP client against a scripted server: rejections, greetings, late and malformed replies, and connections."""

import asyncio
import math
import re
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack
from dataclasses import replace
from typing import Any

import pytest

from chassis.effects import RateLimitedError, RetryableError, Unanswered, effect_guard
from chassis.effects.performer import EffectSettings
from chassis.telemetry import mask_addresses
from chassis.testing import attempt_at, uuid7
from notification.handlers import emails
from quicksand_email import needs
from quicksand_email.effects import MailSender
from quicksand_email.mail import Mailer
from quicksand_email.message import Mail, write
from quicksand_email.outcomes import MailRefused
from quicksand_email.settings import SmtpSettings
from quicksand_email.templates import Templates

MAIL = Mail("somebody@customers.example", b"Subject: hello\r\n\r\nhello\r\n")
TEMPLATES = Templates(emails.catalog)
ANSWERS = {b"MAIL": b"250 ok", b"DATA": b"354 go on", b"QUIT": b"221 bye"}


class Scripted:
    """An SMTP server that answers the first recipients with these replies, and takes every later one."""

    def __init__(self, *replies: bytes) -> None:
        self._replies = list(replies)
        self.connections = 0
        self.greetings: list[bytes] = []
        self.forgotten = 0  # those up to this one get no answer any more
        self.taken = 0  # mails
        self.answering = asyncio.Event()  # once it has a mail, it answers when this is set
        self.answering.set()
        self.leaves = False  # instead of answering then
        self.deciding = asyncio.Event()  # it answers a recipient when this is set
        self.deciding.set()
        self.asked = asyncio.Event()  # for a recipient
        self.limit, self.over_limit = math.inf, b""  # mails on one connection, and the reply to further senders
        self.after_text = b"250 taken"

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter, first: bytes = b"220 hi") -> None:
        """One connection."""
        self.connections += 1
        number, mails = self.connections, 0
        writer.write(first + b"\r\n")
        while line := await reader.readline():
            if number <= self.forgotten:
                continue
            if line.startswith(b"MAIL") and mails >= self.limit:
                writer.write(self.over_limit + b"\r\n")
                continue
            if line.startswith(b"EHLO"):
                self.greetings.append(line)
            if line.startswith(b"RCPT"):
                self.asked.set()
                await self.deciding.wait()
            writer.write(self._answer(line[:4].upper()) + b"\r\n")
            if line.upper().startswith(b"DATA"):
                await reader.readuntil(b"\r\n.\r\n")
                self.taken += 1
                mails += 1
                await self.answering.wait()
                if self.leaves:
                    break
                writer.write(self.after_text + b"\r\n")
        writer.close()

    def _answer(self, verb: bytes) -> bytes:
        if verb == b"RCPT" and self._replies:
            return self._replies.pop(0)
        return ANSWERS.get(verb, b"250 ok")


Open = Callable[..., Awaitable[Mailer]]


@pytest.fixture
async def to() -> AsyncIterator[Open]:
    """Makes a mailer that talks to this server."""
    async with AsyncExitStack() as stack:

        async def opened(server: Scripted, timeout_seconds: float = 10, **limits: Any) -> Mailer:
            listening = await stack.enter_async_context(await asyncio.start_server(server.serve, "127.0.0.1", 0))
            port = listening.sockets[0].getsockname()[1]
            return await stack.enter_async_context(Mailer("127.0.0.1", port, timeout_seconds, **limits))

        yield opened


async def test_the_greeting_names_the_senders_domain(to: Open) -> None:
    server = Scripted()
    await (await to(server)).send(replace(MAIL, sender="hello@acme.example"))
    assert server.greetings == [b"EHLO acme.example\r\n"]


class SharedHost(Scripted):
    """Rejects a greeting that names its own domain, as Exim does, and may hang up then."""

    def __init__(self, code: int = 550, *, hangs_up: bool = True) -> None:
        super().__init__()
        self._code, self._hangs_up = code, hangs_up
        self.rejected = 0  # connections

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        writer.write(b"220 shared\r\n")
        while (line := await reader.readline()).endswith(b" acme.example\r\n"):
            self.rejected += line.startswith(b"EHLO")
            writer.write(b"%d Bad HELO - Host impersonating domain name\r\n" % self._code)
            if self._hangs_up:
                break
        else:
            if line:
                self.greetings.append(line)
                await super().serve(reader, writer, b"250 ok")
        writer.close()


OWN_MAIL = replace(MAIL, sender="hello@acme.example")


@pytest.mark.parametrize("hangs_up", [True, False])
async def test_a_rejected_greeting_is_replaced_and_not_repeated(to: Open, *, hangs_up: bool) -> None:
    mailer = await to(server := SharedHost(hangs_up=hangs_up))
    await mailer.send(OWN_MAIL)
    await asyncio.gather(mailer.send(OWN_MAIL), mailer.send(OWN_MAIL))
    assert (server.taken, server.connections, server.rejected) == (3, 2, 1)


async def test_a_temporary_rejection_does_not_change_the_greeting(to: Open) -> None:
    with pytest.raises(RetryableError, match="421"):
        await (await to(SharedHost(421))).send(OWN_MAIL)


async def test_a_configured_greeting_is_the_only_one(to: Open) -> None:
    server = SharedHost()
    await (await to(server, security=SmtpSettings.of(ehlo_name="app.acme.example"))).send(OWN_MAIL)
    with pytest.raises(RetryableError, match=r"550 Bad HELO.*: set QS_SMTP_EHLO_NAME"):
        await (await to(server, security=SmtpSettings.of(ehlo_name="acme.example"))).send(OWN_MAIL)
    assert server.greetings == [b"EHLO app.acme.example\r\n"]
    with pytest.raises(ValueError, match="is not a host name"):
        SmtpSettings(host="mail", port=25, ehlo_name="my host")


async def test_a_late_rejection_of_the_greeting_names_the_setting(to: Open) -> None:
    with pytest.raises(RetryableError, match="set QS_SMTP_EHLO_NAME"):
        await (await to(Scripted(b"554 5.7.1 <acme.example>: Helo command rejected: Access denied"))).send(OWN_MAIL)


def test_postmark_is_asked_to_keep_the_message_id() -> None:
    assert b"\r\nX-PM-KeepID: true\r\n" in write(uuid7(), MAIL.recipient, "hello", "hello")


async def test_4xx_reply_in_another_encoding_is_retried(to: Open) -> None:
    mailer = await to(Scripted(b"450 Bo\xeete pleine"))
    with pytest.raises(RetryableError, match=r"replied 450 Bo\?te pleine"):
        await mailer.send(MAIL)
    assert await mailer.send(MAIL) is None


async def test_5xx_reply_in_another_encoding_gives_a_storable_reason(to: Open) -> None:
    mailer = await to(Scripted(b"550 Bo\xeete ferm\xe9e"))
    assert await mailer.send(MAIL) == "550 Bo?te ferm?e"


async def test_connection_is_replaced_after_a_malformed_reply(to: Open) -> None:
    server = Scripted(b"hello")
    mailer = await to(server)
    with pytest.raises(RetryableError, match="does not speak SMTP"):
        await mailer.send(MAIL)
    assert await mailer.send(MAIL) is None
    assert server.connections == 2


@pytest.mark.parametrize("reply", [b"452 4.5.3 too many messages", b"554 5.7.0 too many messages"])
async def test_connection_at_the_servers_message_limit_is_replaced_without_a_failure(to, reply):
    server = Scripted()
    server.limit, server.over_limit = 2, reply
    mailer = await to(server)
    assert [await mailer.send(MAIL) for _ in range(2)] == [None, None]
    with pytest.raises(RetryableError, match="too many messages") as raised:
        await mailer.send(MAIL)
    assert raised.value.alive
    assert await mailer.send(MAIL) is None
    assert (server.taken, server.connections) == (3, 2)


async def test_a_connection_that_is_over_a_limit_at_the_recipient_is_replaced(to):
    server = Scripted(b"452 4.5.3 too many recipients")
    mailer = await to(server)
    with pytest.raises(RetryableError, match="too many recipients"):
        await mailer.send(MAIL)
    assert await mailer.send(MAIL) is None
    assert server.connections == 2


@pytest.mark.parametrize(
    ("step", "reply"),
    [
        ("sender", "450 4.7.1 too much mail"),
        ("message", "432 4.3.2 Concurrent connections limit exceeded."),
        ("message", "454 Throttling failure: Maximum sending rate exceeded"),
    ],
)
async def test_throttling_slows_all_emails_down(to, step, reply):
    with pytest.raises(RateLimitedError, match=reply):
        await perform(await to(replying(step, reply)))


def replying(step, reply):
    server = Scripted(*[reply.encode()] * (step == "recipient"))
    if step == "sender":
        server.limit, server.over_limit = 0, reply.encode()
    if step == "message":
        server.after_text = reply.encode()
    return server


OF_SENDER = [
    ("sender", "553 5.7.1 not yours"),
    ("sender", "550 5.4.5 Daily user sending limit exceeded."),  # Gmail
    ("message", "550 5.4.5 Daily user sending limit exceeded."),
    ("message", "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException"),  # Microsoft 365
    ("message", "554 5.2.252 SendAsDenied; a@acme.example not allowed to send as b@acme.example"),
    ("message", "554 Message rejected: Email address is not verified."),  # Amazon SES
    ("message", "454 Throttling failure: Daily message quota exceeded"),
    ("recipient", "550 5.1.0 <a@acme.example>: Sender address rejected: User unknown"),  # Postfix
    ("recipient", "504 5.5.2 <a@acme>: Sender address rejected: need fully-qualified address"),
    ("recipient", "450 4.1.8 <a@acme.example>: Sender address rejected: Domain not found"),
    ("recipient", "554 5.7.1 <c@mail.example>: Relay access denied"),
    ("recipient", "454 4.7.1 <c@mail.example>: Relay access denied"),
    ("recipient", "550 relay not permitted"),
    ("recipient", "550 SMTP AUTH is required"),
    ("recipient", "550 STARTTLS required"),
]
AMBIGUOUS = [
    ("recipient", "554 5.7.1 <c@mail.example>: Recipient address rejected: Access denied"),
    ("recipient", "550 hourly quota exceeded"),
    ("recipient", "550 the domain has exceeded its emails per hour"),
    ("recipient", "550 your host is in a black list"),
    ("recipient", "550 Administrative prohibition"),
    ("message", "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException"),
    ("message", "554 Access denied: User u is not authorized to perform ses:SendRawEmail on resource r"),
    ("message", "550 5.7.1 looks like spam"),
]
OF_EMAIL = [
    ("recipient", "550 5.1.1 <c@mail.example>: Recipient address rejected: User unknown in relay recipient table"),
    ("recipient", "550 5.1.1 unknown; check the address before sending again"),
    ("message", "552 5.3.4 size exceeds the sending limit"),
    ("recipient", "550 5.1.1 <sender@relay.example>: no such user at relay.example"),
    ("recipient", "504 5.5.2 <c@mail>: Recipient address rejected: need fully-qualified address"),
    ("recipient", "501 5.1.3 Invalid address"),
    ("recipient", "552 5.2.2 over quota"),
    ("message", "552 5.3.4 message size limit exceeded"),
    ("message", "552 Message is too long."),
    ("message", "554 Transaction failed: Local address contains control or whitespace"),
]


@pytest.mark.parametrize(("step", "reply"), OF_SENDER)
async def test_a_rejected_sender_or_a_quota_never_fails_an_email(to, step, reply):
    with pytest.raises(RetryableError, match=re.escape(mask_addresses(reply))) as raised:
        await perform(await to(replying(step, reply)), age_seconds=6 * 86_400, tries=300)
    assert (raised.value.alive, raised.value.pause_seconds) == (False, 1800)


@pytest.mark.parametrize(("step", "reply"), AMBIGUOUS)
async def test_an_ambiguous_rejection_is_retried_for_days(to, step, reply):
    with pytest.raises(RetryableError, match=re.escape(mask_addresses(reply))):
        await perform(await to(replying(step, reply)))
    refused = await perform(await to(replying(step, reply)), age_seconds=6 * 86_400, tries=300)
    assert mask_addresses(reply) in refused.reason


@pytest.mark.parametrize(("step", "reply"), OF_EMAIL)
async def test_a_rejection_of_the_recipient_or_the_message_is_final(to, step, reply):
    assert await perform(await to(replying(step, reply))) == MailRefused(mask_addresses(reply))


@pytest.mark.parametrize(("step", "reply"), [case for case in OF_SENDER + OF_EMAIL if case[0] != "message"])
async def test_check_tries_the_sender_and_sends_nothing(step, reply):
    server = replying(step, reply)
    finding = await checked(server)
    assert (finding.ok, server.taken) == ((step, reply) in OF_EMAIL, 0)
    assert finding.ok or f"from {MAIL.sender} ({reply})" in finding.sentence


async def test_the_limit_of_connections_includes_idle_ones_and_those_that_wait_for_a_late_reply(to):
    server = Scripted()
    mailer = await to(server, 1, security=SmtpSettings.of(max_connections=3))
    server.answering.clear()
    late = await asyncio.gather(*(mailer.send(MAIL) for _ in range(3)))
    try:
        with pytest.raises(RetryableError, match="QS_SMTP_MAX_CONNECTIONS") as raised:
            await mailer.send(MAIL)
    finally:
        server.answering.set()
    assert raised.value.alive
    await asyncio.gather(*(reply.answer for reply in late))
    await asyncio.gather(*(mailer.send(MAIL) for _ in range(3)))
    assert (server.taken, server.connections) == (6, 3)


async def test_a_send_that_fails_or_is_cancelled_frees_its_connection(to):
    server = replying("sender", "550 not you")
    mailer = await to(server, security=SmtpSettings.of(max_connections=1))
    with pytest.raises(RetryableError, match="not you"):
        await mailer.send(MAIL)
    server.limit = math.inf
    server.deciding.clear()
    sending = asyncio.create_task(mailer.send(MAIL))
    await server.asked.wait()
    sending.cancel()
    server.deciding.set()
    assert await mailer.send(MAIL) is None


async def test_new_connection_is_opened_after_a_dead_one(to: Open) -> None:
    """As after the loss of the server's host: of several that were open none says a word, or that it is closed."""
    server = Scripted()
    mailer = await to(server, 1)
    await asyncio.gather(*(mailer.send(MAIL) for _ in range(3)))
    server.forgotten = server.connections
    assert server.forgotten == 3
    with pytest.raises(RetryableError, match="the mail server broke off"):
        await mailer.send(MAIL)
    assert await mailer.send(MAIL) is None


async def test_slow_server_gets_the_email_once(to: Open) -> None:
    server = Scripted()
    mailer = await to(server, 1)
    server.answering.clear()
    reply = await mailer.send(MAIL)
    assert isinstance(reply, Unanswered)
    assert reply.seconds == 600 + 2 * 60
    server.answering.set()
    assert await reply.answer is None
    assert await mailer.send(MAIL) is None
    assert (server.taken, server.connections) == (2, 1)


async def test_email_whose_reply_is_lost_is_retried_after_a_long_backoff(to: Open) -> None:
    server = Scripted()
    server.leaves = True
    with pytest.raises(RetryableError, match="did not say whether it took the mail") as raised:
        await (await to(server)).send(MAIL)
    assert raised.value.pause_seconds == 1800


async def test_wait_for_the_reply_ends_after_answer_seconds(to: Open) -> None:
    server = Scripted()
    mailer = await to(server, answer_seconds=0.1)
    server.answering.clear()
    with pytest.raises(RetryableError, match="TimeoutError") as raised:
        await mailer.send(MAIL)
    assert raised.value.pause_seconds == 1800
    server.answering.set()


async def perform(mailer, *, age_seconds=0, tries=1, **fields):
    content = {"template": "order_confirmed", "amount_cents": 2500, "currency": "EUR"}
    effect = emails.effect(order_id=uuid7(), email=MAIL.recipient, **content | fields)
    attempt = replace(attempt_at(uuid7(), number=tries), age_seconds=age_seconds)
    return await MailSender(mailer, effect_guard("smtp", EffectSettings()), TEMPLATES).perform(effect, attempt)


async def test_rejected_custom_sender_spares_the_breaker_and_is_given_up(to):
    server = Scripted()
    server.after_text = b"554 Message rejected: Email address is not verified"
    mailer = await to(server)
    for sender, alive in (("", False), ("gym@tenant.example", True)):
        with pytest.raises(RetryableError, match="not verified") as raised:
            await perform(mailer, mail_from=sender)
        assert raised.value.alive == alive
    assert isinstance(await perform(mailer, age_seconds=10**6, tries=300, mail_from=sender), MailRefused)


async def test_account_problem_fails_no_email_with_a_custom_sender(to):
    mailer = await to(Scripted(b"530 5.7.0 Authentication required"))
    with pytest.raises(RetryableError, match="Authentication required") as raised:
        await perform(mailer, age_seconds=10**6, tries=300, mail_from="gym@tenant.example")
    assert not raised.value.alive


async def test_a_late_rejection_of_the_recipient_is_waited_for(to):
    server = Scripted(b"550 5.1.1 unknown")
    mailer = await to(server, 1)
    server.deciding.clear()
    try:
        reply = await perform(mailer)
    finally:
        server.deciding.set()
    assert await reply.answer == MailRefused("550 5.1.1 unknown")
    assert await mailer.send(MAIL) is None
    assert (server.taken, server.connections) == (1, 1)


@pytest.mark.parametrize(
    ("age_seconds", "tries", "pause"), [(0, 1, None), (3600, 30, 360), (86_400, 300, 1800), (6 * 86_400, 1, 1800)]
)
async def test_backoff_for_a_deferred_recipient_grows(to, age_seconds, tries, pause):
    with pytest.raises(RetryableError) as raised:
        await perform(await to(Scripted(b"450 4.1.2 domain not found")), age_seconds=age_seconds, tries=tries)
    assert (raised.value.alive, raised.value.pause_seconds) == (True, pause and pytest.approx(pause, rel=0.1))


async def test_deferred_recipient_is_given_up_after_days_but_an_outage_is_not(to):
    mailer = await to(Scripted(b"450 4.1.2 domain not found", b"421 going down"))
    assert "450 4.1.2 domain not found" in (await perform(mailer, age_seconds=6 * 86_400, tries=300)).reason
    with pytest.raises(RetryableError):
        await perform(mailer, age_seconds=6 * 86_400, tries=300)


async def test_deferred_content_has_a_growing_backoff_and_is_given_up_after_days(to):
    server = Scripted()
    server.after_text = b"451 4.7.1 the content filter says: later"
    mailer = await to(server)
    with pytest.raises(RetryableError) as raised:
        await perform(mailer, age_seconds=86_400, tries=300)
    assert raised.value.pause_seconds == 1800
    assert "content filter" in (await perform(mailer, age_seconds=6 * 86_400, tries=300)).reason


async def test_a_malformed_host_name_fails_no_mail():
    """The library rejects it before it opens a socket."""
    with pytest.raises(RetryableError, match="cannot reach"):
        await perform(Mailer("127.0.0.1\n", 1, 10))
    assert not (await needs._server(SmtpSettings(host="127.0.0.1\n", port=1), MAIL.sender, 10)).ok


async def checked(scripted, timeout_seconds=60):
    serving = []

    def serve(reader, writer):
        serving.append(asyncio.create_task(scripted.serve(reader, writer)))

    async with await asyncio.start_server(serve, "127.0.0.1", 0) as server:
        smtp = SmtpSettings(host="127.0.0.1", port=server.sockets[0].getsockname()[1])
        finding = await needs._server(smtp, MAIL.sender, timeout_seconds)
    await asyncio.gather(*serving)
    return finding


async def test_check_rejects_a_server_that_is_slower_than_the_services_timeout():
    assert (await checked(Scripted())).ok
    assert "raise QS_EFFECT_TIMEOUT_SECONDS" in (await checked(Scripted(), 1e-9)).sentence


async def test_send_cancelled_before_the_content_delivers_nothing(to):
    server = Scripted()
    mailer = await to(server, 600)
    server.deciding.clear()
    sending = asyncio.create_task(mailer.send(MAIL))
    await server.asked.wait()
    sending.cancel()
    await asyncio.wait([sending])
    server.deciding.set()
    assert await mailer.send(MAIL) is None
    assert (sending.cancelled(), server.taken) == (True, 1)
