"""An SMTP client with a connection pool, because opening a connection costs more than sending an email.

A server that has received a whole email may take minutes to reply, because it scans for spam first. A retry meanwhile
would deliver a duplicate. So this reply has a longer timeout, and a longer backoff follows if it never comes (RFC 5321,
4.5.3.2.6 and 4.5.4.1). A server may also delay its rejection of a recipient on purpose (tarpitting). That reply is
awaited in the same way, because timeouts would open the circuit breaker for all emails.
"""

import asyncio
import re
import sys
from collections.abc import Collection
from contextlib import suppress
from typing import Self

import aiosmtplib

from chassis.effects import RateLimitedError, RetryableError, Unanswered
from chassis.runtime import NotOfferedError
from chassis.telemetry import mask_addresses
from chassis.values import printable
from quicksand_email.message import Mail
from quicksand_email.replies import PERMANENT, Cause, Step, classify
from quicksand_email.settings import SmtpSettings

OK = 250
FORWARDED = 251
START_MAIL_INPUT = 354
MIN_ERROR_CODE = 400  # a lower code where we expect an error is the reply to another command, or is unreadable
OVER_LIMIT = 452  # "insufficient storage"; also sent for too many recipients or emails in one session
NOT_LOGGED_IN = 530  # also sent for missing STARTTLS (RFC 4954, RFC 3207); our settings are wrong, not the email
PROMPT_SHARE = 0.75  # `send` waits this share of the timeout; a later reply is awaited in the background
QUEUE_SHARE = 0.25  # the share of the timeout to wait for a connection if all are in use
COMMAND_SHARE = 0.1  # the replies to RCPT and DATA may each take this share of `answer_seconds`
# Matches the text, because Postfix rejects a greeting only in its reply to RCPT.
ABOUT_GREETING = re.compile(r"\b(helo|ehlo)\b", re.IGNORECASE)
EHLO_ADVICE = "set QS_SMTP_EHLO_NAME to a host name that it accepts"
UNREACHABLE = (aiosmtplib.SMTPException, OSError, ValueError)  # a malformed host name raises ValueError


class RejectedError(RetryableError):
    """The server has rejected the email, and may accept it later."""

    after_content = False  # whether the server rejected at DATA or later, and so may have read the headers


class DeferredError(RejectedError):
    """A temporary rejection that may concern only this recipient or message, so retries must eventually stop."""


