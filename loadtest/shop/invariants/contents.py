"""Extracts what a recipient reads in an email: its text part, and the visible text of its HTML part.

The mail server's listing has only snippets, which Mailpit takes from the HTML part, so this module fetches the raw
emails. Fetching them does not mark them as read.
"""

import asyncio
import re
from collections.abc import Sequence
from email import message_from_bytes
from email.message import Message
from html import unescape
from http import HTTPStatus
from typing import NamedTuple

import aiohttp

from quicksand.base.errors import StackError
from quicksand.clients.http import NotThereError, ask

CONNECTIONS = 8
INVISIBLE = re.compile(r"<!--.*?-->|<(head|style|script)\b.*?</\1\s*>", re.DOTALL | re.IGNORECASE)
# Inline tags do not separate words, so they are removed. Any other tag becomes a space.
INLINE_TAG = re.compile(r"</?(?:a|b|code|em|font|i|small|span|strong|u)\b[^>]*>", re.IGNORECASE)
TAG = re.compile(r"<[a-zA-Z/!][^>]*>")


class Content(NamedTuple):
    """An email's text and visible HTML, with whitespace collapsed. `html` is `None` if there is no such part."""

    text: str
    html: str | None


def content_of(source: bytes) -> Content:
    parts: dict[str, list[str]] = {"text/plain": [], "text/html": []}
    for part in message_from_bytes(source).walk():
        if (found := parts.get(part.get_content_type())) is not None:
            found.append(_decoded(part))
    text, html = (" ".join(found) for found in parts.values())
    visible = unescape(TAG.sub(" ", INLINE_TAG.sub("", INVISIBLE.sub("", html))))
    return Content(" ".join(text.split()), " ".join(visible.split()) if parts["text/html"] else None)


def _decoded(part: Message) -> str:
    payload = part.get_payload(decode=True)
    content = payload if isinstance(payload, bytes) else b""
    try:
        return content.decode(part.get_content_charset("utf-8"), "replace").encode(errors="replace").decode()
    except LookupError, ValueError:
        return content.decode(errors="replace")


async def read_sources(client: aiohttp.ClientSession, url: str, ids: Sequence[str]) -> dict[str, bytes]:
    """Fetch raw emails with consecutive IDs, given newest first. Deleted ones are omitted. Raises `StackError`."""
    try:
        together = await ask(client, "GET", f"{url}/api/v1/sources", first=ids[-1], last=ids[0])
    except NotThereError:  # Mailpit has no bulk endpoint
        return await read_each(client, url, ids)
    return {id_: source.encode("latin-1") for id_, source in together.items()}


async def read_each(client: aiohttp.ClientSession, url: str, ids: Sequence[str]) -> dict[str, bytes]:
    """Fetch raw emails from Mailpit, one request each. Deleted ones are omitted. Raises `StackError`."""
    connections = asyncio.Semaphore(CONNECTIONS)
    found = await asyncio.gather(*(_source(client, f"{url}/api/v1/message/{id_}/raw", connections) for id_ in ids))
    return {id_: source for id_, source in zip(ids, found, strict=True) if source is not None}


async def _source(client: aiohttp.ClientSession, url: str, connections: asyncio.Semaphore) -> bytes | None:
    try:
        async with connections, client.get(url) as response:
            if response.status == HTTPStatus.NOT_FOUND:
                return None
            response.raise_for_status()
            return await response.read()
    except (aiohttp.ClientError, TimeoutError) as error:
        raise StackError(f"{url} cannot be read ({str(error) or type(error).__name__}); see quicksand status") from None
