"""Idempotency keys: a repeated request takes effect once, and gets the first response again.

A key is unique for a caller and a route. It is inserted at the start of the command's transaction, so that a concurrent
duplicate waits for the first request. Only committed responses are stored: a rejected or failed request can be retried
with the same key. This follows the IETF draft *The Idempotency-Key HTTP Header Field*.

A duplicate also updates the row (`seen`). The duplicate's commit then waits for the standby, so a response is never
replayed before the first commit has been replicated.

A key is also scoped to the caller's tenant. The first tenant that uses a key gets the same row as a caller without a
tenant, and the row is marked with the tenant. So a retry never runs twice while a service introduces tenants. Any other
tenant's key is *qualified*: the tenant is appended to the key. The lock on the unqualified row also protects the
qualified rows.
"""

import hashlib
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any
from uuid import UUID

from pydantic_core import to_json
from sqlalchemy import Row, text
from starlette.requests import Request
from starlette.responses import Response

from chassis.data import Changes, Transaction, Write
from chassis.http.fingerprints import fingerprints
from chassis.http.problems import ProblemError

HEADER = "Idempotency-Key"
REPLAYED = "Idempotent-Replayed"
# The stored header that marks a row's tenant, and the prefix of those for its context. The values are hashes, because
# earlier releases replay them to clients.
TENANT = "x-idempotency-scope"
MEANING = "__meaning__"  # the endpoint's attribute for the function that normalizes the body's strings
MAX_LENGTH = 255
NOT_STORED = ("content-length", "set-cookie")  # cookies are not stored, because they are often credentials
STREAMED = "an `@idempotent` command stores its response, so it cannot send a stream or a file: serve that from a GET"

LOCK = "hashtextextended(key, hashtextextended(caller || ' ' || route, 0))"
CLAIM = text(f"""
    INSERT INTO idempotency (caller, route, key, command_id, request_hash)
    SELECT * FROM unnest(CAST(:caller AS text[]), CAST(:route AS text[]), CAST(:key AS text[]),
                         CAST(:command_id AS uuid[]), CAST(:request_hash AS bytea[]))
        AS claim (caller, route, key, command_id, request_hash)
    WHERE CASE WHEN :waits THEN pg_advisory_xact_lock({LOCK}) IS NOT NULL ELSE pg_try_advisory_xact_lock({LOCK}) END
    ORDER BY caller, route, key
    ON CONFLICT (caller, route, key) DO UPDATE SET seen = idempotency.seen + 1
    RETURNING caller, route, key, command_id, request_hash, status, headers, body, now() AS now
""")  # noqa: S608  a constant of this module
# The row exists. Unlike an UPDATE, an upsert takes no predicate lock, on which unrelated commands would conflict.
STORE = """
    INSERT INTO idempotency (caller, route, key, command_id, request_hash, status, headers, body)
    SELECT caller, route, key, command_id, request_hash, status, CAST(headers AS jsonb), body
    FROM unnest(CAST(:answer_caller AS text[]), CAST(:answer_route AS text[]), CAST(:answer_key AS text[]),
                CAST(:answer_command_id AS uuid[]), CAST(:answer_request_hash AS bytea[]),
                CAST(:answer_status AS int[]), CAST(:answer_headers AS text[]), CAST(:answer_body AS bytea[]))
        AS answer (caller, route, key, command_id, request_hash, status, headers, body)
    ON CONFLICT (caller, route, key) DO UPDATE SET status = excluded.status, headers = excluded.headers,
                                                   body = excluded.body
"""
RELEASE = text("""
    DELETE FROM idempotency USING unnest(CAST(:caller AS text[]), CAST(:route AS text[]), CAST(:key AS text[]))
        AS refused (caller, route, key)
    WHERE (idempotency.caller, idempotency.route, idempotency.key) = (refused.caller, refused.route, refused.key)
""")
# The lateral join forces a lookup by primary key, whatever the planner's statistics say.
EXISTING = text("""
    SELECT caller, route, key FROM unnest(CAST(:caller AS text[]), CAST(:route AS text[]), CAST(:key AS text[]))
        AS wanted (caller, route, key), LATERAL (
        SELECT FROM idempotency WHERE (caller, route, key) = (wanted.caller, wanted.route, wanted.key) LIMIT 1) AS found
""")

