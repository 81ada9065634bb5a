"""Invariant 16: each state change was published accurately, and each external call was requested and applied.

Expiries and refunds hide a missing or wrong event, because the other services stay consistent with what they received.
So each service's rows are compared with its own outbox and effects, by SQL that is generated from `STATED`.
"""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

import asyncpg

from quicksand.verify.report import Result
from quicksand.verify.scope import Scoped
from shop.invariants.rows import Facts, Whole


class States(NamedTuple):
    """The rules for one service. `order` is the column of `table` with the order's id. Conditions are SQL."""

    table: str
    order: str
    published: Mapping[str, str]  # by event type: the rows for which it must have been published
    told: Mapping[str, Sequence[str]]  # by event type: the columns that its payload must match
    asked: Mapping[str, str] = {}  # by kind of effect: the rows for which it must have been requested
    moved: Mapping[str, str] = {}  # by kind of effect: what the row must satisfy once it has finished
    same: str = "true"  # matches an event to one of its order's rows
    outdated: str = "false"  # matches events about a state that the row has validly left


CALLED_OFF = "status = 'voided' AND currency <> 'XXX'"  # excludes tombstones, which publish no event
LATE = "status = 'declined' AND reason = 'expired'"
GIVEN_UP = "reason = 'provider_unavailable'"
# Both events were handled in one transaction, so the void replaced a charge effect that was never written.
AT_ONCE = """EXISTS (
    SELECT FROM inbox AS placed JOIN inbox AS cancelled USING (subject, handled_at)
    WHERE subject = state.id AND placed.type = 'order.placed.v1' AND cancelled.type = 'order.cancelled.v1')"""
# A void that finds the charge captured starts a refund, without a captured event or a refund effect.
VOID = "EXISTS (SELECT FROM effects AS void WHERE void.subject = state.id AND void.kind = 'void')"
RETURNING = "status IN ('refunding', 'refund_pending', 'refunded')"
# Each request of an email ends with one event. An operator may request a failed one again.
RESENT = "state.id IN (SELECT aggregate_id FROM effects WHERE kind = 'mail' GROUP BY 1 HAVING count(*) > 1)"
BUYER = ("customer", "total_cents", "currency", "email")

STATED: Mapping[str, States] = {
    "order": States(
        "orders",
        "id",
        {
            "order.placed.v1": "true",
            "order.confirmed.v1": "status = 'confirmed'",
            "order.cancelled.v1": "status = 'cancelled'",
        },
        {
            "order.placed.v1": (*BUYER, "expires_at"),
            "order.confirmed.v1": BUYER,
            "order.cancelled.v1": (*BUYER, "reason"),
        },
    ),
    "payment": States(
        "payments",
        "id",
        {
            "payment.action_required.v1": "status = 'requires_action'",
            "payment.captured.v1": f"status = 'captured' OR {RETURNING} AND NOT {VOID}",
            "payment.declined.v1": f"status = 'declined' OR ({CALLED_OFF} OR {RETURNING}) AND {GIVEN_UP}",
            "payment.voided.v1": f"{CALLED_OFF} AND ({GIVEN_UP}) IS NOT TRUE",
            "payment.refunded.v1": "status = 'refunded'",
        },
        {
            "payment.captured.v1": ("amount_cents", "currency"),
            "payment.declined.v1": ("reason",),
            "payment.refunded.v1": ("customer", "amount_cents", "currency", "email"),
        },
        asked={
            "charge": f"currency <> 'XXX' AND ({LATE}) IS NOT TRUE AND NOT {AT_ONCE}",
            "refund": f"status IN ('refund_pending', 'refunded') AND NOT {VOID}",
        },
        moved={
            "charge": f"status IN ('captured', 'declined') OR {RETURNING} OR {GIVEN_UP} OR provider_id IS NOT NULL",
            "void": f"status = 'voided' OR {RETURNING}",
            "refund": "status IN ('refund_pending', 'refunded')",
        },
    ),
    "notification": States(
        "notifications",
        "order_id",
        {"notification.sent.v1": "status = 'sent'", "notification.failed.v1": "status = 'failed'"},
        {"notification.failed.v1": ("reason",)},
        asked={"mail": "true"},
        moved={"mail": f"status IN ('sent', 'failed') OR {RESENT}"},
        same="outbox.data ->> 'kind' = state.kind",
        outdated=f"(sequence < version OR status = 'waiting') AND {RESENT}",
    ),
}


