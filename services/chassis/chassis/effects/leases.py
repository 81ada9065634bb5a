"""Leases on effects. A lease expires by itself, and a fencing token rejects the result of an outdated attempt.

Each lease begins an attempt with a new number. A result is only committed if its attempt is still the latest, so that a
slow or frozen process cannot overwrite a newer result. Numbers are never reused. Attempts that ended without a call are
counted in `untried`, so `attempt - untried` is the number of calls so far.

All instances of a service are *competing consumers* of the effects: each instance takes effects that are due and not
leased.

Effects with the same subject (the aggregate's id) are performed in the order of `seq`, which the database assigns.
Effect ids cannot give that order, because they come from the clocks of different hosts. A parked (dead-lettered) effect
blocks later effects of its subject until it is replayed, dropped or superseded. Two effects with different values of
`ordering_key` are independent. That key stays in the payload, because it may be personal data, which an erasure clears.
"""

import math
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from functools import cache
from typing import Any
from uuid import UUID

from sqlalchemy import Row, TextClause, text

from chassis.data import Database, Query, Transaction
from chassis.data.driver.access import DriverAccess
from chassis.effects.effect import Attempt, Token
from chassis.effects.failing import Group
from chassis.effects.performer import Performer


class Lane(Enum):
    """A class of due effects that is leased separately, and has its own slots for calls.

    So effects that keep failing cannot take the slots of healthy ones. Without failures, only `NEW` is used.
    """

    NEW = auto()  # first attempts
    FAILING_KIND = auto()  # first attempts of a kind that keeps failing
    BACKGROUND = auto()  # first attempts of low-priority effects
    RETRY = auto()  # early retries, which are likely to succeed
    SWEEP = auto()  # all retries, and all effects of a tenant that keeps failing
    LIMITED = auto()  # all effects of one tenant that has hit a per-tenant rate limit
    INTERRUPTED = auto()  # long jobs that a stopping instance has left to the next one that starts
    EXPIRED = auto()  # effects past their deadline, which are given up without a call


@dataclass(frozen=True)
class Waiting:
    """The number of pending effects and, for each category, the kinds that have a due effect without a lease."""

    pending: int = 0
    new: frozenset[str] = frozenset()
    background: frozenset[str] = frozenset()
    retries: frozenset[str] = frozenset()
    expired: frozenset[str] = frozenset()
    next_retry_seconds: float = math.inf  # until the first backoff ends


@dataclass
class Sequels:
    """What a transaction's results leave to do: the next effect of the same subject, or a retry."""

    has_next: bool = False
    has_retry: bool = False


@dataclass(frozen=True)
class Selection:
    """Selects the due effects to lease: those of one lane or of all lanes, with a `seq` below `before`.

    `tenant` selects the tenant for `Lane.LIMITED`. `without_tenants` and `without_ids` exclude effects.
    """

    lane: Lane | None = None
    newest_first: bool = False
    before: int = 2**63 - 1
    with_background: bool = True
    failing_tenants: Sequence[Group] = ()
    tenant: str | None = None
    without_tenants: Sequence[str] = ()
    without_ids: Sequence[UUID] = ()


OLDEST_FIRST = Selection()
EARLY_RETRIES = 3
CALLS = "attempt - untried"  # SQL for the number of an effect's calls so far
DUE = "due_at <= now() AND (leased_until IS NULL OR leased_until < now())"
# Whether the effect named `due` is the first of its subject that is open or has a dead letter. Effects with another
# ordering key do not count.
IS_NEXT = """seq = (SELECT min(seq) FROM effects WHERE subject = due.subject AND (
    done_at IS NULL OR outcome = 'parked' AND (SELECT true FROM parked WHERE parked.id = effects.id))
    AND (seq >= due.seq OR (payload ->> 'ordering_key' <> due.payload ->> 'ordering_key') IS NOT TRUE))"""
INTERRUPTED = "interrupted by a shutdown"  # stored in the column `outcome` of an effect that is still open
# Selects the subjects whose long job is making progress: the job is running or moving to another instance, and has been
# repeated at most once. A running job is recognized by a lease and a future `due_at`, which only `RENEW` sets together.
BUSY_SUBJECTS = f"""
    SELECT subject FROM effects
    WHERE open AND due_at > now() AND (leased_until > now() OR outcome = '{INTERRUPTED}') AND {CALLS} <= 2
"""  # noqa: S608  a constant of this module
OF_FAILING_TENANT = """(tenant IS NOT NULL AND (kind, tenant) IN (
    SELECT * FROM unnest(CAST(:tenant_kinds AS text[]), CAST(:tenants AS text[]))))"""
