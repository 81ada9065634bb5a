"""When to ask the provider about a payment that waits for its customer or a refund. A webhook may never come."""

from dataclasses import dataclass
from datetime import timedelta

from chassis.data import Changes, ParkError
from chassis.timers import Timer, schedule
from payment.models import Payment

MAX_DOUBLINGS = {"customer": 2, "refund": 10}  # of the interval: a customer waits for minutes, a refund may take days
MAX_WAIT = timedelta(days=14)  # a refund can be pending for ever, as while the merchant's balance is too low


class Poll(Timer, kind="poll"):
    """It is time to ask the provider. `number` counts the polls since the payment's last change."""

    number: int


@dataclass(frozen=True)
class Waiting:
    """How long a customer may take to confirm a payment, and the time until the first poll."""

    action_ttl_seconds: float = 600
    poll_seconds: float = 5
    void_unconfirmed: bool = False

    def has_expired(self, payment: Payment, polls: int) -> bool:
        """Whether to stop waiting for the customer's confirmation, after so many polls."""
        if not (self.void_unconfirmed and payment.waiting_for == "customer"):
            return False
        waited, _ = self._backoff(payment, polls)
        return waited.total_seconds() >= self.action_ttl_seconds

    def poll_later(self, changes: Changes, payment: Payment, polls: int = 0) -> None:
        """Schedule the next poll of a waiting payment, with exponential backoff. It replaces the scheduled one.

        Raises `ParkError` once the polls have lasted for `MAX_WAIT`, so that an alert fires.
        """
        waited, interval = self._backoff(payment, polls)
        if waited >= MAX_WAIT:
            advice = "resolve it at the provider, then replay"
            raise ParkError(f"the payment has been {payment.status} for {MAX_WAIT.days} days: {advice}")
        schedule(changes, payment, Poll(number=polls + 1), after=interval)

    def _backoff(self, payment: Payment, polls: int) -> tuple[timedelta, timedelta]:
        """The sum of the intervals before these polls, and the next interval."""
        assert payment.waiting_for
        first, doublings = timedelta(seconds=self.poll_seconds), MAX_DOUBLINGS[payment.waiting_for]
        interval = first * 2 ** min(polls, doublings)
        return interval - first + interval * max(0, polls - doublings), interval
