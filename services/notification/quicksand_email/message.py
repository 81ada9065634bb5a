"""An email as it goes over the wire: RFC 5322 and MIME, in ASCII.

It is written by hand, because the `email` package needs about 1 ms more CPU time per message, half of this service's
total. That package also decodes what looks like an encoded word (`=?utf-8?q?..?=`, RFC 2047) in a file name.
"""

import re
import textwrap
from base64 import encodebytes
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from email.header import Header
from email.utils import format_datetime, formataddr
from typing import Any, Self
from urllib.parse import quote
from uuid import UUID

ATOM_CHARACTER = r"[\w!#$%&'*+/=?^`{|}~-]"
ATOM = f"{ATOM_CHARACTER}+"
ADDRESS = re.compile(rf"(?=.{{3,254}}$){ATOM}(\.{ATOM})*@[a-z0-9-]+(\.[a-z0-9-]+)*", re.ASCII | re.IGNORECASE)
# Laxer than ADDRESS: it allows quotes and stray dots, because mobile carriers have issued such addresses.
RECIPIENT = re.compile(rf'(?=.{{3,254}}$)(({ATOM_CHARACTER}|\.)+|"([ !#-\[\]-~]|\\[ -~])+")@[\w.-]+', re.ASCII)
MEDIA_TYPE = re.compile(r"(?!multipart/|message/)[\w.+-]+/[\w.+-]+", re.ASCII | re.IGNORECASE)
NAMED = re.compile(r'(?:"(?P<quoted>[^"\\]*)"|(?P<name>[^"<>@]*?)) *<(?P<address>.*)>')
LONGEST_NAME = 100
# Mail clients decode it even inside an address, where it cannot be escaped.
ENCODED_WORD = re.compile(r"=\?.*\?[bq]\?", re.IGNORECASE)
MAX_MESSAGE_BYTES = 10_000_000  # as sent; Postmark allows 10 MB, and Postfix by default 10,240,000 bytes
MAX_ATTACHED_BYTES = MAX_MESSAGE_BYTES * 57 // 78  # base64 turns 57 bytes into a line of 78
PLAIN_FILE_NAME = re.compile(r"[\w .,()+-]{1,64}", re.ASCII)
PLAIN = re.compile(r"(?=.{1,66}$)[!->@-~]+( [!->@-~]+)*")  # a subject line that needs no encoding or folding
BOUNDARY = "=_part"  # base64 has no underscore, so no content contains it
OUTER_BOUNDARY = "=_mixed"


@dataclass(frozen=True)
class Mailbox:
    """An address, and how a header shows it with its display name."""

    address: str
    header: str

    @classmethod
    def parse(cls, text: str) -> Self:
        """Parse `ann@example.com` or `Ann <ann@example.com>`. Raises `ValueError` that says what to write."""
        name, address = "", text.strip()
        if named := NAMED.fullmatch(address):
            name, address = named["quoted"] or named["name"] or "", named["address"]
        if not ADDRESS.fullmatch(address) or ENCODED_WORD.search(address):
            raise ValueError(f"is {text!r}: write one address in ASCII, as ann@example.com or Ann <ann@example.com>")
        if not name.isprintable() or len(name) > LONGEST_NAME:
            raise ValueError(f"is {text!r}: write a name of at most {LONGEST_NAME} printable characters")
        if name.isascii():
            # Keep it in one word, because some parsers insert a space between two.
            shown = Header(name, "utf-8").encode(maxlinelen=0) if "=?" in name else name
            return cls(address, formataddr((shown, address)))
        return cls(address, f"{Header(name, 'utf-8', header_name='Reply-To').encode()}\n <{address}>")


@dataclass(frozen=True)
class Sender:
    """The headers From and Reply-To. `author` also gives the envelope's sender, and the domain of Message-IDs."""

    author: Mailbox
    reply_to: Mailbox | None = None
    # Replaces `author` only in the From header, so that bounces still reach `author`.
    shown_author: Mailbox | None = None

    def showing(self, author: str, reply_to: str) -> Self:
        """Return a copy with these From and Reply-To headers; "" keeps a header as it is. Raises `ValueError`."""
        headers = {"shown_author": author, "reply_to": reply_to}
        return replace(self, **{name: Mailbox.parse(text) for name, text in headers.items() if text})


DEFAULT_FROM = "hello@quicksand.example"
DEFAULT_SENDER = Sender(Mailbox.parse(DEFAULT_FROM))