async def read_statements(connection: Scoped, service: str, since: object) -> list[asyncpg.Record]:
    """Return a service's violations of invariant 16, for the orders from `since` on."""
    states = STATED[service]
    queries = [_unpublished(states, *of) for of in states.published.items()]
    queries += [_untrue(states, *of) for of in states.told.items()]
    queries += [_unasked(states, *of) for of in states.asked.items()]
    queries.append(_astray(states))
    # Run them one by one: in a UNION, the server would keep the hash tables of all parts until the end.
    found = [row for query in queries for row in await connection.fetch(query, since)]
    return found + [row for of in states.moved.items() for row in await connection.fetch(_unmoved(states, *of))]


def count_statements(facts: Facts) -> Result:
    return Result(16, "statements", {"events": sum(map(len, facts.published.values()))})


def check_statements(whole: Whole) -> Result:
    """Invariant 16: report the violations that `read_statements` has found."""
    result = Result(16, "statements")
    result.blame_each((words, name) for words, name in whole.statements)
    return result


def _unpublished(states: States, type_: str, condition: str) -> str:
    return f"""
        SELECT 'reached this status, but {type_} was never published', 'order ' || {states.order} || ': ' || status
        FROM {states.table} AS state WHERE ({condition}) AND {states.order} >= $1 AND NOT EXISTS (
            SELECT FROM outbox WHERE subject = state.{states.order} AND type = '{type_}' AND {states.same})
    """  # noqa: S608  names from this module only


def _untrue(states: States, type_: str, columns: Sequence[str]) -> str:
    others = " OR ".join(map(_differs, columns))
    said = " || ', ' || ".join(f"'{column} ' || coalesce(outbox.data ->> '{column}', 'nothing')" for column in columns)
    return f"""
        SELECT '{type_} contradicts the stored state', 'order ' || subject || ': ' || {said}
        FROM outbox JOIN {states.table} AS state ON state.{states.order} = subject AND {states.same}
        WHERE type = '{type_}' AND subject >= $1 AND ({others}) AND NOT ({states.outdated})
    """  # noqa: S608  names from this module only


def _differs(column: str) -> str:
    """Build the SQL that compares a column with the payload: as text, or as timestamps, whose spelling varies."""
    told = f"outbox.data ->> '{column}'"
    if column == "expires_at":  # `asynchronous` checks an expiry that a confirmation has extended
        return f"CAST({told} AS timestamptz) IS DISTINCT FROM state.{column} AND state.action_required_at IS NULL"
    return f"{told} IS DISTINCT FROM CAST(state.{column} AS text)"


def _unasked(states: States, kind: str, condition: str) -> str:
    return f"""
        SELECT 'reached this status, but a {kind} was never requested', 'order ' || {states.order} || ': ' || status
        FROM {states.table} AS state WHERE ({condition}) AND {states.order} >= $1 AND NOT EXISTS (
            SELECT FROM effects WHERE aggregate_id = state.id AND subject = state.{states.order} AND kind = '{kind}')
    """  # noqa: S608  names from this module only


def _unmoved(states: States, kind: str, condition: str) -> str:
    return f"""
        SELECT 'a {kind} finished, but its result was not applied', 'order ' || subject || ': ' || status
        FROM effects JOIN {states.table} AS state ON aggregate_id = state.id
        WHERE effects.kind = '{kind}' AND outcome IN ('done', 'given up') AND ({condition}) IS NOT TRUE
    """  # noqa: S608  names from this module only


def _astray(states: States) -> str:
    """Build the query for events outside their order's partition, which could overtake its other events."""
    return f"""
        SELECT 'published in a partition other than that of its order', 'order ' || subject || ': ' || type
        FROM outbox JOIN {states.table} AS state ON state.{states.order} = subject AND {states.same}
        WHERE shard <> state.partition AND subject >= $1
    """  # noqa: S608  names from this module only
