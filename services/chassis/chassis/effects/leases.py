"""Leases of effects: they expire by themselves, and fencing tokens reject results of outdated attempts.

Each lease begins an attempt with a new number. A result is only committed if its attempt is still the latest, so that a
slow or frozen process cannot overwrite a newer result. Numbers are never reused. Attempts that ended without a call are
counted in `untried`.

All instances of a service are *competing consumers* of the effects: each takes what is due and free.

Effects of one subject are performed in sequence of `seq`, which the database assigns. Their ids would not do, because
they come from the clocks of different hosts.
"""

import time
from collections.abc import Sequence

from sqlalchemy import TextClause, text

from chassis.data import Database, Query, Transaction
from chassis.effects.effect import Attempt, Token

# Statements about given effects also say `id = ANY(..)`. The planner expects few open effects, and would else read all
# of them to join them.
LEASE = text("""
    UPDATE effects SET attempt = attempt + 1, leased_until = clock_timestamp() + make_interval(secs => :lease)
    WHERE id = ANY(ARRAY(
        SELECT first.id FROM unnest(CAST(:kinds AS text[])) AS wanted (kind), LATERAL (
            SELECT id, seq FROM effects AS due
            WHERE open AND kind = wanted.kind AND due_at <= now() AND (leased_until IS NULL OR leased_until < now())
              AND (:callable OR give_up_at <= now())
              AND seq = (SELECT min(seq) FROM effects WHERE subject = due.subject AND done_at IS NULL)
            ORDER BY seq LIMIT :room FOR UPDATE SKIP LOCKED) AS first
        ORDER BY seq LIMIT :room))
    RETURNING id, kind, subject, aggregate_id, CAST(payload AS text) AS payload, partition, correlation_id,
              causation_id, traceparent, attempt AS number, untried, coalesce(now() >= give_up_at, false) AS expired
""")
ANY_OPEN = text("SELECT true FROM effects WHERE open LIMIT 1")
FINISH = text("""
    UPDATE effects SET done_at = now(), leased_until = NULL, outcome = row.outcome
    FROM unnest(CAST(:id AS uuid[]), CAST(:attempt AS int[]), CAST(:outcome AS text[])) AS row (id, attempt, outcome)
    WHERE effects.id = ANY(CAST(:id AS uuid[])) AND effects.id = row.id AND effects.attempt = row.attempt
      AND done_at IS NULL
    RETURNING effects.id, effects.attempt, now() AS now
""")
POSTPONE = text("""
    UPDATE effects SET leased_until = NULL, outcome = row.outcome,
        due_at = least(now() + make_interval(secs => row.seconds), coalesce(give_up_at, 'infinity'))
    FROM unnest(CAST(:id AS uuid[]), CAST(:attempt AS int[]), CAST(:outcome AS text[]),
                CAST(:seconds AS float8[])) AS row (id, attempt, outcome, seconds)
    WHERE effects.id = ANY(CAST(:id AS uuid[])) AND effects.id = row.id AND effects.attempt = row.attempt
      AND done_at IS NULL
    RETURNING effects.id, effects.attempt, now() AS now
""")
EXTEND = text("""
    UPDATE effects SET leased_until = clock_timestamp() + make_interval(secs => :lease)
    FROM unnest(CAST(:id AS uuid[]), CAST(:attempt AS int[])) AS row (id, attempt)
    WHERE effects.id = ANY(ARRAY(SELECT id FROM effects WHERE id = ANY(CAST(:id AS uuid[])) FOR UPDATE SKIP LOCKED))
      AND effects.id = row.id AND effects.attempt = row.attempt AND done_at IS NULL
""")
RELEASE = text("""
    UPDATE effects SET leased_until = NULL, due_at = now(), untried = untried + :untried
    FROM unnest(CAST(:id AS uuid[]), CAST(:attempt AS int[])) AS row (id, attempt)
    WHERE effects.id = ANY(CAST(:id AS uuid[])) AND effects.id = row.id AND effects.attempt = row.attempt
      AND done_at IS NULL AND leased_until IS NOT NULL
""")
MAKE_DUE = text("""
    UPDATE effects SET due_at = now()
    WHERE id = ANY(ARRAY(
        SELECT id FROM effects
        WHERE open AND kind = ANY(CAST(:kinds AS text[])) AND leased_until IS NULL AND due_at > now()
          AND due_at <= now() + make_interval(secs => :seconds)
        FOR UPDATE SKIP LOCKED))
""")


async def any_open(database: Database) -> bool:
    """Whether an effect has no outcome yet. This costs much less than a lease that finds none."""
    return bool(await database.poll(ANY_OPEN))


async def lease(
    query: Query | Transaction, kinds: Sequence[str], room: int, seconds: float, *, callable_: bool = True
) -> Sequence[Attempt]:
    """Lease up to `room` due effects of these kinds for so many seconds, the oldest first.

    They are sorted by age and not by due time. Otherwise some effects could always be overtaken while a dependency is
    unstable, until they are given up. If no call can be made now (`callable_`), only expired effects are leased.
    """
    parameters = {"kinds": kinds, "room": room, "lease": seconds, "callable": callable_}
    leased_at = time.monotonic()
    return [Attempt(**row._asdict(), leased_at=leased_at) for row in await query.execute(LEASE, parameters)]


async def finish(transaction: Transaction, outcomes: Sequence[tuple[Attempt, str]]) -> set[Token]:
    """Mark effects as done. Returns the tokens of the latest attempts; the results of others must be ignored."""
    return await _fenced(transaction, FINISH, outcomes)


async def postpone(
    transaction: Transaction, reasons: Sequence[tuple[Attempt, str]], seconds: Sequence[float]
) -> set[Token]:
    """Schedule the next attempt of each after so many seconds, at the latest at its deadline. Returns as `finish`."""
    return await _fenced(transaction, POSTPONE, reasons, seconds=seconds)


async def _fenced(
    transaction: Transaction, statement: TextClause, outcomes: Sequence[tuple[Attempt, str]], **columns: object
) -> set[Token]:
    if not outcomes:
        return set()
    tokens = _tokens([attempt for attempt, _ in outcomes])
    rows = await transaction.access.fetch(statement, {**tokens, "outcome": [text for _, text in outcomes], **columns})
    if rows:
        transaction.now = rows[0].now
    return {(row.id, row.attempt) for row in rows}


async def release(transaction: Transaction, attempts: Sequence[Attempt], *, untried: bool) -> None:
    """End these leases, so that the effects can be leased again at once. `untried` means that no calls were made."""
    await transaction.execute(RELEASE, {**_tokens(attempts), "untried": int(untried)})


async def extend(transaction: Transaction, attempts: Sequence[Attempt], seconds: float) -> None:
    """Let these leases last for so many seconds from now. A locked row is skipped: it cannot be leased either."""
    await transaction.execute(EXTEND, {**_tokens(attempts), "lease": seconds})


async def make_due(transaction: Transaction, kinds: Sequence[str], seconds: float) -> None:
    """Make all effects of these kinds due now whose next attempt would be within so many seconds."""
    await transaction.execute(MAKE_DUE, {"kinds": kinds, "seconds": seconds})


def _tokens(attempts: Sequence[Attempt]) -> dict[str, object]:
    return {"id": [attempt.id for attempt in attempts], "attempt": [attempt.number for attempt in attempts]}
