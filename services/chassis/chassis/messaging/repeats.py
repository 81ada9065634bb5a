"""Rejects a request that repeats an earlier one's key, and asks for something else.

Only a repeat that asks for the same thing is a duplicate. To ignore any other would lose a request without a trace. To
dead-letter it would block the later events of its subject.
"""

from chassis.data import Aggregate, Changes
from chassis.messaging.events import Event
from chassis.messaging.metrics import REPEATS_REJECTED_TOTAL
from chassis.messaging.payloads import dump
from chassis.messaging.publishing.outbox import Declared, append, emitted
from chassis.telemetry import get_logger

SUFFIX = ".repeat_rejected.v1"  # `doctor`, `verify` and `explore` find the events by it


def reject_repeat(changes: Changes, aggregate: Aggregate, event: Event) -> None:
    """Publish that a request was rejected, because an earlier one with its key had asked for something else.

    The event's type is `SERVICE.repeat_rejected.v1`. Its field `reason` says what differs, without personal data. The
    event raises the alert `RepeatRejected`, and `doctor`, `verify` and `explore` report it. Unlike with `emit`, the
    locked `aggregate` keeps its `version`. The subject's later events are handled as usual.

    Raises `ValueError` if the event has another type or no `reason`, or if the service's `Contract` lacks it.

    ```python
    if hold.slot != event.slot:
        reject_repeat(changes, hold, RepeatRejected.of(hold, reason=f"{hold.slot} is held, not {event.slot}"))
    ```
    """
    if not event.type.endswith(SUFFIX) or not (reason := getattr(event, "reason", "")):
        raise ValueError(f"{event.type} rejects no repeat: give it the type SERVICE{SUFFIX}, and a field `reason`")
    event = changes.state(Declared).published(event)
    append(changes, aggregate, event.type, event.subject, dump(event), event=event, is_change=False)
    get_logger().info("rejected a repeat that differs", reason=reason)


def count(changes: Changes) -> None:
    """Count the rejections of a committed transaction."""
    for emission in emitted(changes):
        if emission.type.endswith(SUFFIX):
            REPEATS_REJECTED_TOTAL.inc()
