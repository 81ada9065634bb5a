"""The shop's part of invariant 10: every emitted event is in the outbox, and every event in the inbox took effect."""

import re
from collections import Counter
from uuid import UUID

from quicksand.verify.report import Result
from shop.invariants.rows import Facts, GlobalFacts

UNCOUNTED = re.compile(r"erasure|repeat_rejected")  # the event types that increase no `version` of an order's rows


def check_forgotten(whole: GlobalFacts) -> Result:
    """Invariant 10: report events that a service handled without any effect. The order's expiry would hide the bug."""
    result = Result(10, "deliveries")
    result.blame_each(
        (message, name) for message, name in whole.forgotten if name.removeprefix("order ") not in whole.excused
    )
    return result


def check_versions(facts: Facts) -> Result:
    """Invariant 10: the outbox has as many events for each aggregate as the aggregate's `version` has counted."""
    result = Result(10, "deliveries")
    emitted = {
        "order": Counter({row.id: row.version for row in facts.orders.values()}),
        "payment": Counter({row.id: row.version for row in facts.payments.values()}),
        "notification": Counter[UUID](),
    }
    for row in facts.notifications.values():
        emitted["notification"][row.order_id] += row.version
    for service, versions in emitted.items():
        changes = (event for event in facts.published[service] if not UNCOUNTED.search(event.type))
        kept = Counter(event.subject for event in changes)
        wrong = [
            f"order {id_}: {count} emitted, {kept[id_]} in the outbox"
            for id_, count in versions.items()
            if count != kept[id_] and id_ >= facts.whole.since
        ]
        result.blame(f"{service}'s outbox does not hold what was emitted", wrong)
        orphans = [f"order {id_}" for id_ in kept if id_ not in versions]
        result.blame(f"{service} published an event for an unknown order", orphans)
    return result
