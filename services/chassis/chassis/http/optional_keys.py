"""Idempotency keys that a client sends to a command without `@idempotent`.

Such a command may commit several times, roll back, stream, or respond with a secret, and a client's header must not
change that. So the key is looked up before the command, and claimed only as part of each commit. Of two concurrent
duplicates both may run, but only one commits.

The response is encrypted with the client's key, of which only a hash is stored. A stream, a file, or a response with a
cookie or `Cache-Control: no-store` is not stored at all: a retry gets 409.
"""

import hashlib
import json
import os
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field, replace
from typing import Any

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from sqlalchemy import Row
from sqlalchemy.exc import DBAPIError
from starlette.responses import Response

from chassis.data import Changes, Database, Transaction, consistency
from chassis.http.idempotency import EXISTING, Content, Key, claim, columns_of
from chassis.http.problems import ProblemError, problem

NONCE_BYTES = 12
ABORTED = "25P02"  # the SQLSTATE of a statement in a transaction that has failed
NOT_REPLAYED = "a request with this key was processed before, and its response cannot be sent again: read the result"
UNFINISHED = "a request with this key has saved a part of its changes, and is still running or has failed"


@dataclass(frozen=True)
class OptionalKey(Key):
    """A key that is stored as a hash. `secret` is derived from the client's value, and encrypts the response."""

    secret: bytes = field(default=b"", repr=False)

    @classmethod
    def hashing(cls, key: Key) -> OptionalKey:
        """Hide the key's value. The hash begins with a line break, so that it equals no key of a client."""
        digest = hashlib.sha512(f"{key.caller}\n{key.route}\n{key.key}".encode()).digest()
        return replace(cls(**vars(key)), key=f"\n{digest[:32].hex()}", secret=digest[32:])

    async def replay(self, database: Database) -> Response | None:
        """Return the stored response, if there is one. Raises `ProblemError` (422) if it is another request's."""
        response: Response | None = await database.retrying(database.systemic_seconds, idempotent=True)(
            self._replay, database
        )
        return response

    async def _replay(self, database: Database) -> Response | None:
        if not await database.fetch(EXISTING, columns_of([self, self.qualified]), pool="api", reset=False):
            return None
        async with database.command() as transaction:  # claim the key, so that the commit waits for the standby
            if (response := self.answer(await claim(transaction, self))) is None:
                await transaction.rollback()
                return None
        response.headers[consistency.HEADER] = database.token(transaction)
        return response

    async def run(self, transaction: Transaction, command: Callable[[Changes], Awaitable[Response]]) -> Response:
        """Run the command, and store this key with each commit. A commit raises 409 if a duplicate has come first."""
        response: Response = problem(409, UNFINISHED)

        async def store() -> None:
            try:
                claimed = await claim(transaction, self, sets_time=False)
            except DBAPIError as error:
                if getattr(error.orig, "sqlstate", None) == ABORTED:  # the command has caught an error: nothing commits
                    return
                raise
            if claimed.command_id != self.command_id:
                raise ProblemError(409, "another request with this key has been processed meanwhile; try again")
            self.store(transaction, response, claimed)

        transaction.before_commit = store
        response = await command(transaction)
        return response

    def pack(self, response: Response) -> Content:
        is_private = "set-cookie" in response.headers or "no-store" in response.headers.get("cache-control", "").lower()
        if is_private or not hasattr(response, "body"):
            return {}, b""
        headers, body = super().pack(response)
        nonce = os.urandom(NONCE_BYTES)
        return {}, nonce + AESGCM(self.secret).encrypt(nonce, json.dumps(headers).encode() + b"\n" + body, None)

    def unpack(self, row: Row[Any]) -> Response:
        try:
            plain = AESGCM(self.secret).decrypt(row.body[:NONCE_BYTES], row.body[NONCE_BYTES:], None)
        except InvalidTag, ValueError:  # it was not stored, or an erasure has removed it
            return problem(409, NOT_REPLAYED)
        headers, _, body = plain.partition(b"\n")
        return Response(body, row.status, json.loads(headers))
