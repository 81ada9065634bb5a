"""Metrics of the notification service. They count what was committed."""

from prometheus_client import Counter

from chassis.data import Changes
from chassis.messaging import emitted
from chassis.telemetry import metrics
from notification.events import NotificationFailed, NotificationSent

EMAILS_TOTAL = Counter(
    "emails_total", "Emails that ended, by result (sent; failed: not retried any more).", ("result",)
)
RESULTS = {NotificationSent.type: "sent", NotificationFailed.type: "failed"}

metrics.preset(EMAILS_TOTAL, RESULTS.values())


def count(changes: Changes) -> None:
    """A listener of commits: count the emails that this commit has ended."""
    for emission in emitted(changes):
        if result := RESULTS.get(emission.type):
            EMAILS_TOTAL.labels(result).inc()
