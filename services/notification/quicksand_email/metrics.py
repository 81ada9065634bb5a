"""The engine's metrics. They are updated after a commit, because a handler may run more than once."""

from prometheus_client import Counter

from chassis.data import Changes
from chassis.messaging import Event, emitted
from chassis.telemetry import metrics
from quicksand_email.published import NotificationFailed, NotificationSent

EMAILS_TOTAL = Counter(
    "emails_total", "Emails that ended, by result (sent; failed: not retried any more).", ("result",)
)
DUPLICATES_TOTAL = Counter(
    "email_duplicates_total", "Requests that were ignored, because they repeated an earlier request for an email."
)
RESULTS: dict[type[Event], str] = {NotificationSent: "sent", NotificationFailed: "failed"}

metrics.preset(EMAILS_TOTAL, RESULTS.values())


class Duplicates:
    """The number of duplicate email requests that a transaction has ignored."""

    count = 0


def count(changes: Changes) -> None:
    """Count the outcomes and the ignored requests of a committed transaction."""
    DUPLICATES_TOTAL.inc(changes.state(Duplicates).count)
    for emission in emitted(changes):
        for event, result in RESULTS.items():
            if isinstance(emission.event, event):
                EMAILS_TOTAL.labels(result).inc()
