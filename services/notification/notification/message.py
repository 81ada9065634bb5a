"""An email as it goes over the wire: RFC 5322 and MIME, in ASCII.

The structure is fixed, so it is written directly. The `email` package needs many times the CPU for the same message.
"""

import re
from base64 import encodebytes
from dataclasses import dataclass
from email.header import Header
from email.utils import formataddr, formatdate
from typing import Self
from uuid import UUID

RECIPIENT = re.compile(r'([!-~]+|"[ -~]+"@[!-~]+)')  # the order service has checked the rest
ATOM = r"[\w!#$%&'*+/=?^`{|}~-]+"
ADDRESS = re.compile(rf"(?=.{{3,254}}$){ATOM}(\.{ATOM})*@[a-z0-9-]+(\.[a-z0-9-]+)*", re.ASCII | re.IGNORECASE)
NAMED = re.compile(r'(?:"(?P<quoted>[^"\\]*)"|(?P<name>[^"<>@]*?)) *<(?P<address>.*)>')
LONGEST_NAME = 100
PLAIN = re.compile(r"(?=.{1,66}$)[!->@-~]+( [!->@-~]+)*")  # a subject that fits a line and has no encoded word
BOUNDARY = "=_part"  # base64 has no underscore, so no content contains it


@dataclass(frozen=True)
class Mailbox:
    """An address, and how a header shows it with its display name."""

    address: str
    header: str

    @classmethod
    def parse(cls, text: str) -> Self:
        """From `shop@example.com` or `Shop <shop@example.com>`. Raises `ValueError` that says what to write."""
        name, address = "", text.strip()
        if named := NAMED.fullmatch(address):
            name, address = named["quoted"] or named["name"] or "", named["address"]
        if not ADDRESS.fullmatch(address):
            raise ValueError(f"is {text!r}: write one address in ASCII, as shop@example.com or Shop <shop@example.com>")
        if not name.isprintable() or len(name) > LONGEST_NAME:
            raise ValueError(f"is {text!r}: write a name of at most {LONGEST_NAME} printable characters")
        if name.isascii():
            return cls(address, formataddr((name, address)))
        return cls(address, f"{Header(name, 'utf-8', header_name='Reply-To').encode()}\n <{address}>")


@dataclass(frozen=True)
class Sender:
    """The headers From and Reply-To. The first also gives the envelope's sender, and the domain of Message-IDs."""

    author: Mailbox
    reply_to: Mailbox | None = None


DEFAULT_FROM = "Quicksand Tickets <shop@quicksand.example>"
DEFAULT_SENDER = Sender(Mailbox.parse(DEFAULT_FROM))


@dataclass(frozen=True)
class Mail:
    """A message with the addresses of its envelope."""

    recipient: str
    message: bytes
    sender: str = DEFAULT_SENDER.author.address


def write(
    id_: UUID, email: str, subject: str, body: str, html: str | None = None, *, sender: Sender = DEFAULT_SENDER
) -> bytes:
    """The message. With `html` it is multipart/alternative. No subject or content can add a header or a part.

    Raises `ValueError` if the address has a space, a control character or a character outside ASCII.
    """
    if not RECIPIENT.fullmatch(email):
        raise ValueError(f"{email!r} is no address")
    shown = subject if PLAIN.fullmatch(subject) else Header(subject, "utf-8", header_name="Subject").encode()
    lines = (
        f"From: {sender.author.header}",
        *([f"Reply-To: {sender.reply_to.header}"] if sender.reply_to else ()),
        f"To: {email}",
        f"Subject: {shown}",
        f"Date: {formatdate(usegmt=True)}",
        f"Message-ID: <{id_}@{sender.author.address.rpartition('@')[2]}>",
        "X-PM-KeepID: true",  # else Postmark replaces the Message-ID, by which a duplicate is recognized
        "MIME-Version: 1.0",
        _part("plain", body) if html is None else _alternatives(body, html),
    )
    return "\n".join(lines).replace("\n", "\r\n").encode("ascii")


def _alternatives(body: str, html: str) -> str:
    """The preferred part comes last (RFC 2046, 5.1.4)."""
    return (
        f'Content-Type: multipart/alternative; boundary="{BOUNDARY}"\n\n'
        f"--{BOUNDARY}\n{_part('plain', body)}--{BOUNDARY}\n{_part('html', html)}--{BOUNDARY}--\n"
    )


def _part(subtype: str, content: str) -> str:
    headers = f'Content-Type: text/{subtype}; charset="utf-8"\nContent-Transfer-Encoding: base64\n'
    return f"{headers}\n{encodebytes(content.encode()).decode()}"
