"""Polls the provider while a payment waits for its customer, a refund or an expiry, because webhooks can be lost."""

from dataclasses import dataclass
from datetime import timedelta

from chassis.data import Changes
from chassis.timers import Timer, cancel, schedule
from quicksand_payment.models import Payment

# The limits on doubling the poll interval: few for a customer who is present and takes minutes, and many for an absent
# customer or a refund, which may take days.
FEW_DOUBLINGS, MANY_DOUBLINGS = 2, 10
# The limit on polling, because a refund can stay pending for ever if the merchant's balance is too low.
MAX_WAIT = timedelta(days=14)


class Poll(Timer, kind="poll"):
    """The next poll is due. `number` counts the polls since the payment's last change."""

    number: int


@dataclass(frozen=True)
class Waiting:
    """The polling policy: the customer's time to confirm a payment, and the time until the first poll."""

    action_ttl_seconds: float = 600
    poll_seconds: float = 5
    void_unconfirmed: bool = False
    off_session_ttl_seconds: float = 3 * 24 * 3600

    def ttl_seconds(self, payment: Payment) -> float:
        """Return the time that the customer has to confirm this payment."""
        return self.off_session_ttl_seconds if payment.off_session else self.action_ttl_seconds

    def has_expired(self, payment: Payment, polls: int) -> bool:
        """Whether to stop waiting for the customer's confirmation, after this number of polls."""
        if not (self.void_unconfirmed and payment.waiting_for == "customer"):
            return False
        waited, _ = self._backoff(payment, polls)
        return waited.total_seconds() >= self.ttl_seconds(payment)

    def poll_later(self, changes: Changes, payment: Payment, polls: int = 0) -> None:
        """Schedule the next poll of a waiting payment, with exponential backoff. It replaces any earlier timer."""
        cancel(changes, payment, Poll)  # one handler may follow an outcome, and then a capture
        if payment.status == "authorized" and payment.held_until and changes.now < payment.held_until:
            rest = payment.held_until - changes.now + timedelta(seconds=self.poll_seconds)
            schedule(changes, payment, Poll(number=1), after=rest)
            return
        schedule(changes, payment, Poll(number=polls + 1), after=self._backoff(payment, polls)[1])

    def why_overdue(self, payment: Payment, polls: int) -> str | None:
        """Return the dead letter's text if this number of polls has taken `MAX_WAIT`. A dispute may take months."""
        if not polls or not payment.is_polled or payment.is_disputed or self._backoff(payment, polls)[0] < MAX_WAIT:
            return None
        status = "refund_pending" if payment.refunding_cents or payment.external_pending_cents else payment.status
        return f"the payment has been {status} for {MAX_WAIT.days} days: resolve it at the provider, then replay"

    def _backoff(self, payment: Payment, polls: int) -> tuple[timedelta, timedelta]:
        """Return the time that this number of polls has taken, and the interval until the next poll."""
        is_present = payment.waiting_for == "customer" and not payment.off_session
        first, doublings = timedelta(seconds=self.poll_seconds), FEW_DOUBLINGS if is_present else MANY_DOUBLINGS
        interval = first * 2 ** min(polls, doublings)
        return interval - first + interval * max(0, polls - doublings), interval
