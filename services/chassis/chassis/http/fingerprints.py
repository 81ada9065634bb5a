"""Hashes a request, so that a retry can be told from a different request that reuses the idempotency key."""

import asyncio
import hashlib
import json
import re
from collections.abc import Callable, Iterable
from contextlib import suppress
from typing import Any

from starlette.requests import Request

from chassis.http.bodies import JsonRequest, UnreadableError

BOUNDARY = re.compile(r'multipart/.*;\s*boundary="?([^";]+)', re.IGNORECASE)


async def fingerprints(request: Request, query: str | None, meaning: Callable[[str], str] | None) -> list[bytes]:
    """Return the request's hash, followed by the hashes that other releases may have stored for the same request.

    JSON is hashed in canonical form (RFC 8785), after `meaning` has normalized its strings. A multipart form is hashed
    without its boundary, which may differ in a retry. A large body is loaded only if it is declared as JSON.
    """
    kind, path = request.headers.get("Content-Type", "application/json"), request.scope["path"].encode()
    spool = request.spool if isinstance(request, JsonRequest) and request.spool.is_on_disk else None
    raw: Iterable[bytes] = spool or [await request.body()]
    normalized = plain = raw
    if not spool or kind.partition(";")[0].strip().lower().endswith(("/json", "+json")):
        with suppress(ValueError, UnreadableError):
            document = await request.json()
            plain = [_canonical(document)]
            normalized = [_canonical(_normalize(document, meaning))] if meaning else plain
    if plain is raw and (boundary := BOUNDARY.match(kind)):
        separator = f"--{boundary[1]}".encode("latin-1")
        normalized = plain = [
            await asyncio.to_thread(hash_parts, raw, separator) if spool else hash_parts(raw, separator)
        ]
    texts = [(path, normalized), (path, plain), (path, raw)]
    # Hash both with and without the query string, because another release of the route may declare other parameters.
    texts.insert(len(texts) if query is None else 0, (path + b"?" + (query or "").encode(), normalized))
    hashes = (_hash(*text) for text in texts)
    return await asyncio.to_thread(list, hashes) if spool else list(hashes)


def hash_parts(chunks: Iterable[bytes], separator: bytes) -> bytes:
    """Hash each part between the separators, and concatenate the hashes. Chunks may end anywhere."""
    digests, current, rest = bytearray(), hashlib.sha256(), b""
    for chunk in chunks:
        *ended, rest = (rest + chunk).split(separator)
        for part in ended:
            current.update(part)
            digests += current.digest()
            current = hashlib.sha256()
        current.update(rest[: -len(separator)])
        rest = rest[-len(separator) :]  # keep the tail, because a separator may span two chunks
    current.update(rest)
    return bytes(digests + current.digest())


def _hash(target: bytes, chunks: Iterable[bytes]) -> bytes:
    digest = hashlib.sha256(target + b"\0")
    for chunk in chunks:
        digest.update(chunk)
    return digest.digest()


def _canonical(document: Any) -> bytes:
    return json.dumps(document, sort_keys=True, separators=(",", ":")).encode()


def _normalize(value: Any, meaning: Callable[[str], str]) -> Any:
    if isinstance(value, str):
        return meaning(value)
    if isinstance(value, list):
        return [_normalize(each, meaning) for each in value]
    return {name: _normalize(each, meaning) for name, each in value.items()} if isinstance(value, dict) else value
