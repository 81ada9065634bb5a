"""Invariant 16: each state change was published accurately, and each external call was requested and applied.

A missing or wrong event can go unnoticed: the order expires or is refunded, and the services end up consistent.
So each service's rows are compared with its own outbox and effects (external calls), by SQL built from `RULES`.
"""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

import asyncpg

from quicksand.verify.report import Result
from quicksand.verify.scope import Scoped
from shop.invariants.rows import Facts, GlobalFacts


class Rules(NamedTuple):
    """The rules for one service. `order` is the column of `table` with the order's id. Conditions are SQL."""

    table: str
    order: str
    published: Mapping[str, str]  # by event type: a condition for the rows that must have published it
    payload: Mapping[str, Sequence[str]]  # by event type: the columns that the event's payload must match
    requested: Mapping[str, str] = {}  # by kind of effect: a condition for the rows that must have requested it
    applied: Mapping[str, str] = {}  # by kind of effect: what the row must satisfy once the effect has finished
    same: str = "true"  # a join condition that picks an event's row, if an order has several rows
    outdated: str = "false"  # a condition for events that are not compared, because the row has changed since


# The currency XXX marks a tombstone: a payment that was cancelled before its charge, and publishes no event.
VOIDED = "status = 'voided' AND currency <> 'XXX'"
LATE = "status = 'declined' AND reason = 'expired'"  # the order had already expired, so no charge was requested
GIVEN_UP = "reason = 'provider_unavailable'"
# `order.placed` and `order.cancelled` were handled in one transaction, so only a void was requested, and no charge.
SAME_TRANSACTION = """EXISTS (
    SELECT FROM inbox AS placed JOIN inbox AS cancelled USING (subject, handled_at)
    WHERE subject = state.id AND placed.type = 'order.placed.v1' AND cancelled.type = 'order.cancelled.v1')"""
# A void that finds the charge captured starts a refund, without a captured event or a refund effect.
VOID = "EXISTS (SELECT FROM effects AS void WHERE void.subject = state.id AND void.kind = 'void')"
REFUNDING = "status IN ('refunding', 'refund_pending', 'refunded')"
# A person has refunded the charge, or marked it as repaid, so the payment was refunded before any cancellation.
BY_HAND = """NOT EXISTS (
    SELECT FROM inbox WHERE subject = state.id AND type = 'order.cancelled.v1' AND handled_at <= (
        SELECT coalesce(min(created_at), 'infinity') FROM outbox
        WHERE subject = state.id AND type IN ('payment.refunded.v1', 'payment.charged_back.v1')))"""
OWING = "CASE status WHEN 'refunding' THEN to_jsonb(state) ->> 'owed_cents' <> '0' END"  # also on an older schema
DISPUTED = "CASE status WHEN 'refunding' THEN to_jsonb(state) ->> 'disputes' IS NOT NULL END"
CHARGED_BACK = "CASE status WHEN 'refunded' THEN coalesce(to_jsonb(state) ->> 'charged_back_cents', '0') <> '0' END"
# A chargeback may follow a refund.
REFUNDED = f"""(NOT {CHARGED_BACK}
    OR EXISTS (SELECT FROM outbox WHERE subject = state.id AND type = 'payment.refunded.v1'))"""
# A charge's outcome is an event, or at Stripe the call that confirms it. A refund or a stored id does not show it.
# The margin allows for a cancellation that waited for the payment's lock.
CHARGE_APPLIED = f"""status IN ('captured', 'declined') OR {GIVEN_UP}
    OR EXISTS (SELECT FROM outbox WHERE subject = state.id
        AND type IN ('payment.captured.v1', 'payment.action_required.v1'))
    OR EXISTS (SELECT FROM effects AS later
        WHERE later.subject = state.id AND later.kind = 'charge' AND later.seq > effects.seq)
    OR EXISTS (SELECT FROM inbox WHERE subject = state.id AND type = 'order.cancelled.v1'
        AND handled_at <= effects.done_at + interval '1 second')"""  # noqa: S608  names from this module only
# An operator has resent the email. Each request to send the email ends with its own event.
RESENT = "state.id IN (SELECT aggregate_id FROM effects WHERE kind = 'mail' GROUP BY 1 HAVING count(*) > 1)"
BUYER = ("customer", "total_cents", "currency", "email")

