"""Invariants 1 and 9: acknowledged orders are stored as acknowledged, and requests without a response are atomic."""

import json
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta
from uuid import UUID

from quicksand.verify.report import Result
from shop.history.lines import Placed
from shop.invariants.amounts import format_amount
from shop.invariants.rows import Facts, Key, Order

KEY_RETENTION = timedelta(days=7)  # the services delete idempotency keys after this time
NO_RECORD = "no client history"
OTHER_ADDRESS = "the order's email address differs from the one in the request"


def check_acknowledged(facts: Facts) -> Result:
    """Invariant 1: every order that was acknowledged with a 202 exists, and each idempotency key has one order."""
    result = Result(1, "told", {"keys": len(facts.keys)})
    _check_keys(facts, result)
    if not facts.whole.recorded:
        return result
    placed = facts.attempts
    accepted = [line for line in facts.record.placed if line.accepted]
    result.counts |= {"answers of 202": len(accepted), "repeated": sum(line.replayed for line in accepted)}
    result.blame_each(_contradictions(line for line in placed if line.accepted))
    result.blame_each(found for line in accepted for found in _differences(line, facts))
    rejected = {line.identity for line in placed} - {t.identity for t in placed if t.accepted or t.indeterminate}
    unexpected = [_name(facts.keys[identity]) for identity in rejected if identity in facts.keys]
    result.blame("rejected, but the order exists", unexpected)
    return result


def check_indeterminate(facts: Facts) -> Result:
    """Invariant 9: a request without a response either created its order in full, or had no effect."""
    if not facts.whole.recorded:
        return Result(9, "indeterminate", asked=False, remark=NO_RECORD)
    placed = facts.attempts
    acknowledged = {line.identity for line in placed if line.accepted}  # only a 202 settles the outcome
    unanswered = {line.identity: line for line in placed if line.indeterminate}
    unknown = {identity: line for identity, line in unanswered.items() if identity not in acknowledged}
    found = [(line, facts.keys[identity].order_id) for identity, line in unknown.items() if identity in facts.keys]
    created = [(line, facts.orders[id_]) for line, id_ in found if id_ in facts.orders]
    result = Result(9, "indeterminate")
    result.counts = {
        "without an answer": sum(line.indeterminate for line in placed),
        "answered later": len(unanswered) - len(unknown),
        "made an order": len(found),
        "made none": len(unknown) - len(found),
    }
    lost = {line.key for line, id_ in found if id_ not in facts.orders}
    result.blame("the idempotency key is used, but there is no order", lost)
    result.blame(
        "the request created an order with different contents", {o.id for line, o in created if not _matches(line, o)}
    )
    result.blame(OTHER_ADDRESS, {o.id for line, o in created if not facts.has_address(o.id, o.email, line.email)})
    return result


def _check_keys(facts: Facts, result: Result) -> None:
    """Check the stored idempotency keys against the orders. This needs no client history."""
    orders, keys = facts.orders, facts.keys.values()
    lost = {key.order_id for key in keys if key.order_id not in orders}
    result.blame("the idempotency key is stored, but there is no such order", lost)
    result.blame(
        "the idempotency key's stored response does not name its order", {_name(key) for key in keys if _is_stray(key)}
    )
    result.blame_each(found for key in keys if key.order_id in orders for found in _stored_differences(key, facts))
    used = Counter(key.order_id for key in keys)
    result.blame("the order has more than one idempotency key", {id_ for id_, count in used.items() if count > 1})
    kept = facts.whole.now - KEY_RETENTION
    kept = max(kept, facts.whole.keys_since or kept)
    result.blame(
        "the order has no idempotency key", {o.id for o in orders.values() if o.created_at > kept and o.id not in used}
    )


def _is_stray(key: Key) -> bool:
    """Whether the key's stored response is unreadable, or names another order."""
    try:
        return UUID(json.loads(key.answer)["id"]) != key.order_id
    except ValueError, TypeError, KeyError, AttributeError:
        return True


def _stored_differences(key: Key, facts: Facts) -> Iterator[tuple[str, str]]:
    """Compare an order with the caller and the acknowledgement that its idempotency key has stored."""
    order = facts.orders[key.order_id]
    if order.customer != key.customer:
        yield "the order belongs to another customer than its idempotency key", _name(key)
    if _is_stray(key):
        return
    answer = json.loads(key.answer)
    if (answer.get("total_cents"), answer.get("currency")) != (order.total_cents, order.currency):
        yield "the stored acknowledgement has another total than the order", _name(key)
    expiry = answer.get("expires_at")
    if (first := facts.first_expiry(order)) and (expiry and datetime.fromisoformat(expiry)) != first:
        yield "the stored acknowledgement has another expiry time than the order", _name(key)


def _name(key: Key) -> str:
    return f"key {key.key} of customer {key.customer}, order {key.order_id}"


def _contradictions(accepted: Iterable[Placed]) -> Iterator[tuple[str, str]]:
    """Yield the differences between responses to requests with the same key."""
    responses: defaultdict[tuple[str, str], list[Placed]] = defaultdict(list)
    for line in accepted:
        responses[line.identity].append(line)
    for (customer, key), (first, *others) in responses.items():
        name = f"key {key} of customer {customer}"
        if ids := {line.order_id for line in others} - {first.order_id}:
            yield (
                "one idempotency key was acknowledged with different orders",
                f"{name}: {', '.join(sorted(map(str, {*ids, first.order_id})))}",
            )
        for line in others:
            if _response_fields(line) != _response_fields(first):
                message = "a retry got a different response"
                yield message, f"{name}: first {_response_fields(first)}, then {_response_fields(line)}"


def _response_fields(line: Placed) -> tuple[object, ...]:
    return line.total_cents, line.currency, line.expires_at


def _differences(line: Placed, facts: Facts) -> Iterator[tuple[str, str]]:
    """Yield each difference between an acknowledgement and the stored order, as a message and the order's name."""
    if None in _response_fields(line):
        yield "acknowledged (202) without a total, a currency or an expiry time", str(line.order_id)
    order = facts.orders.get(line.order_id) if line.order_id else None
    if order is None:
        yield "acknowledged (202), but there is no such order", str(line.order_id)
        return
    if not _matches(line, order):
        yield "acknowledged (202), but the order differs from the request", str(order.id)
    if not facts.has_address(order.id, order.email, line.email):
        yield OTHER_ADDRESS, f"{order.id}: {order.email}, not {line.email}"
    if (line.total_cents, line.currency) != (order.total_cents, order.currency):
        amounts = f"acknowledged {format_amount(line.total_cents or 0, line.currency)}, stored {order.total}"
        yield "the acknowledged total differs from the order's", f"{order.id}: {amounts}"
    if line.expires_at and (first := facts.first_expiry(order)) and line.expires_at != first:
        yield "the acknowledged expiry time differs from the order's", f"{order.id}: {line.expires_at}, not {first}"


def _matches(line: Placed, order: Order) -> bool:
    items = {item["sku"]: item["quantity"] for item in json.loads(order.items)}
    return line.items == items and line.customer == order.customer
