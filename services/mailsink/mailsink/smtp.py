"""The SMTP server. A 250 after DATA means that the email is on disk. A connection may carry many emails.

Recipients whose local part starts with `refused` always get a 550, so that a sender's handling of permanent rejections
can be tested on any stack.
"""

import asyncio
import re
from typing import Any
from weakref import WeakSet

from aiosmtpd.smtp import SMTP, Envelope, Session

from chassis.runtime import listen
from chassis.telemetry import get_logger
from mailsink.chaos import Chaos
from mailsink.mail import safe_text, summarise
from mailsink.mailbox import Mailbox, Reply
from simulator import StoreError

SIZE_LIMIT_BYTES = 1024 * 1024
IDLE_LIMIT_SECONDS = 300  # the minimum in RFC 5321 (4.5.3.2.7)
REFUSED_PREFIX = "refused"
# An address with a dot-atom or quoted local part (RFC 5321), then optional parameters.
ADDRESS = re.compile(
    r"""<((?:[a-z0-9!#$%&'*+/=?^_`{|}~.-]+|"(?:[^"\\]|\\.)+")@[a-z0-9-]+(?:\.[a-z0-9-]+)*)>(?: (.*))?""",
    re.ASCII | re.IGNORECASE,
)


class Receiver:
    """The aiosmtpd handler for SMTP commands. aiosmtpd prescribes the names of the `handle_*` hooks."""

    def __init__(self, mailbox: Mailbox, chaos: Chaos) -> None:
        self._mailbox = mailbox
        self._chaos = chaos
        # Each connection's last accepted email, kept until a further command shows that the sender has read our 250.
        self._last_mail: dict[SMTP, tuple[Envelope, bytes]] = {}
        self.storing = 0
        self.idle = asyncio.Event()
        self.idle.set()

    async def handle_QUIT(self, server: SMTP, _: Session, __: Envelope) -> str:  # noqa: N802
        self._last_mail.pop(server, None)
        return "221 Bye"

    async def handle_MAIL(self, server: SMTP, _: Session, envelope: Envelope, sender: str, options: list[str]) -> str:  # noqa: N802
        """Accept the sender, unless a chaos trigger fires."""
        self._last_mail.pop(server, None)
        trigger = self._chaos.triggers.Sender
        if trigger.fires():
            return await self._reject(Reply("MAIL", f"{trigger.ErrorCode} Chaos sender error", safe_text(sender)))
        envelope.mail_from = sender
        envelope.mail_options.extend(options)
        return "250 2.1.0 Ok"

    async def handle_RCPT(self, _: SMTP, __: Session, envelope: Envelope, recipient: str, options: list[str]) -> str:  # noqa: N802
        """Accept a recipient, unless a chaos trigger fires or the address starts with `refused`."""
        trigger = self._chaos.triggers.Recipient
        rejection = ""
        if trigger.fires():
            rejection = f"{trigger.ErrorCode} Chaos recipient error"
        elif recipient.lower().startswith(REFUSED_PREFIX):
            rejection = "550 5.1.1 Mailbox unavailable: this recipient is always refused"
        if rejection:
            return await self._reject(Reply("RCPT", rejection, safe_text(envelope.mail_from), safe_text(recipient)))
        envelope.rcpt_tos.append(recipient)
        envelope.rcpt_options.extend(options)
        return "250 2.1.5 Ok"

    async def handle_DATA(self, server: SMTP, _: Session, envelope: Envelope) -> str:  # noqa: N802
        """Store the email, then acknowledge it."""
        self.storing += 1
        self.idle.clear()
        try:
            return await self._store(server, envelope)
        finally:
            self.storing -= 1
            if not self.storing:
                self.idle.set()

    async def _store(self, server: SMTP, envelope: Envelope) -> str:
        raw = bytes(envelope.original_content or b"")
        try:
            number = await self._mailbox.store(safe_text(envelope.mail_from), envelope.rcpt_tos, raw)
        except asyncio.CancelledError:  # the sender disconnected, but the write still completes
            self._log_unread_reply(envelope, raw)
            raise
        except Exception as error:  # noqa: BLE001  not the client's fault, so ask it to retry
            get_logger().error("a mail could not be kept", error=f"{type(error).__name__}: {error}")
            return "451 4.3.0 Not kept, try again later"
        if server.transport is None or server.transport.is_closing():
            self._log_unread_reply(envelope, raw)
        else:
            self._last_mail[server] = envelope, raw
        return f"250 2.0.0 Ok: kept as {number}"

    def on_disconnect(self, server: SMTP) -> None:
        """Log the last 250 as possibly unread if the sender disconnects without another command, as on a timeout."""
        if accepted := self._last_mail.pop(server, None):
            self._log_unread_reply(*accepted)

    def _log_unread_reply(self, envelope: Envelope, raw: bytes) -> None:
        recipients = [safe_text(one) for one in envelope.rcpt_tos]
        message_id = summarise(raw, recipients).message_id
        for recipient in recipients:
            self._mailbox.log(Reply("DATA", "250", safe_text(envelope.mail_from), recipient, message_id, heard=False))

    async def _reject(self, reply: Reply) -> str:
        """Log a rejection, and return its reply text once the log is durable."""
        try:
            await self._mailbox.log(reply)
        except StoreError as error:
            get_logger().error("a refusal could not be logged", error=str(error))
            return "451 4.3.0 Not now, try again later"
        return reply.text

    async def handle_exception(self, error: Exception) -> str:
        """Reply with a permanent error. aiosmtpd raises on some malformed addresses, and a retry would fail too."""
        get_logger().warning("a command could not be read", error=f"{type(error).__name__}: {error}")
        return "501 5.5.4 The command cannot be read"


class Connection(SMTP):
    """An SMTP connection that reports its end to the `Receiver`."""

    event_handler: Receiver

    def _getaddr(self, arg: str) -> tuple[str | None, str | None]:
        """Split the argument of MAIL or RCPT into the address and its parameters.

        This replaces aiosmtpd's parser, which costs a quarter of the time per email, and drops quotation marks that
        belong to the address.
        """
        if address := ADDRESS.fullmatch(arg):
            return address[1], address[2] or ""
        return super()._getaddr(arg)

    def connection_lost(self, error: Exception | None) -> None:
        self.event_handler.on_disconnect(self)
        super().connection_lost(error)


class SmtpServer:
    """The listener and its open connections."""

    def __init__(self, receiver: Receiver) -> None:
        self._receiver = receiver
        self._connections: WeakSet[SMTP] = WeakSet()
        self._server: asyncio.Server | None = None

    async def start(self, host: str, port: int) -> None:
        """Start listening. Raises `SystemExit` with a message if the port is in use."""
        self._server = await asyncio.get_running_loop().create_server(self._connect, sock=listen(host, port))

    async def stop(self) -> None:
        """Stop listening, acknowledge the emails that are being stored, then close all connections."""
        assert self._server is not None
        self._server.close()
        while self._receiver.storing:  # another email may have arrived between the idle signal and this task's wake-up
            await self._receiver.idle.wait()
        for connection in self._connections:
            if connection.transport is not None:
                connection.transport.close()

    def _connect(self) -> Any:
        connection = Connection(
            self._receiver,
            data_size_limit=SIZE_LIMIT_BYTES,
            enable_SMTPUTF8=True,
            hostname="mailsink",
            ident="Quicksand mail sink",
            timeout=IDLE_LIMIT_SECONDS,
            loop=asyncio.get_running_loop(),
        )
        self._connections.add(connection)
        return connection
