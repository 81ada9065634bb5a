"""A fast parser for the two common MIME layouts. The `email` package parses line by line, which is far costlier."""

import re
from email import message_from_bytes
from email.message import Message

# Matches a header block in printable ASCII without folded lines.
HEAD = re.compile(r"(?:[A-Za-z-]+: [!-~][ -~]*\r\n)+\r\n")
ALTERNATIVES = re.compile(r'multipart/alternative; boundary="([\w=]+)"')


def headers_and_text(raw: bytes) -> tuple[Message, Message]:
    """Return two messages: one to read the email's headers from, and one to read its `text/plain` content from."""
    if raw.isascii() and (mail := _parse_entity(raw.decode())) is not None:
        if _has_type(mail, "text/plain"):
            return mail, mail
        if (text := _text_beside_html(mail)) is not None:
            return mail, text
    whole = message_from_bytes(raw)
    return whole, whole


def _text_beside_html(mail: Message) -> Message | None:
    """Return the text part of a multipart/alternative email that has exactly a text and an HTML part, else None."""
    if not (kind := ALTERNATIVES.fullmatch(mail.get("Content-Type", ""))):
        return None
    body, delimiter = f"\r\n{mail.get_payload()}", f"--{kind[1]}"
    pieces = body.split(f"\r\n{delimiter}\r\n")
    if len(pieces) != 3 or pieces[0] or body.count(delimiter) != 3 or not body.endswith(f"\r\n{delimiter}--\r\n"):
        return None
    text, html = _parse_entity(pieces[1]), _parse_entity(pieces[2])
    return text if _has_type(text, "text/plain") and _has_type(html, "text/html") else None


def _parse_entity(source: str) -> Message | None:
    """Parse the headers and leave the body unparsed. Return None unless the headers are plain, unfolded ASCII."""
    if not (head := HEAD.match(source)):
        return None
    entity = Message()
    for line in head[0].split("\r\n")[:-2]:
        name, _, value = line.partition(": ")
        entity[name] = value
    entity.set_payload(source[head.end() :])
    return entity


def _has_type(entity: Message | None, content_type: str) -> bool:
    return entity is not None and entity.get_content_type() == content_type
