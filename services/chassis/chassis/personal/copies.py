"""Erases the copies of personal data in the chassis' tables: events, finished effects and stored HTTP responses.

Pending effects (durable jobs), timers and dead-lettered events are not changed, because the erasure waits until they
are gone. `subjects` are the ids of the user's aggregates.
"""

import json
from collections.abc import Sequence
from typing import Any
from uuid import UUID

from sqlalchemy import Row, text

from chassis.data import Transaction
from chassis.personal.aliases import Fields, in_responses
from chassis.personal.events import ErasureRequested
from chassis.personal.redaction import Redaction, redact_response

MAX_RESPONSES = 200  # how many of the user's stored responses one transaction redacts

EVENTS = text("SELECT id, data FROM outbox WHERE subject = ANY(CAST(:ids AS uuid[]))")
REWRITE_EVENTS = text("""
    UPDATE outbox SET data = data || CAST((CAST(:changes AS text[]))[array_position(CAST(:ids AS uuid[]), id)] AS jsonb)
    WHERE id = ANY(CAST(:ids AS uuid[]))
""")
# A finished effect's payload is cleared entirely, because it may hold personal data in any form and is no longer
# needed.
EFFECTS = text("""
    SELECT id FROM effects WHERE subject = ANY(CAST(:ids AS uuid[])) AND done_at IS NOT NULL AND payload <> '{}'
""")
CLEAR_EFFECTS = text("UPDATE effects SET payload = '{}' WHERE id = ANY(CAST(:ids AS uuid[]))")
# Selects the responses to the user's own requests, and to other callers' requests about the user's aggregates. The
# latter are matched by `created_at`, which is equal for a response and the events of the same transaction. The rows are
# redacted and not deleted, because without its idempotency key a retried request would run again.
RESPONSES = text("""
    (SELECT caller, route, key, body FROM idempotency
     WHERE caller = :user AND created_at <= :before AND NOT headers ? 'x-erased' LIMIT :batch)
    UNION
    SELECT caller, route, key, body FROM outbox, LATERAL (
        SELECT * FROM idempotency WHERE created_at = outbox.created_at AND NOT headers ? 'x-erased'
           AND (command_id = subject OR position(convert_to(CAST(subject AS text), 'UTF8') IN body) > 0)
        OFFSET 0) AS response
    WHERE subject = ANY(CAST(:ids AS uuid[])) AND causation_id IS NULL
""")
REWRITE_RESPONSES = text("""
    UPDATE idempotency SET body = new.body, headers = headers || '{"x-erased": "true"}'
    FROM unnest(CAST(:caller AS text[]), CAST(:route AS text[]), CAST(:key AS text[]), CAST(:body AS bytea[]))
        AS new (caller, route, key, body)
    WHERE (idempotency.caller, idempotency.route, idempotency.key) = (new.caller, new.route, new.key)
""")


async def read_events(transaction: Transaction, subjects: list[UUID]) -> Sequence[Row[Any]]:
    return await transaction.access.fetch(EVENTS, {"ids": subjects})


async def redact_events(
    transaction: Transaction, events: Sequence[Row[Any]], redaction: Redaction, *, write: bool
) -> int:
    """Return how many events have personal data, and redact them if `write` is set."""
    changes = {}
    for event in events:
        if new := {name: value for name, value in redaction.event(event.data).items() if value != event.data[name]}:
            changes[event.id] = json.dumps(new)
    if changes and write:
        await transaction.access.fetch(REWRITE_EVENTS, {"ids": [*changes], "changes": [*changes.values()]})
    return len(changes)


async def redact_effects(transaction: Transaction, subjects: list[UUID], *, write: bool) -> int:
    """Return how many finished effects have a payload, and clear the payloads if `write` is set."""
    ids = [row.id for row in await transaction.access.fetch(EFFECTS, {"ids": subjects})]
    if ids and write:
        await transaction.access.fetch(CLEAR_EFFECTS, {"ids": ids})
    return len(ids)


async def redact_responses(
    transaction: Transaction, subjects: list[UUID], request: ErasureRequested, fields: Fields, *, write: bool
) -> int:
    """Return how many stored responses are not redacted yet, and redact them if `write` is set."""
    own = {"user": request.user, "before": request.before, "batch": MAX_RESPONSES if request.last else 0}
    rows = await transaction.access.fetch(RESPONSES, {"ids": subjects, **own})
    if rows and write:
        fields = in_responses(fields)
        keys = {name: [getattr(row, name) for row in rows] for name in ("caller", "route", "key")}
        await transaction.access.fetch(REWRITE_RESPONSES, {**keys, "body": [_body(row.body, fields) for row in rows]})
    return len(rows)


def _body(body: bytes, fields: Fields) -> bytes:
    """Redact a stored response's body. A body that is not JSON is emptied."""
    try:
        old = json.loads(body)
    except ValueError:
        return b""
    return body if (new := redact_response(old, fields)) == old else json.dumps(new).encode()