class Mailer:
    """Sends emails, one at a time on each connection. Raises `RetryableError` if an email may not have arrived.

    `security` configures TLS, the login and the connection limit. Without `security`, none of the three is used.
    """

    def __init__(
        self,
        host: str,
        port: int,
        timeout_seconds: float,
        *,
        answer_seconds: float = 600,
        retry_seconds: float = 1800,
        security: SmtpSettings | None = None,
    ) -> None:
        self._server = (security or SmtpSettings.of()).model_copy(update={"host": host, "port": port})
        self._timeout_seconds = timeout_seconds
        self._answer_seconds = answer_seconds
        self._command_seconds = max(timeout_seconds, COMMAND_SHARE * answer_seconds)
        self._retry_seconds = retry_seconds
        self._idle: list[aiosmtplib.SMTP] = []
        # The last greeting name that was accepted; tried first, because servers ban clients that they reject often.
        self._ehlo_name: str | None = None
        # This also limits the idle connections, because a connection is only opened if none is idle.
        self._slots = asyncio.Semaphore(self._server.max_connections or sys.maxsize)

    async def __aenter__(self) -> Self:
        """Connections are opened on demand."""
        return self

    async def __aexit__(self, *_: object) -> None:
        """Send QUIT on every idle connection."""
        await asyncio.gather(*(client.quit() for client in self._idle), return_exceptions=True)

    async def send(self, mail: Mail) -> str | Unanswered[str | None] | None:
        """Send one email. Returns `None` if accepted, the reply if permanently rejected, or `Unanswered` if late."""
        prompt = asyncio.get_running_loop().time() + PROMPT_SHARE * self._timeout_seconds
        recipient = f"RCPT TO:<{mail.recipient}>".encode("ascii")
        await self._take_slot()
        try:
            client = await self._begin(mail.sender)
        except BaseException:
            self._slots.release()
            raise
        answer = asyncio.create_task(self._finish(client, recipient, mail.message))
        answer.add_done_callback(lambda _: self._slots.release())
        if (left := prompt - asyncio.get_running_loop().time()) > 0:
            try:
                await asyncio.wait([answer], timeout=left)
            except asyncio.CancelledError:
                answer.cancel()  # otherwise the content could still be sent while another instance retries the email
                return await answer
        longest = 2 * self._command_seconds + self._answer_seconds
        return answer.result() if answer.done() else Unanswered(answer, longest)

    async def _take_slot(self) -> None:
        """Wait for a connection slot. The caller's bulkhead is no such limit: it releases calls with late replies."""
        try:
            async with asyncio.timeout(QUEUE_SHARE * self._timeout_seconds if self._slots.locked() else None):
                await self._slots.acquire()
        except TimeoutError:
            raise RetryableError("all connections that QS_SMTP_MAX_CONNECTIONS allows are in use", alive=True) from None

    async def _begin(self, sender: str) -> aiosmtplib.SMTP:
        """Send MAIL FROM on an idle or new connection, and return the connection if the server accepts."""
        command = f"MAIL FROM:<{sender}>".encode("ascii")
        try:
            reused = self._take_idle()
            client = reused or await connect(self._server, self._timeout_seconds, sender, accepted_name=self._ehlo_name)
        except UNREACHABLE as error:
            raise RetryableError(f"cannot reach the mail server: {error}") from error
        self._ehlo_name = client.local_hostname
        code, text = await self._execute(client, command, self._timeout_seconds)
        if code == OK:
            return client
        client.close()  # the connection may have reached the server's limit of emails per session
        cause = classify("sender", code, text)
        if reused and cause is not Cause.RATE:  # only a new connection shows whether the reply is about the sender
            raise RetryableError(f"the mail server replied {code} {_redacted(text)} on a reused connection", alive=True)
        raise _error(cause, code, text)

    async def _finish(self, client: aiosmtplib.SMTP, recipient: bytes, message: bytes) -> str | None:
        """Send the recipient and the content. Returns the reply if it is a permanent rejection."""
        return (
            await self._command(client, "recipient", recipient, (OK, FORWARDED))
            or await self._command(client, "message", b"DATA", (START_MAIL_INPUT,))
            or await self._deliver(client, message)
        )

    async def _command(self, client: aiosmtplib.SMTP, step: Step, line: bytes, expected: Collection[int]) -> str | None:
        """Send RCPT or DATA. Returns the reply if it is a permanent rejection."""
        code, message = await self._execute(client, line, self._command_seconds)
        if code in expected:
            return None
        with suppress(RetryableError):
            await self._execute(client, b"RSET", self._timeout_seconds)
        return self._handle_rejection(client, step, code, message)

    async def _execute(self, client: aiosmtplib.SMTP, line: bytes, seconds: float) -> tuple[int, str]:
        """Send a command, and return the reply's code and text.

        aiosmtplib's own `mail` and `rcpt` methods are not used, because they would parse each address twice.
        """
        try:
            async with asyncio.timeout(seconds):
                reply = await client.execute_command(line, timeout=None)
        except aiosmtplib.SMTPResponseException as error:
            return error.code, error.message
        except BaseException as error:
            client.close()
            self._close_idle()
            if isinstance(error, aiosmtplib.SMTPException | OSError):
                raise RetryableError(f"the mail server broke off: {error}") from error
            raise
        return reply.code, reply.message

    async def _deliver(self, client: aiosmtplib.SMTP, message: bytes) -> str | None:
        """Send the content, and wait for the reply. Without a reply the email may have arrived, so retry late."""
        assert client.protocol is not None
        try:
            async with asyncio.timeout(self._answer_seconds):
                client.protocol.write(message.replace(b"\r\n.", b"\r\n..") + b".\r\n")
                reply = await client.protocol.read_response()
        except aiosmtplib.SMTPResponseException as error:
            return self._handle_rejection(client, "message", error.code, error.message)
        except BaseException as error:  # also when this process stops
            client.close()
            self._close_idle()
            raise RetryableError(
                f"the mail server did not say whether it took the mail: {str(error) or type(error).__name__}",
                pause_seconds=self._retry_seconds,
            ) from error
        if reply.code != OK:
            return self._handle_rejection(client, "message", reply.code, reply.message)
        self._idle.append(client)
        return None

    def _take_idle(self) -> aiosmtplib.SMTP | None:
        """Take the most recently used connection, so that surplus connections can time out."""
        while self._idle:
            client = self._idle.pop()
            if client.is_connected:
                return client
        return None

    def _close_idle(self) -> None:
        """Close all idle connections after one has died: they are probably dead too, and each would cost a timeout."""
        while self._idle:
            self._idle.pop().close()

    def _handle_rejection(self, client: aiosmtplib.SMTP, step: Step, code: int, message: str) -> str:
        """Return the reply if it permanently rejects the recipient or message. Otherwise raise `RetryableError`."""
        cause = classify(step, code, message)
        # Close a connection that is out of sync, has hit a session limit, or might keep the server's old settings.
        if code < MIN_ERROR_CODE or code == OVER_LIMIT or cause is not Cause.EMAIL:
            client.close()
        else:
            self._idle.append(client)
        if cause is Cause.EMAIL and code >= PERMANENT:
            return f"{code} {_redacted(message)}"
        error = _error(cause, code, message)
        if isinstance(error, RejectedError):
            error.after_content = step == "message"
        raise error