@dataclass(frozen=True)
class Attachment:
    """A file in an email. Text must be in UTF-8. Raises `ValueError` for an invalid argument."""

    filename: str
    content: bytes = field(repr=False)
    media_type: str = "application/octet-stream"

    def __post_init__(self) -> None:
        if type(self.content) is not bytes:
            raise ValueError("an attachment's content must be bytes: encode a text, or read the file")
        if not self.filename or not self.filename.isprintable():
            raise ValueError("an attachment needs a file name of printable characters")
        if not MEDIA_TYPE.fullmatch(self.media_type):
            raise ValueError(f"{self.media_type!r} is no media type of a file: write one such as application/pdf")


Attach = Callable[[Mapping[str, Any]], Awaitable[Sequence[Attachment]]]
"""Produces an email's attachments from the variables of its templates. It runs at each attempt to send the email."""


@dataclass(frozen=True)
class Mail:
    """A message with the addresses of its envelope."""

    recipient: str
    message: bytes
    sender: str = DEFAULT_SENDER.author.address


def write(
    id_: UUID,
    email: str,
    subject: str,
    body: str,
    html: str | None = None,
    *,
    sender: Sender = DEFAULT_SENDER,
    attachments: Sequence[Attachment] = (),
) -> bytes:
    """Encode the message. With `html` it is multipart/alternative. No subject or content can add a header or a part.

    Raises `ValueError` unless `email` is one address in ASCII, and if the message is too large.
    """
    if sum(len(file.content) for file in attachments) > MAX_ATTACHED_BYTES:
        raise ValueError(f"its attachments have more than {MAX_ATTACHED_BYTES:,} bytes: send a link instead")
    if not is_recipient(email):
        raise ValueError(f"{email!r} is no address")
    shown = subject if PLAIN.fullmatch(subject) else Header(subject, "utf-8", header_name="Subject").encode()
    content = _part("text/plain", body.encode()) if html is None else _alternatives(body, html)
    lines = (
        f"From: {(sender.shown_author or sender.author).header}",
        *([f"Reply-To: {sender.reply_to.header}"] if sender.reply_to else ()),
        f"To: {email}",
        f"Subject: {shown}",
        f"Date: {format_datetime(datetime.now(UTC))}",
        f"Message-ID: <{id_}@{sender.author.address.rpartition('@')[2]}>",
        "X-PM-KeepID: true",  # or Postmark replaces the Message-ID, by which a duplicate is recognized
        "MIME-Version: 1.0",
        _multipart("mixed", OUTER_BOUNDARY, content, *map(_attached, attachments)) if attachments else content,
    )
    message = "\n".join(lines).replace("\n", "\r\n").encode("ascii")
    if len(message) > MAX_MESSAGE_BYTES:
        raise ValueError(f"it has more than {MAX_MESSAGE_BYTES:,} bytes in base64: send a link instead")
    return message


def is_recipient(text: str) -> bool:
    """Whether the text is one address in ASCII, without a name."""
    return bool(RECIPIENT.fullmatch(text)) and not ENCODED_WORD.search(text)


def _alternatives(body: str, html: str) -> str:
    """Build a multipart/alternative. The HTML comes last, because clients prefer the last part (RFC 2046, 5.1.4)."""
    return _multipart("alternative", BOUNDARY, _part("text/plain", body.encode()), _part("text/html", html.encode()))


def _multipart(subtype: str, boundary: str, *parts: str) -> str:
    content = "".join(f"--{boundary}\n{part}" for part in parts)
    return f'Content-Type: multipart/{subtype}; boundary="{boundary}"\n\n{content}--{boundary}--\n'


def _attached(file: Attachment) -> str:
    disposition = f"Content-Disposition: attachment;\n {_file_name(file.filename)}\n"
    return disposition + _part(file.media_type.lower(), file.content)


def _file_name(name: str) -> str:
    """Return the parameter `filename`. An unusual name is percent-encoded, in lines of whole characters (RFC 2231)."""
    if PLAIN_FILE_NAME.fullmatch(name):
        return f'filename="{name}"'
    characters = " ".join(["utf-8''", *(quote(each, safe="") for each in name)])
    lines = (line.replace(" ", "") for line in textwrap.wrap(characters, 60))
    return ";\n ".join(f"filename*{number}*={line}" for number, line in enumerate(lines))


def _part(media_type: str, content: bytes) -> str:
    charset = '; charset="utf-8"' if media_type.startswith("text/") else ""
    return f"Content-Type: {media_type}{charset}\nContent-Transfer-Encoding: base64\n\n{encodebytes(content).decode()}"
