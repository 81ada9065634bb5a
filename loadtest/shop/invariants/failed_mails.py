"""The part of invariant 5 that needs no mail server: emails do not fail in bulk, or because of the sender."""

import re
from collections import deque

from quicksand.verify.report import Result
from shop.invariants.rows import ERASED, Facts, Notification

RECENT = 100  # only this many of the newest emails are judged, so that old successes do not hide an outage
MANY = 10  # the minimum number of failures to report; fewer may all be misspelt addresses
# Addresses and host names. They are removed from an SMTP reply, so that `OF_SENDER` cannot match inside them.
NAMES = re.compile(r"<[^>]*>|\S*@\S*|[\w-]+(\.[a-z][\w-]*)+", re.IGNORECASE)
# SMTP replies that reject the sender rather than the recipient.
OF_SENDER = re.compile(r"sender|relay access|not verified|SubmissionQuota|^5\d\d 5\.4\.5\b", re.IGNORECASE)
ADVICE = "repair the cause, then run quicksand resend"


class FailedMails:
    """Accumulates failed emails from the slices (batches of orders), which arrive oldest first."""

    def __init__(self) -> None:
        self._recent = deque[Notification](maxlen=RECENT)
        self._of_sender: list[str] = []

    def add(self, facts: Facts) -> None:
        """Add a slice's finished emails, except the confirmations of cancelled orders, which are never resent."""
        rows = sorted(facts.notifications.values(), key=lambda row: (row.order_id, row.kind))
        outdated = {(row.order_id, "order_confirmed") for row in rows if row.kind == "order_cancelled"}
        ended = [row for row in rows if row.status != "waiting" and (row.order_id, row.kind) not in outdated]
        self._recent.extend(ended)
        self._of_sender += (
            _name(row)
            for row in ended
            # Skip emails without attempts: retention has deleted their content, so they cannot be resent.
            if row.status == "failed"
            and row.email != ERASED
            and row.attempts
            and OF_SENDER.search(NAMES.sub("", row.reason or ""))
        )

    def result(self) -> Result:
        failed = [row for row in self._recent if row.status == "failed"]
        result = Result(5, "mails", loud=2 * len(failed) > len(self._recent))
        result.blame(f"failed permanently, although only the sender was rejected ({ADVICE})", self._of_sender)
        if result.loud and len(failed) >= MANY:
            result.blame(f"{len(failed)} of the last {len(self._recent)} emails failed ({ADVICE})", map(_name, failed))
        return result


def _name(row: Notification) -> str:
    return f"{row.kind} of order {row.order_id}: {row.reason}"
