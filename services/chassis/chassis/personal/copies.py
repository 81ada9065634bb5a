"""Erases the copies of personal data in the chassis' tables: events, finished effects and stored responses.

Pending effects, timers and parked events are not changed, because the erasure waits for them.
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

MAX_RESPONSES = 200  # of the user, in one round

EVENTS = text("SELECT id, data FROM outbox WHERE subject = ANY(CAST(:ids AS uuid[]))")
REWRITE_EVENTS = text("""
    UPDATE outbox SET data = data || CAST((CAST(:changes AS text[]))[array_position(CAST(:ids AS uuid[]), id)] AS jsonb)
    WHERE id = ANY(CAST(:ids AS uuid[]))
""")
# A call's parameters may have personal data in any form, and nothing needs them afterwards.
EFFECTS = text("""
    SELECT id FROM effects WHERE subject = ANY(CAST(:ids AS uuid[])) AND done_at IS NOT NULL AND payload <> '{}'
""")
CLEAR_EFFECTS = text("UPDATE effects SET payload = '{}' WHERE id = ANY(CAST(:ids AS uuid[]))")
# The idempotency keys stay, or a retry would run its command again. Another caller's command is found by the time of
# its transaction, which its events share.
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
    """Return how many events have personal data, and redact them if `write` is set. The next two work alike."""
    changes = {}
    for event in events:
        if new := {name: value for name, value in redaction.event(event.data).items() if value != event.data[name]}:
            changes[event.id] = json.dumps(new)
    if changes and write:
        await transaction.access.fetch(REWRITE_EVENTS, {"ids": [*changes], "changes": [*changes.values()]})
    return len(changes)


async def redact_effects(transaction: Transaction, subjects: list[UUID], *, write: bool) -> int:
    ids = [row.id for row in await transaction.access.fetch(EFFECTS, {"ids": subjects})]
    if ids and write:
        await transaction.access.fetch(CLEAR_EFFECTS, {"ids": ids})
    return len(ids)


async def redact_responses(
    transaction: Transaction, subjects: list[UUID], request: ErasureRequested, fields: Fields, *, write: bool
) -> int:
    own = {"user": request.user, "before": request.before, "batch": MAX_RESPONSES if request.last else 0}
    rows = await transaction.access.fetch(RESPONSES, {"ids": subjects, **own})
    if rows and write:
        fields = in_responses(fields)
        keys = {name: [getattr(row, name) for row in rows] for name in ("caller", "route", "key")}
        await transaction.access.fetch(REWRITE_RESPONSES, {**keys, "body": [_body(row.body, fields) for row in rows]})
    return len(rows)


def _body(body: bytes, fields: Fields) -> bytes:
    """Redact a stored response's body. One that is not JSON is emptied."""
    try:
        old = json.loads(body)
    except ValueError:
        return b""
    return body if (new := redact_response(old, fields)) == old else json.dumps(new).encode()
