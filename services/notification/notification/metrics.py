"""Metrics of the notification service. They are updated after a commit, because a handler may run more than once."""

from prometheus_client import Counter

from chassis.data import Changes
from chassis.messaging import emitted
from chassis.telemetry import metrics
from notification.published import NotificationFailed, NotificationSent

EMAILS_TOTAL = Counter(
    "emails_total", "Emails that ended, by result (sent; failed: not retried any more).", ("result",)
)
DUPLICATES_TOTAL = Counter(
    "email_duplicates_total", "Requests that were ignored, because they repeated an earlier request for an email."
)
RESULTS = {NotificationSent.type: "sent", NotificationFailed.type: "failed"}

metrics.preset(EMAILS_TOTAL, RESULTS.values())


class Duplicates:
    """The number of duplicate email requests that a transaction has ignored."""

    count = 0


def count(changes: Changes) -> None:
    """Count the outcomes and the ignored requests of a committed transaction."""
    DUPLICATES_TOTAL.inc(changes.state(Duplicates).count)
    for emission in emitted(changes):
        if result := RESULTS.get(emission.type):
            EMAILS_TOTAL.labels(result).inc()