FIRST_ATTEMPT = f"attempt = untried AND NOT {OF_FAILING_TENANT}"
IN_LANE = {
    Lane.NEW: f"{FIRST_ATTEMPT} AND NOT background",
    Lane.FAILING_KIND: f"{FIRST_ATTEMPT} AND NOT background",
    Lane.BACKGROUND: f"{FIRST_ATTEMPT} AND background",
    Lane.RETRY: f"{CALLS} BETWEEN 1 AND {EARLY_RETRIES} AND NOT {OF_FAILING_TENANT}",
    Lane.SWEEP: f"NOT ({FIRST_ATTEMPT})",
    Lane.LIMITED: "tenant = :tenant",
    Lane.INTERRUPTED: f"outcome = '{INTERRUPTED}'",
    Lane.EXPIRED: "give_up_at <= now()",
    None: "true",
}
# Leases up to `:limit` effects. Read it from the inside out:
#
# 1. The LATERAL subquery runs once for each kind, because the index is by kind and `seq`. It takes the open effects
#    that are due and in the lane (`condition`), without the ids and tenants that the `Selection` excludes.
# 2. `IS_NEXT` keeps only the first unfinished effect of each subject, which gives the order.
# 3. `FOR UPDATE SKIP LOCKED` passes over the rows that another instance is leasing at this moment.
# 4. The outer SELECT merges the kinds, and cuts the list to `:limit` again.
# 5. The UPDATE begins the next attempt, whose number is the fencing token, and sets the lease's end. It also sets the
#    deadline `give_up_at`: from `:give_up` if there is none, and to at most `:retry_for` from now if this is a retry.
#    These two arrays have one value for each of `:kinds`.
LEASE = """
    UPDATE effects SET attempt = attempt + 1, leased_until = clock_timestamp() + make_interval(secs => :lease),
        give_up_at = least(
            coalesce(give_up_at, now() + make_interval(
                secs => (CAST(:give_up AS float8[]))[array_position(CAST(:kinds AS text[]), kind)])),
            CASE WHEN attempt > untried THEN now() + make_interval(
                secs => (CAST(:retry_for AS float8[]))[array_position(CAST(:kinds AS text[]), kind)]) END)
    WHERE id = ANY(ARRAY(
        SELECT first.id FROM unnest(CAST(:kinds AS text[])) AS wanted (name), LATERAL (
            SELECT id, seq FROM effects AS due
            WHERE open AND kind = wanted.name AND seq < :before_seq AND (:with_background OR NOT background)
              AND {condition} AND id <> ALL(CAST(:without_ids AS uuid[]))
              AND (tenant IS NULL OR tenant NOT IN (SELECT unnest(CAST(:without_tenants AS text[])))) AND {is_next}
            ORDER BY seq {direction} LIMIT :limit FOR UPDATE SKIP LOCKED) AS first
        ORDER BY seq {direction} LIMIT :limit))
    RETURNING id, kind, subject, aggregate_id, CAST(payload AS text) AS payload, partition, correlation_id,
              causation_id, traceparent, attempt AS number, untried, coalesce(now() >= give_up_at, false) AS expired,
              date_part('epoch', now() - created_at) AS age_seconds, seq, tenant, background,
              created_at AS caused_at
"""
# Returns one row for each kind that has pending effects.
WAITING = text(f"""
    SELECT kind, count(*) AS pending, bool_or(due AND attempt = untried AND NOT background) AS new,
           bool_or(due AND attempt = untried AND background) AS background,
           bool_or(due AND attempt > untried) AS retries, bool_or(due AND give_up_at <= now()) AS expired,
           date_part('epoch', min(due_at) FILTER (WHERE due_at > now() AND leased_until IS NULL) - now()) AS seconds
    FROM (SELECT *, {DUE} AS due FROM effects WHERE open) AS pending GROUP BY kind
""")  # noqa: S608  a constant of this module
# Statements that join a list of effects also filter with `id = ANY(..)`. Without that filter the planner, which expects
# few open effects, would scan all open effects for the join. `effects.attempt = row.attempt` checks the fencing token.
# The subqueries hide the arrays' lengths from the planner, which would otherwise plan again for each short array.
FINISH = text("""
    UPDATE effects SET done_at = now(), leased_until = NULL, outcome = row.outcome
    FROM unnest((SELECT CAST(:id AS uuid[])), (SELECT CAST(:attempt AS int[])), (SELECT CAST(:outcome AS text[])))
        AS row (id, attempt, outcome)
    WHERE effects.id = ANY(CAST((SELECT CAST(:id AS uuid[])) AS uuid[])) AND effects.id = row.id
      AND effects.attempt = row.attempt AND done_at IS NULL
    RETURNING effects.id, effects.attempt, now() AS now, EXISTS (
        SELECT FROM effects AS later WHERE later.subject = effects.subject AND later.id <> effects.id
          AND later.done_at IS NULL OFFSET 0) AS has_next
""")
# An interrupted job is postponed by at most half of the time until its deadline, so that there is time to run it again.
POSTPONE = text(f"""
    UPDATE effects SET leased_until = NULL, outcome = row.outcome,
        give_up_at = least(give_up_at, now() + make_interval(secs => row.retry_for)),
        due_at = least(now() + make_interval(secs => least(row.seconds, row.retry_for)), give_up_at,
                       CASE WHEN row.outcome = '{INTERRUPTED}' THEN now() + (give_up_at - now()) / 2 END)
    FROM unnest(CAST(:id AS uuid[]), CAST(:attempt AS int[]), CAST(:outcome AS text[]), CAST(:seconds AS float8[]),
                CAST(:retry_for AS float8[])) AS row (id, attempt, outcome, seconds, retry_for)
    WHERE effects.id = ANY(CAST(:id AS uuid[])) AND effects.id = row.id AND effects.attempt = row.attempt
      AND done_at IS NULL
    RETURNING effects.id, effects.attempt, now() AS now
""")  # noqa: S608  a constant of this module
EXTEND = text("""
    UPDATE effects SET leased_until = greatest(leased_until, clock_timestamp() + make_interval(secs => :lease))
    FROM unnest(CAST(:id AS uuid[]), CAST(:attempt AS int[])) AS row (id, attempt)
    WHERE effects.id = ANY(ARRAY(SELECT id FROM effects WHERE id = ANY(CAST(:id AS uuid[])) FOR UPDATE SKIP LOCKED))
      AND effects.id = row.id AND effects.attempt = row.attempt AND done_at IS NULL AND leased_until IS NOT NULL
""")
RENEW = text("""
    UPDATE effects SET leased_until = greatest(leased_until, clock_timestamp() + make_interval(secs => :lease)),
        due_at = clock_timestamp() + make_interval(secs => :lease)
    FROM unnest(CAST(:id AS uuid[]), CAST(:attempt AS int[])) AS row (id, attempt)
    WHERE effects.id = ANY(ARRAY(SELECT id FROM effects WHERE id = ANY(CAST(:id AS uuid[])) FOR UPDATE SKIP LOCKED))
      AND effects.id = row.id AND effects.attempt = row.attempt AND done_at IS NULL AND leased_until IS NOT NULL
""")
OUTDATED = text("""
    SELECT row.id, row.attempt FROM unnest(CAST(:id AS uuid[]), CAST(:attempt AS int[])) AS row (id, attempt), effects
    WHERE effects.id = ANY(CAST(:id AS uuid[])) AND effects.id = row.id
      AND (effects.attempt <> row.attempt OR done_at IS NOT NULL)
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


async def waiting(database: Database) -> Waiting:
    """Find out which kinds have effects to lease. This costs much less than leases that find nothing."""
    rows = await database.poll(WAITING, ages=bool)
    return Waiting(
        pending=sum(row.pending for row in rows),
        new=frozenset(row.kind for row in rows if row.new),
        background=frozenset(row.kind for row in rows if row.background),
        retries=frozenset(row.kind for row in rows if row.retries),
        expired=frozenset(row.kind for row in rows if row.expired),
        next_retry_seconds=min((row.seconds for row in rows if row.seconds is not None), default=math.inf),
    )


async def lease(
    query: DriverAccess | Query | Transaction,
    kinds: Sequence[str],
    limit: int,
    seconds: float,
    selection: Selection = OLDEST_FIRST,
    *,
    performers: Mapping[str, Performer[Any, Any]] | None = None,
) -> Sequence[Attempt]:
    """Lease up to `limit` due effects of these kinds for `seconds`.

    The effects are always sorted by `seq`, which has an index. Any other order would read the whole backlog each time.

    `performers` maps each kind to its performer, whose limits fill in a missing deadline, counted from this lease.
    `give_up_seconds` applies if the requesting process set no deadline, and `retry_for_seconds` if an earlier call has
    left no result.
    """
    parameters = {
        "kinds": kinds,
        "limit": limit,
        "lease": seconds,
        "before_seq": selection.before,
        "with_background": selection.with_background,
        "tenant_kinds": [kind for kind, _ in selection.failing_tenants],
        "tenants": [tenant for _, tenant in selection.failing_tenants],
        "tenant": selection.tenant,
        "without_tenants": selection.without_tenants,
        "without_ids": selection.without_ids,
        "give_up": [performers[kind].give_up_seconds for kind in kinds] if performers else [],
        "retry_for": [performers[kind].retry_for_seconds for kind in kinds] if performers else [],
    }
    fetch = query.fetch if isinstance(query, DriverAccess) else query.execute
    leased_at = time.monotonic()
    rows = await fetch(_lease_statement(selection.lane, newest_first=selection.newest_first), parameters)
    return [Attempt(**row._asdict(), leased_at=leased_at) for row in rows]


@cache
def _lease_statement(lane: Lane | None, *, newest_first: bool) -> TextClause:
    due = "leased_until IS NULL" if lane is Lane.INTERRUPTED else DUE
    direction = "DESC" if newest_first else "ASC"
    return text(LEASE.format(condition=f"{due} AND {IN_LANE[lane]}", is_next=IS_NEXT, direction=direction))


async def finish(transaction: Transaction, outcomes: Sequence[tuple[Attempt, str]]) -> set[Token]:
    """Mark effects as done. Returns the tokens of the attempts that were still current; ignore all other results."""
    rows = await _fenced(transaction, FINISH, outcomes)
    transaction.state(Sequels).has_next |= any(row.has_next for row in rows)
    return {(row.id, row.attempt) for row in rows}


async def postpone(
    transaction: Transaction,
    reasons: Sequence[tuple[Attempt, str]],
    seconds: Sequence[float],
    retry_for: Sequence[float | None],
) -> set[Token]:
    """Schedule each effect's next attempt after its `seconds`, or at its deadline. Returns the same as `finish`.

    Each deadline becomes at most `retry_for` seconds from now.
    """
    rows = await _fenced(transaction, POSTPONE, reasons, seconds=seconds, retry_for=retry_for)
    transaction.state(Sequels).has_retry |= bool(rows)
    return {(row.id, row.attempt) for row in rows}


async def _fenced(
    transaction: Transaction, statement: TextClause, outcomes: Sequence[tuple[Attempt, str]], **columns: object
) -> Sequence[Row[Any]]:
    if not outcomes:
        return ()
    tokens = _tokens([attempt for attempt, _ in outcomes])
    rows = await transaction.access.fetch(statement, {**tokens, "outcome": [text for _, text in outcomes], **columns})
    if rows:
        transaction.now = rows[0].now
    return rows


async def release(transaction: Transaction, attempts: Sequence[Attempt], *, untried: bool) -> None:
    """End these leases, so that the effects can be leased again at once. `untried` means that no calls were made."""
    await transaction.execute(RELEASE, {**_tokens(attempts), "untried": int(untried)})


async def extend(transaction: Transaction, attempts: Sequence[Attempt], seconds: float) -> None:
    """Make these leases last at least `seconds` from now. Skips locked rows, which nobody else can lease either."""
    await transaction.execute(EXTEND, {**_tokens(attempts), "lease": seconds})


async def renew(transaction: Transaction, attempts: Sequence[Attempt], seconds: float) -> None:
    """Like `extend`, but for running calls: also moves `due_at` ahead, so that the effects do not count as due."""
    await transaction.execute(RENEW, {**_tokens(attempts), "lease": seconds})


async def outdated(transaction: Transaction, attempts: Sequence[Attempt]) -> set[Token]:
    """Return the tokens of the attempts whose effect has ended or has a later attempt."""
    return {(row.id, row.attempt) for row in await transaction.execute(OUTDATED, _tokens(attempts))}


async def make_due(transaction: Transaction, kinds: Sequence[str], seconds: float) -> None:
    """Make the effects of these kinds due now, if their next attempt is within `seconds`."""
    await transaction.execute(MAKE_DUE, {"kinds": kinds, "seconds": seconds})


def _tokens(attempts: Sequence[Attempt]) -> dict[str, object]:
    return {"id": [attempt.id for attempt in attempts], "attempt": [attempt.number for attempt in attempts]}