RULES: Mapping[str, Rules] = {
    "order": Rules(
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
    "payment": Rules(
        "payments",
        "id",
        {
            "payment.action_required.v1": "status = 'requires_action'",
            "payment.captured.v1": f"status = 'captured' OR {REFUNDING} AND NOT {VOID}",
            "payment.declined.v1": f"status = 'declined' OR ({VOIDED} OR {REFUNDING}) AND {GIVEN_UP}",
            "payment.voided.v1": f"{VOIDED} AND ({GIVEN_UP}) IS NOT TRUE",
            "payment.refunded.v1": f"status = 'refunded' AND NOT {CHARGED_BACK}",
            "payment.charged_back.v1": f"status = 'refunded' AND NOT {REFUNDED}",
            "payment.refund_owed.v1": OWING,
        },
        {
            "payment.captured.v1": ("amount_cents", "currency"),
            "payment.declined.v1": ("reason",),
            "payment.refunded.v1": ("customer", "amount_cents", "currency", "email"),
            "payment.charged_back.v1": ("customer", "amount_cents", "currency", "email"),
        },
        requested={
            "charge": f"currency <> 'XXX' AND ({LATE}) IS NOT TRUE AND NOT {SAME_TRANSACTION}",
            "refund": f"status IN ('refund_pending', 'refunded') AND NOT {VOID} AND NOT {BY_HAND}",
        },
        applied={
            "charge": CHARGE_APPLIED,
            "void": f"status = 'voided' OR {REFUNDING}",
            "refund": f"status IN ('refund_pending', 'refunded') OR {OWING} OR {DISPUTED}",
        },
    ),
    "notification": Rules(
        "notifications",
        "order_id",
        {"notification.sent.v1": "status = 'sent'", "notification.failed.v1": "status = 'failed'"},
        {"notification.failed.v1": ("reason",)},
        requested={"mail": "true"},
        applied={"mail": f"status IN ('sent', 'failed') OR {RESENT}"},
        # An event of an earlier release has no key.
        same="outbox.data ->> 'kind' = state.kind AND coalesce(outbox.data ->> 'key', '') = state.key",
        outdated=f"(sequence < version OR status = 'waiting') AND {RESENT}",
    ),
}


async def read_statements(connection: Scoped, service: str, since: object) -> list[asyncpg.Record]:
    """Return a service's violations of invariant 16, for the orders from `since` on."""
    rules = RULES[service]
    queries = [_unpublished(rules, *rule) for rule in rules.published.items()]
    queries += [_contradicted(rules, *rule) for rule in rules.payload.items()]
    queries += [_unrequested(rules, *rule) for rule in rules.requested.items()]
    queries += [_unapplied(rules, *rule) for rule in rules.applied.items()]
    queries.append(_wrong_partition(rules))
    # Run the queries one by one, because in a UNION Postgres would keep the hash tables of all of them until the end.
    return [row for query in queries for row in await connection.fetch(query, since)]


def count_statements(facts: Facts) -> Result:
    return Result(16, "statements", {"events": sum(map(len, facts.published.values()))})


def check_statements(whole: GlobalFacts) -> Result:
    """Invariant 16: report the violations that `read_statements` has found."""
    result = Result(16, "statements")
    result.blame_each((message, name) for message, name in whole.statements)
    return result


def _unpublished(rules: Rules, type_: str, condition: str) -> str:
    return f"""
        SELECT 'reached this status, but {type_} was never published', 'order ' || {rules.order} || ': ' || status
        FROM {rules.table} AS state WHERE ({condition}) AND {rules.order} >= $1 AND NOT EXISTS (
            SELECT FROM outbox WHERE subject = state.{rules.order} AND type = '{type_}' AND {rules.same})
    """  # noqa: S608  names from this module only


def _contradicted(rules: Rules, type_: str, columns: Sequence[str]) -> str:
    others = " OR ".join(map(_differs, columns))
    detail = " || ', ' || ".join(
        f"'{column} ' || coalesce(outbox.data ->> '{column}', 'nothing')" for column in columns
    )
    return f"""
        SELECT '{type_} contradicts the stored state', 'order ' || subject || ': ' || {detail}
        FROM outbox JOIN {rules.table} AS state ON state.{rules.order} = subject AND {rules.same}
        WHERE type = '{type_}' AND subject >= $1 AND ({others}) AND NOT ({rules.outdated})
    """  # noqa: S608  names from this module only


def _differs(column: str) -> str:
    """Build the SQL that compares a column with the payload. Timestamps are parsed, because their format varies."""
    published = f"outbox.data ->> '{column}'"
    if column == "expires_at":  # an extended expiry is skipped here, and checked in `asynchronous.py`
        return f"CAST({published} AS timestamptz) IS DISTINCT FROM state.{column} AND state.action_required_at IS NULL"
    return f"{published} IS DISTINCT FROM CAST(state.{column} AS text)"


def _unrequested(rules: Rules, kind: str, condition: str) -> str:
    return f"""
        SELECT 'reached this status, but a {kind} was never requested', 'order ' || {rules.order} || ': ' || status
        FROM {rules.table} AS state WHERE ({condition}) AND {rules.order} >= $1 AND NOT EXISTS (
            SELECT FROM effects WHERE aggregate_id = state.id AND subject = state.{rules.order} AND kind = '{kind}')
    """  # noqa: S608  names from this module only


def _unapplied(rules: Rules, kind: str, condition: str) -> str:
    return f"""
        SELECT 'a {kind} finished, but its result was not applied', 'order ' || subject || ': ' || status
        FROM effects JOIN {rules.table} AS state ON aggregate_id = state.id
        WHERE effects.kind = '{kind}' AND outcome IN ('done', 'given up') AND subject >= $1
          AND ({condition}) IS NOT TRUE
    """  # noqa: S608  names from this module only


def _wrong_partition(rules: Rules) -> str:
    """Build the query for events outside their order's partition, which could overtake the order's other events."""
    return f"""
        SELECT 'published in a partition other than that of its order', 'order ' || subject || ': ' || type
        FROM outbox JOIN {rules.table} AS state ON state.{rules.order} = subject AND {rules.same}
        WHERE shard <> state.partition AND subject >= $1
    """  # noqa: S608  names from this module only
