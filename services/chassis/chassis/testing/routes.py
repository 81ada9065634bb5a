"""Calls a service's routes inside a test's transaction, without a server.

The request takes the same path as in the service: token, idempotency key, validation, commit, problem document. The
route's commit only releases a savepoint, so the test's rollback undoes the route's changes.
"""

import asyncio
import json as jsonlib
import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from urllib.parse import unquote

import jwt
from cryptography.hazmat.primitives.asymmetric import ec
from fastapi import APIRouter
from jwt.algorithms import ECAlgorithm
from pydantic_core import to_json, to_jsonable_python
from starlette.datastructures import Headers
from starlette.types import ASGIApp, Message

from chassis.data import Changes, Database, Transaction
from chassis.data.ids import uuid7
from chassis.data.reading import Reads
from chassis.effects.requests import Request, Requests
from chassis.http import Http
from chassis.http.keys import ALGORITHM, TokenSettings
from chassis.messaging import Emission, Partitions, emitted
from chassis.messaging.publishing.outbox import Declared
from chassis.runtime import BaseProcessSettings, Shared
from chassis.schema.tables import PARTITIONS
from chassis.testing.transactions import NestedDatabase, refresh

AUDIENCE = "tests"


@dataclass(frozen=True)
class Answer:
    """The response that `call()` returns. `emitted` and `requests` are the route's events and requested effects."""

    status: int
    headers: Headers
    body: bytes
    emitted: list[Emission]
    requests: list[Request]

    @property
    def json(self) -> Any:
        """The body, parsed as JSON. Raises `ValueError` for any other body."""
        return jsonlib.loads(self.body)


async def call(
    transaction: Transaction,
    router: APIRouter | Http,
    method: str,
    path: str,
    *,
    caller: str | None = None,
    scope: str = "",
    claims: Mapping[str, Any] | None = None,
    json: object = None,
    content: bytes = b"",
    headers: Mapping[str, str] | None = None,
    provide: Iterable[object] = (),
) -> Answer:
    """Send one request to a router, without a server, and return its `Answer`.

    The request passes authentication, idempotency and validation, as in production. The route and the test see each
    other's rows. An unexpected exception gives status 500, and its traceback is logged.

    `caller`, `scope` and further `claims` go into a bearer token; without a `caller`, no token is sent. Each call has a
    new `Idempotency-Key`, unless `headers` has one. `provide` lists the objects that the route gets through
    `provided()`, such as settings and clients; `Partitions` is always provided. The route and the test share no context
    variables.

    `content` is a body that is not JSON, such as a form; name its `Content-Type` in `headers`. Pass an `Http` as the
    router to include its middleware and exception handlers. An endless streamed response would hang the call.
    """
    database, committed = await NestedDatabase.inside(transaction), list[Changes]()
    database.shared[Declared] = transaction.state(Declared)
    database.listeners.append(committed.append)
    with _bearer(caller, scope, claims) as (tokens, authorization):
        sent = {"content-type": "application/json", "idempotency-key": str(uuid7()), **authorization}
        sent |= {name.lower(): value for name, value in (headers or {}).items()}
        async with _http(router, database, tokens, *provide).application() as api:
            start, *parts = await exchange(api, method, path, sent, content if json is None else to_json(json))
    await refresh(transaction)
    return Answer(
        status=start["status"],
        headers=Headers(raw=start["headers"]),
        body=b"".join(part.get("body", b"") for part in parts),
        emitted=[emission for changes in committed for emission in emitted(changes)],
        requests=[request for changes in committed for request in changes.state(Requests).all],
    )


@contextmanager
def _bearer(
    caller: str | None, scope: str, more: Mapping[str, Any] | None = None
) -> Iterator[tuple[TokenSettings, dict[str, str]]]:
    """Yield settings with a new public key, and the header with a matching token."""
    key = ec.generate_private_key(ec.SECP256R1())
    claims = {
        "sub": caller,
        "scope": scope,
        "aud": AUDIENCE,
        "exp": int(time.time()) + 3600,
        **to_jsonable_python(more or {}),
    }
    private = jwt.PyJWK(ECAlgorithm.to_jwk(key, as_dict=True))
    header = {"authorization": f"Bearer {jwt.encode(claims, private, ALGORITHM, headers={'kid': AUDIENCE})}"}
    with TemporaryDirectory() as directory:
        keys = Path(directory, "keys.json")
        keys.write_bytes(to_json({"keys": [ECAlgorithm.to_jwk(key.public_key(), as_dict=True) | {"kid": AUDIENCE}]}))
        yield TokenSettings(keys_file=keys, audience=AUDIENCE), {} if caller is None else header


def _http(router: APIRouter | Http, database: Database, *others: object) -> Http:
    shared = Shared()
    for each in (BaseProcessSettings.model_construct(), Reads(database), Partitions(PARTITIONS), *others):
        # Register under all base classes, so that a fake is found by the real client's class.
        shared.put(each, *type(each).__mro__)
    shared.put(database, Database)
    http = router if isinstance(router, Http) else Http(router)
    http.join(shared)
    return http


async def exchange(api: ASGIApp, method: str, target: str, headers: Mapping[str, str], body: bytes) -> list[Message]:
    """Send one request to the ASGI app, and return the messages of the response."""
    path, _, query = target.partition("?")
    scope = {
        "type": "http",
        "http_version": "1.1",
        "scheme": "http",
        "method": method.upper(),
        "root_path": "",
        "path": unquote(path),
        "raw_path": path.encode(),
        "query_string": query.encode(),
        "headers": Headers(headers).raw,
    }
    received: asyncio.Queue[Message] = asyncio.Queue()
    received.put_nowait({"type": "http.request", "body": body})
    messages: list[Message] = []

    async def send(message: Message) -> None:
        messages.append(message)
        if message["type"] == "http.response.body" and not message.get("more_body", False):
            received.put_nowait({"type": "http.disconnect"})

    # A separate task keeps the request's context variables from leaking into the test.
    await asyncio.ensure_future(api(scope, received.get, send))
    return messages
