"""Nothing is left over, nothing went backwards, and every event reached every subscriber."""

from collections import Counter
from uuid import UUID

from quicksand.verify.report import Result
from quicksand.verify.rows import Event, Facts, Whole

DEAD = ".dead"  # the queues of what the broker gave up delivering


def check_leftovers(whole: Whole) -> Result:
    """6. Outboxes and effects empty; parked and dead letters zero, or explained by naming them or their order."""
    result = Result(6, "leftovers")
    left = [(f"{service}: {words}", name) for service, rows in whole.leftovers.items() for words, name in rows]
    result.blame_each(left)
    parked = [(service, row) for service, rows in whole.parked.items() for row in rows]
    unexplained = [
        f"{service}: {row['type']} {row['id']} of order {row['subject']}: {row['reason']}"
        for service, row in parked
        if not whole.is_explained(row)
    ]
    result.blame("parked: a person must look (python -m chassis parked list ..)", unexplained)
    dead = {queue: count for queue, count in whole.ready.items() if queue.endswith(DEAD)}
    result.blame("dead letters", [f"{count} in {queue}" for queue, count in dead.items()])
    result.counts = {
        "unpublished or unperformed": len(left),
        "parked": len(parked),
        "explained": len(parked) - len(unexplained),
        "dead letters": sum(dead.values()),
    }
    return result


def count_handled(facts: Facts) -> Result:
    return Result(7, "sequence", {"events handled": sum(map(len, facts.received.values()))})


def check_sequence(whole: Whole) -> Result:
    """7. Per (consumer, source, order) the event sequence never went backwards, but where that is explained.

    An event that was lost and published again by hand may come after later ones of its order.
    """
    result = Result(7, "sequence")
    unexplained = [
        f"{consumer} handled {row['sequence']} of {row['source']} after {row['before']}:"
        f" event {row['id']} of order {row['subject']}"
        for consumer, rows in whole.backward.items()
        for row in rows
        if not whole.is_explained(row)
    ]
    result.counts = {
        "backwards": result.blame("an event of an order was handled before an earlier one", unexplained),
        "explained": sum(map(len, whole.backward.values())) - len(unexplained),
    }
    return result


def check_deliveries(facts: Facts) -> Result:
    """10. Every published event x every declared subscriber has exactly one inbox, parked or dead-letter row."""
    result = Result(10, "deliveries")
    known = {service: {event.id for event in events} for service, events in facts.received.items()}
    due: dict[str, set[UUID]] = {service: set() for service in known}
    lost = []
    for publisher, events in facts.published.items():
        for event in events:
            for listener in facts.whole.subscribers[publisher].get(event.type, ()):
                due[listener].add(event.id)
                if event.id not in known[listener] and event.id not in facts.whole.parked_ids[listener]:
                    lost.append((f"{listener} never got {event.type}", _shown(event)))
    result.blame_each(lost)
    for service, events in facts.received.items():
        strange = [_shown(event) for event in events if event.id not in due[service]]
        result.blame(f"{service} handled what nobody published for it", strange)
    _check_versions(facts, result)
    result.counts = {
        "events": sum(map(len, facts.published.values())),
        "deliveries due": sum(map(len, due.values())),
        "lost": len(lost),
    }
    return result


def check_forgotten(whole: Whole) -> Result:
    """10. What is in an inbox was not forgotten, where a later expiry would hide it; unless its order is excused."""
    result = Result(10, "deliveries", {"repeated": whole.repeated})
    result.blame_each(
        (words, name) for words, name in whole.forgotten if name.removeprefix("order ") not in whole.excused
    )
    return result


def _check_versions(facts: Facts, result: Result) -> None:
    """An aggregate counts what it emitted; fewer events than that have been lost before they were published."""
    emitted = {
        "order": Counter({row.id: row.version for row in facts.orders.values()}),
        "payment": Counter({row.id: row.version for row in facts.payments.values()}),
        "notification": Counter[UUID](),
    }
    for row in facts.notifications.values():
        emitted["notification"][row.order_id] += row.version
    for service, versions in emitted.items():
        kept = Counter(event.subject for event in facts.published[service])
        wrong = [
            f"order {id_}: {count} emitted, {kept[id_]} in the outbox"
            for id_, count in versions.items()
            if count != kept[id_] and id_ >= facts.whole.since
        ]
        result.blame(f"{service}'s outbox does not hold what was emitted", wrong)
        nobody = [f"order {id_}" for id_ in kept if id_ not in versions]
        result.blame(f"{service} published about an order it does not know", nobody)


def _shown(event: Event) -> str:
    return f"{event.type} {event.id} of order {event.subject}"