Rows = dict[tuple[str, str, str], Row[Any]]
Content = tuple[dict[str, str], bytes]  # a response's headers and body, as they are stored


class KeyReusedError(ProblemError):
    """The key was already used for a different request."""


@dataclass(frozen=True)
class Key:
    """A caller's key for a route, with the id of the command that claims the key, and a hash of the request."""

    caller: str
    route: str
    key: str
    command_id: UUID
    request_hash: bytes
    other_hashes: Collection[bytes] = ()  # the hashes that earlier releases would store for the same request
    tenant: str | None = None  # a hash of the tenant
    context: Mapping[str, str] = field(default_factory=dict)  # hashes by name: see `key_context.py`

    @classmethod
    async def of(
        cls, request: Request, caller: str, command_id: UUID, query: str | None = None, tenant: str | None = None
    ) -> Key:
        """Return the request's key. Raises `ProblemError` (400) if the header is missing, repeated or too long.

        `query` has the request's parameters in canonical form, if its route takes any.
        """
        keys = request.headers.getlist(HEADER)
        if len(keys) > 1:
            raise ProblemError(400, f"{HEADER}: this header was sent {len(keys)} times; send one key for each command")
        if not (key := "".join(keys)):
            raise ProblemError(400, f"{HEADER}: this header is required, with a new value for each command")
        if len(key) > MAX_LENGTH:
            raise ProblemError(400, f"{HEADER}: at most {MAX_LENGTH} characters are allowed")
        route = request.scope["route"]
        request_hash, *others = await fingerprints(request, query, getattr(route.endpoint, MEANING, None))
        mark = tenant and short_hash(tenant)
        return cls(caller, f"{request.method} {route.path}", key, command_id, request_hash, others, mark)

    @property
    def identity(self) -> tuple[str, str, str]:
        return self.caller, self.route, self.key

    @property
    def qualified(self) -> Key:
        """The key with its tenant appended. No client can forge such a key, as a header cannot contain a line break."""
        return replace(self, key=f"{self.key}\n{self.tenant}")

    def answer(self, claimed: Row[Any]) -> Response | None:
        """Return the stored response of a claimed key, if there is one.

        If the stored command id is this command's own, an earlier attempt was committed and its response was lost. Then
        the response is not marked as replayed. Raises `ProblemError` (422) if the key was used for a different request.
        """
        if claimed.status is None:
            return None
        if claimed.request_hash not in (self.request_hash, *self.other_hashes):
            raise KeyReusedError(422, f"{HEADER}: this key was used before, for another request")
        if (TENANT in claimed.headers) != bool(self.tenant):
            raise KeyReusedError(422, f"{HEADER}: this key was used before, with another tenant")
        for name, value in self.context.items():
            if claimed.headers.get(f"{TENANT}-{name}", value) != value:
                raise KeyReusedError(422, f"{HEADER}: this key was used before, and this request differs in: {name}")
        response = self.unpack(claimed)
        if claimed.command_id != self.command_id:
            response.headers[REPLAYED] = "true"
        return response

    def store(self, changes: Changes, response: Response, claimed: Row[Any]) -> None:
        """Store the response in the claimed row, with these changes. Raises `TypeError` for a stream or a file."""
        headers, body = self.pack(response)
        if self.tenant:
            headers[TENANT] = self.tenant
        for name, value in self.context.items():
            headers[f"{TENANT}-{name}"] = value
        answer = {
            "command_id": [claimed.command_id],
            "request_hash": [claimed.request_hash],
            "status": [response.status_code],
            "headers": [to_json(headers).decode()],
            "body": [body],
        }
        write = Write("answer", STORE, {**columns_of([claimed]), **answer})

        async def stored(_: Changes) -> Write:
            return write

        changes.enqueue(stored, undo=lambda: None)

    def pack(self, response: Response) -> Content:
        """Return what is stored of a response. Repeated headers are joined (RFC 9110, 5.3)."""
        if not hasattr(response, "body"):
            raise TypeError(STREAMED)
        headers: dict[str, str] = {}
        for name, value in response.headers.items():
            if name not in NOT_STORED:
                headers[name] = f"{headers[name]}, {value}" if name in headers else value
        return headers, bytes(response.body)

    def unpack(self, row: Row[Any]) -> Response:
        headers = {name: value for name, value in row.headers.items() if not name.startswith(TENANT)}
        return Response(row.body, row.status, headers)