def _redacted(reply: str) -> str:
    """Return the reply in a form that is safe to store and publish: without the addresses that servers echo."""
    return printable(mask_addresses(reply))


def _error(cause: Cause, code: int, message: str) -> RetryableError:
    """The error for a reply that is not final. The circuit breaker counts rejections that may concern all emails."""
    if code < MIN_ERROR_CODE:
        return RetryableError(f"the mail server does not speak SMTP: {_redacted(message)}")
    reason = f"the mail server replied {code} {_redacted(message)}"
    if cause is Cause.RATE:
        return RateLimitedError(reason)
    if cause is Cause.SENDER and ABOUT_GREETING.search(message):
        return RejectedError(f"{reason}: {EHLO_ADVICE}")
    if cause is Cause.SENDER:
        return RejectedError(f"{reason}: set QS_SMTP_TLS and QS_SMTP_USER" if code == NOT_LOGGED_IN else reason)
    return DeferredError(reason, alive=cause is Cause.EMAIL)


async def connect(
    server: SmtpSettings, timeout_seconds: float, sender: str = "", *, accepted_name: str | None = None
) -> aiosmtplib.SMTP:
    """Open a connection that is ready for an email from `sender`. Raises one of `UNREACHABLE`.

    Without `server.ehlo_name`, the greeting tries `accepted_name`, the sender's domain, and this host's name. No name
    suits all servers: relays reject a container's host name, and Exim on shared hosts rejects its own domains.
    """
    domain = sender.rpartition("@")[2] or None
    for name in dict.fromkeys([server.ehlo_name] if server.ehlo_name else [accepted_name or domain, domain, None]):
        try:
            return await _connect_as(name, server, timeout_seconds)
        except aiosmtplib.SMTPHeloError as error:
            if error.code < PERMANENT:
                raise
            reply = f"{error.code} {_redacted(error.message)}"
    raise PermissionError(f"mail server {server.host}:{server.port} rejects the greeting ({reply}): {EHLO_ADVICE}")


async def _connect_as(ehlo_name: str | None, server: SmtpSettings, timeout_seconds: float) -> aiosmtplib.SMTP:
    name = f"mail server {server.host}:{server.port}"
    client = aiosmtplib.SMTP(
        hostname=server.host, port=server.port, local_hostname=ehlo_name, timeout=timeout_seconds, start_tls=False
    )
    try:
        if server.implicit_tls:
            with server.explaining_tls(name):
                await client.connect(use_tls=True, tls_context=server.tls_context())
        else:
            await client.connect()
        await _greet(client)
        if server.tls and not server.implicit_tls:
            with server.explaining_tls(name):
                await _start_tls(client, server)
        if server.user:
            await _log_in(client, server, name)
    except BaseException:
        client.close()
        raise
    return client


async def _greet(client: aiosmtplib.SMTP) -> None:
    try:
        await client.ehlo()
    except aiosmtplib.SMTPHeloError as rejection:
        try:
            await client.helo()
        except ConnectionError:  # Exim hangs up after a rejection
            raise rejection from None


async def _start_tls(client: aiosmtplib.SMTP, server: SmtpSettings) -> None:
    if not client.supports_extension("starttls"):
        raise NotOfferedError
    try:
        await client.starttls(tls_context=server.tls_context())
        await client.ehlo()
    except aiosmtplib.SMTPServerDisconnected as error:
        raise ConnectionResetError from error


async def _log_in(client: aiosmtplib.SMTP, server: SmtpSettings, name: str) -> None:
    try:
        await client.login(server.user, server.password.get_secret_value())
    except aiosmtplib.SMTPAuthenticationError as error:
        advice = "correct QS_SMTP_USER, or the password in 'smtp_password'"
        raise PermissionError(f"{name} refuses user {server.user} ({error.code}): {advice}") from error
