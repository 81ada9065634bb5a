"""Parsing of raw emails. Malformed input never raises: characters that cannot be decoded are replaced."""

from dataclasses import dataclass
from datetime import UTC
from email import message_from_bytes
from email.errors import MessageError
from email.header import decode_header, make_header
from email.message import Message
from email.utils import getaddresses, parsedate_to_datetime
from functools import lru_cache
from typing import Any

from mailsink.mime import headers_and_text

SNIPPET_LENGTH = 250  # as in Mailpit
ADDRESS_HEADERS = {"From": "From", "To": "To", "Cc": "Cc", "Bcc": "Bcc", "Reply-To": "ReplyTo"}
Address = dict[str, str]


@dataclass(frozen=True, slots=True)
class Summary:
    """The fields of an email that a listing shows. `addresses` is keyed by the values of `ADDRESS_HEADERS`."""

    message_id: str
    subject: str
    addresses: dict[str, list[Address]]
    snippet: str


def summarise(raw: bytes, recipients: list[str]) -> Summary:
    """Summarise an email. Recipients that no header names count as Bcc. The snippet's whitespace is collapsed."""
    message, with_text = headers_and_text(raw)
    addresses = {name: _addresses(message, header) for header, name in ADDRESS_HEADERS.items()}
    addresses["From"] = addresses["From"][:1]
    named = {address["Address"].lower() for name in ("To", "Cc", "Bcc") for address in addresses[name]}
    addresses["Bcc"] += [{"Name": "", "Address": safe_text(one)} for one in recipients if one.lower() not in named]
    message_id = _header(message, "Message-ID").strip().removeprefix("<").removesuffix(">")
    snippet = " ".join(_parts(with_text)["Text"][: 4 * SNIPPET_LENGTH].split())[:SNIPPET_LENGTH]
    return Summary(message_id, _header(message, "Subject"), addresses, snippet)


def read_body(raw: bytes) -> dict[str, Any]:
    """Return an email's text, HTML and attachments, and its date if it has one."""
    message = message_from_bytes(raw)
    return {**_parts(message), "Date": _date(message)}


def _parts(message: Message) -> dict[str, Any]:
    texts = {"text/plain": "", "text/html": ""}
    attachments = []
    for number, part in enumerate(message.walk()):
        if part.is_multipart():
            continue
        kind = part.get_content_type()
        if part.get_content_disposition() == "attachment" or kind not in texts:
            attachments.append(_attachment(part, number))
        else:
            texts[kind] += _decoded(part)
    return {"Text": texts["text/plain"], "HTML": texts["text/html"], "Attachments": attachments}


def safe_text(value: object) -> str:
    """Convert to a string that is safe to store and send, replacing invalid Unicode."""
    return str(value).encode("utf-8", "replace").decode()


def _header(message: Message, name: str) -> str:
    return _decode_words(message.get(name, ""))


def _addresses(message: Message, name: str) -> list[Address]:
    found = _parsed_addresses(*map(str, message.get_all(name, [])))
    return [{"Name": _decode_words(name), "Address": safe_text(address)} for name, address in found if address]


@lru_cache(maxsize=8)  # most emails have the same From header, and no Cc, Bcc or Reply-To
def _parsed_addresses(*values: str) -> tuple[tuple[str, str], ...]:
    return tuple(getaddresses(list(values)))


def _decode_words(value: object) -> str:
    """Decode a header's encoded words (RFC 2047). If that fails, return the header as it is."""
    if "=?" not in str(value):
        return safe_text(value)
    try:
        return safe_text(make_header(decode_header(str(value))))
    except MessageError, LookupError, ValueError:
        return safe_text(value)


def _decoded(part: Message) -> str:
    payload = part.get_payload(decode=True)
    content = payload if isinstance(payload, bytes) else b""
    try:
        return safe_text(content.decode(part.get_content_charset("utf-8"), "replace"))
    except LookupError, ValueError:
        return content.decode("utf-8", "replace")


def _attachment(part: Message, number: int) -> dict[str, Any]:
    payload = part.get_payload(decode=True)
    return {
        "PartID": str(number),
        "FileName": safe_text(part.get_filename("")),
        "ContentType": safe_text(part.get_content_type()),
        "ContentID": safe_text(part.get("Content-ID", "")).strip("<>"),
        "Size": len(payload) if isinstance(payload, bytes) else 0,
    }


def _date(message: Message) -> str | None:
    try:
        date = parsedate_to_datetime(str(message["Date"]))
        return (date if date.tzinfo else date.replace(tzinfo=UTC)).astimezone(UTC).isoformat()
    except ValueError, TypeError, IndexError, OverflowError:
        return None
