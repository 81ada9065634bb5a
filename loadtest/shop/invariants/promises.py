"""Invariants 1 and 9: acknowledged orders are stored as acknowledged, and requests without a response are atomic."""

import json
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from datetime import timedelta
from uuid import UUID

from quicksand.verify.report import Result
from shop.history.lines import Placed
from shop.invariants.amounts import written
from shop.invariants.rows import Facts, Key, Order

KEY_RETENTION = timedelta(days=7)  # the services forget keys after this
NO_RECORD = "no client history: give one with --told FILE"
OTHER_ADDRESS = "the order's email address differs from the one in the request"


def check_told(facts: Facts) -> Result:
    """Invariant 1: every order that was acknowledged with a 202 exists, and each idempotency key has one order."""
    result = Result(1, "told", {"keys": len(facts.keys)})
    _check_keys(facts, result)
    if not facts.whole.recorded:
        result.remark = NO_RECORD
        return result
    placed = facts.attempts
    accepted = [told for told in facts.record.placed if told.accepted]
    result.counts |= {"answers of 202": len(accepted), "repeated": sum(told.replayed for told in accepted)}
    result.blame_each(_contradictions(told for told in placed if told.accepted))
    result.blame_each(found for told in accepted for found in _differences(told, facts))
    refused = {told.identity for told in placed} - {t.identity for t in placed if t.accepted or t.indeterminate}
    ghosts = [_name(facts.keys[identity]) for identity in refused if identity in facts.keys]
    result.blame("rejected, but the order exists", ghosts)
    return result


def check_indeterminate(facts: Facts) -> Result:
    """Invariant 9: a request without a response either created its order in full, or had no effect."""
    if not facts.whole.recorded:
        return Result(9, "indeterminate", asked=False, remark=NO_RECORD)
    placed = facts.attempts
    answered = {told.identity for told in placed if told.accepted}  # a rejected retry would prove nothing
    unanswered = {told.identity: told for told in placed if told.indeterminate}
    unknown = {identity: told for identity, told in unanswered.items() if identity not in answered}
    found = [(told, facts.keys[identity].order_id) for identity, told in unknown.items() if identity in facts.keys]
    made = [(told, facts.orders[id_]) for told, id_ in found if id_ in facts.orders]
    result = Result(9, "indeterminate")
    result.counts = {
        "without an answer": sum(told.indeterminate for told in placed),
        "answered later": len(unanswered) - len(unknown),
        "made an order": len(found),
        "made none": len(unknown) - len(found),
    }
    lost = {told.key for told, id_ in found if id_ not in facts.orders}
    result.blame("the idempotency key is used, but there is no order", lost)
    result.blame(
        "the request created an order with different contents", {o.id for told, o in made if not _agrees(told, o)}
    )
    result.blame(OTHER_ADDRESS, {o.id for told, o in made if not facts.has_address(o.id, o.email, told.email)})
    return result


def _check_keys(facts: Facts, result: Result) -> None:
    """Check the stored idempotency keys against the orders. This needs no client history."""
    orders, keys = facts.orders, facts.keys.values()
    lost = {key.order_id for key in keys if key.order_id not in orders}
    result.blame("the idempotency key is stored, but there is no such order", lost)
    result.blame(
        "the idempotency key's stored response does not name its order", {_name(key) for key in keys if _strays(key)}
    )
    used = Counter(key.order_id for key in keys)
    result.blame("the order has more than one idempotency key", {id_ for id_, count in used.items() if count > 1})
    kept = facts.whole.now - KEY_RETENTION
    kept = max(kept, facts.whole.keys_since or kept)
    result.blame(
        "the order has no idempotency key", {o.id for o in orders.values() if o.created_at > kept and o.id not in used}
    )


def _strays(key: Key) -> bool:
    """Whether the key's stored response is unreadable, or names another order."""
    try:
        return UUID(json.loads(key.answer)["id"]) != key.order_id
    except (ValueError, TypeError, KeyError, AttributeError):
        return True


def _name(key: Key) -> str:
    return f"key {key.key} of customer {key.customer}, order {key.order_id}"


def _contradictions(accepted: Iterable[Placed]) -> Iterator[tuple[str, str]]:
    """Yield the differences between responses to requests with the same key."""
    answers: defaultdict[tuple[str, str], list[Placed]] = defaultdict(list)
    for told in accepted:
        answers[told.identity].append(told)
    for (customer, key), (first, *others) in answers.items():
        name = f"key {key} of customer {customer}"
        if ids := {told.order_id for told in others} - {first.order_id}:
            yield (
                "one idempotency key was acknowledged with different orders",
                f"{name}: {', '.join(sorted(map(str, {*ids, first.order_id})))}",
            )
        for told in others:
            if _said(told) != _said(first):
                words = "a retry got a different response"
                yield words, f"{name}: first {_said(first)}, then {_said(told)}"


def _said(told: Placed) -> tuple[object, ...]:
    return told.total_cents, told.currency, told.expires_at


def _differences(told: Placed, facts: Facts) -> Iterator[tuple[str, str]]:
    """Yield each difference between an acknowledgement and the stored order, as a message and the order's name."""
    if None in _said(told):
        yield "acknowledged (202) without a total, a currency or an expiry time", str(told.order_id)
    order = facts.orders.get(told.order_id) if told.order_id else None
    if order is None:
        yield "acknowledged (202), but there is no such order", str(told.order_id)
        return
    if not _agrees(told, order):
        yield "acknowledged (202), but the order differs from the request", str(order.id)
    if not facts.has_address(order.id, order.email, told.email):
        yield OTHER_ADDRESS, f"{order.id}: {order.email}, not {told.email}"
    if (told.total_cents, told.currency) != (order.total_cents, order.currency):
        amounts = f"acknowledged {written(told.total_cents or 0, told.currency)}, stored {order.total}"
        yield "the acknowledged total differs from the order's", f"{order.id}: {amounts}"
    if told.expires_at and (first := facts.first_expiry(order)) and told.expires_at != first:
        yield "the acknowledged expiry time differs from the order's", f"{order.id}: {told.expires_at}, not {first}"


def _agrees(told: Placed, order: Order) -> bool:
    items = {item["sku"]: item["quantity"] for item in json.loads(order.items)}
    return told.items == items and told.customer == order.customer
