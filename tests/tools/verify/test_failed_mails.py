"""`verify` does not pass while emails fail for a common cause."""

from types import SimpleNamespace
from uuid import UUID

import pytest

from shop.invariants.failed_mails import FailedMails
from shop.invariants.rows import Notification

UNKNOWN = "550 5.1.1 <sender@mail.example>: unknown user"


def judged(*reasons):
    """Each email is a slice. One without a reason was sent."""
    failed = FailedMails()
    for number, reason in enumerate(reasons):
        id_, status = UUID(int=number), "failed" if reason else "sent"
        row = Notification(id_, 1, id_, "order_confirmed", status, reason, "c@mail.example", 1, exact=True)
        failed.add(SimpleNamespace(notifications={id_: row}))
    return next(failed.result().lines).split()[0]


@pytest.mark.parametrize(
    ("sent", "failed", "mark"), [(0, 0, "ok"), (80, 20, "ok"), (0, 3, "!!"), (0, 10, "RED"), (1000, 51, "RED")]
)
def test_the_share_of_failures_among_recent_emails_is_judged(sent, failed, mark):
    assert judged(*[None] * sent, *[UNKNOWN] * failed) == mark


@pytest.mark.parametrize("reason", ["550 Chaos sender error", "550 5.4.5 Daily user sending limit exceeded"])
def test_one_email_that_failed_because_of_the_sender_is_a_violation(reason):
    assert judged(reason, *[None] * 200) == "RED"