async def once(transaction: Transaction, key: Key, command: Callable[[Changes], Awaitable[Response]]) -> Response:
    """Return the key's stored response, or else run the command in this transaction and store its response."""
    if (stored := key.answer(claimed := await claim(transaction, key))) is not None:
        return stored
    async with transaction.atomic(may_roll_back=True):
        response = await command(transaction)
    # If the command has rolled back, the key was released. Claim it again, because a duplicate may have finished since.
    if transaction.rollbacks and (stored := key.answer(claimed := await claim(transaction, key))) is not None:
        await transaction.rollback()
        await claim(transaction, key)  # write again, so that the commit waits for the standby
        return stored
    key.store(transaction, response, claimed)
    return response


async def claim(transaction: Transaction, key: Key, *, sets_time: bool = True) -> Row[Any]:
    """Insert this key in the transaction, and return its row. Waits while another transaction holds the key."""
    row = (await _claim(transaction, [key], waits=True))[key.identity]
    if sets_time:
        transaction.now = row.now
    return row


async def claim_free(transaction: Transaction, keys: Sequence[Key]) -> list[Row[Any] | None]:
    """Insert these keys in the transaction. Returns their rows, with `None` for a key that another transaction holds.

    The keys must be distinct. An advisory lock on each key detects other transactions without waiting.
    """
    if rows := await _claim(transaction, keys, waits=False):
        transaction.now = next(iter(rows.values())).now
    return [rows.get(key.identity) for key in keys]


async def _claim(transaction: Transaction, keys: Sequence[Key], *, waits: bool) -> Rows:
    """Claim the keys, and return the rows by identity. If another tenant owns a key's row, claim the qualified key."""
    rows = await _insert(transaction, keys, waits=waits)
    scoped = [(key, rows[key.identity]) for key in keys if key.tenant and key.identity in rows]
    other_tenants = [key for key, row in scoped if (row.headers or {}).get(TENANT, key.tenant) != key.tenant]
    # An unmarked row may be new only because the first tenant's row has expired. So prefer a qualified row that still
    # exists.
    if unmarked := [key for key, row in scoped if TENANT not in (row.headers or {})]:
        found = await transaction.access.fetch(EXISTING, columns_of([key.qualified for key in unmarked]))
        existing = {(row.caller, row.route, row.key) for row in found}
        outliving = [key for key in unmarked if key.qualified.identity in existing]
        await release(transaction, [row for key, row in scoped if key in outliving and row.status is None])
        other_tenants += outliving
    if other_tenants:
        qualified = await _insert(transaction, [key.qualified for key in other_tenants], waits=True)
        rows |= {key.identity: qualified[key.qualified.identity] for key in other_tenants}
    return rows


async def _insert(transaction: Transaction, keys: Sequence[Key], *, waits: bool) -> Rows:
    ids, hashes = [key.command_id for key in keys], [key.request_hash for key in keys]
    values = {**columns_of(keys), "command_id": ids, "request_hash": hashes, "waits": waits}
    rows = await transaction.access.fetch(CLAIM, values)
    return {(row.caller, row.route, row.key): row for row in rows}


async def release(transaction: Transaction, keys: Sequence[Row[Any]]) -> None:
    """Delete claimed keys whose commands were rejected, so that they can be used again."""
    if keys:
        await transaction.access.fetch(RELEASE, columns_of(keys))


def short_hash(value: str) -> str:
    return hashlib.blake2b(value.encode(), digest_size=16).hexdigest()


def columns_of(keys: Sequence[Key | Row[Any]]) -> dict[str, list[Any]]:
    return {name: [getattr(key, name) for key in keys] for name in ("caller", "route", "key")}
