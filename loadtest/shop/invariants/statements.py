"""Invariant 16: each state was asked for and published, what was published is so, and no answer was left lying.

What a service never says, or says otherwise, is hidden by expiry and by refunds: what the others make of it is
consistent with what they were told.
"""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

import asyncpg

from quicksand.verify.report import Result
from quicksand.verify.scope import Scoped
from shop.invariants.rows import Facts, Whole


class States(NamedTuple):
    """Where a service keeps its states: table, the column with the order, each state's event, what its events tell."""

    table: str
    order: str
    published: Mapping[str, str]  # by event type: in which states there must have been one
    told: Mapping[str, Sequence[str]]  # by event type: the columns that the event tells
    asked: Mapping[str, str] = {}  # by kind of call: in which states it must have been asked for
    moved: Mapping[str, str] = {}  # by kind of call: in which states the row must be, once the call came back
    same: str = "true"  # which of an order's rows an event is about
    outdated: str = "false"  # which events tell of a state that the row has rightly left


CALLED_OFF = "status = 'voided' AND currency <> 'XXX'"  # not a tombstone, of which nobody hears
LATE = "status = 'declined' AND reason = 'expired'"
GIVEN_UP = "reason = 'provider_unavailable'"
# Both events were handled in one transaction: the void took the place of a charge that was never written.
AT_ONCE = """EXISTS (
    SELECT FROM inbox AS placed JOIN inbox AS cancelled USING (subject, handled_at)
    WHERE subject = state.id AND placed.type = 'order.placed.v1' AND cancelled.type = 'order.cancelled.v1')"""
# A void that finds the charge captured starts a refund: neither was the capture published, nor the refund requested.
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
    """What a service did not publish, and what it published that is not so; of orders from `since` on."""
    states = STATED[service]
    queries = [_unpublished(states, *of) for of in states.published.items()]
    queries += [_untrue(states, *of) for of in states.told.items()]
    queries += [_unasked(states, *of) for of in states.asked.items()]
    queries.append(_astray(states))
    # One by one: the server would keep the hash tables of all parts of a UNION until its end.
    found = [row for query in queries for row in await connection.fetch(query, since)]
    return found + [row for of in states.moved.items() for row in await connection.fetch(_unmoved(states, *of))]


def count_statements(facts: Facts) -> Result:
    return Result(16, "statements", {"events": sum(map(len, facts.published.values()))})


def check_statements(whole: Whole) -> Result:
    """16. Each state was asked for and published, what was published is so, and no answer was left lying."""
    result = Result(16, "statements")
    result.blame_each((words, name) for words, name in whole.statements)
    return result


def _unpublished(states: States, type_: str, condition: str) -> str:
    return f"""
        SELECT 'reached this status, but {type_} was never published', 'order ' || {states.order} || ': ' || status
        FROM {states.table} AS state WHERE ({condition}) AND {states.order} >= $1 AND NOT EXISTS (
            SELECT FROM outbox WHERE subject = state.{states.order} AND type = '{type_}' AND {states.same})
    """  # noqa: S608  names of this module only


def _untrue(states: States, type_: str, columns: Sequence[str]) -> str:
    others = " OR ".join(map(_differs, columns))
    said = " || ', ' || ".join(f"'{column} ' || coalesce(outbox.data ->> '{column}', 'nothing')" for column in columns)
    return f"""
        SELECT '{type_} contradicts the stored state', 'order ' || subject || ': ' || {said}
        FROM outbox JOIN {states.table} AS state ON state.{states.order} = subject AND {states.same}
        WHERE type = '{type_}' AND subject >= $1 AND ({others}) AND NOT ({states.outdated})
    """  # noqa: S608  likewise


def _differs(column: str) -> str:
    """Both sides as text; a time is compared as one, because it can be written in several ways."""
    told = f"outbox.data ->> '{column}'"
    if column == "expires_at":  # `asynchronous` checks one that a confirmation has moved
        return f"CAST({told} AS timestamptz) IS DISTINCT FROM state.{column} AND state.action_required_at IS NULL"
    return f"{told} IS DISTINCT FROM CAST(state.{column} AS text)"


def _unasked(states: States, kind: str, condition: str) -> str:
    return f"""
        SELECT 'reached this status, but a {kind} was never requested', 'order ' || {states.order} || ': ' || status
        FROM {states.table} AS state WHERE ({condition}) AND {states.order} >= $1 AND NOT EXISTS (
            SELECT FROM effects WHERE aggregate_id = state.id AND subject = state.{states.order} AND kind = '{kind}')
    """  # noqa: S608  likewise


def _unmoved(states: States, kind: str, condition: str) -> str:
    return f"""
        SELECT 'a {kind} finished, but its result was not applied', 'order ' || subject || ': ' || status
        FROM effects JOIN {states.table} AS state ON aggregate_id = state.id
        WHERE effects.kind = '{kind}' AND outcome IN ('done', 'given up') AND ({condition}) IS NOT TRUE
    """  # noqa: S608  likewise


def _astray(states: States) -> str:
    """What lies in another partition than its order may overtake it."""
    return f"""
        SELECT 'published in a partition other than that of its order', 'order ' || subject || ': ' || type
        FROM outbox JOIN {states.table} AS state ON state.{states.order} = subject AND {states.same}
        WHERE shard <> state.partition AND subject >= $1
    """  # noqa: S608  likewise
