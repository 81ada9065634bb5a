"""A notification is one mail about one order; its id, and so its Message-ID, follows from both."""

from typing import Literal
from uuid import UUID, uuid5

from sqlalchemy.orm import Mapped

from chassis.data import Changes, StateMachine, Verdict, table
from notification.events import MailAccepted, MailRefused, OrderCancelled, OrderConfirmed, PaymentRefunded

Kind = Literal["order_confirmed", "order_cancelled", "payment_refunded"]
Status = Literal["waiting", "sent", "failed"]

IGNORE = Verdict.IGNORE


class ResendRequested:
    """An operator wants a failed mail to be sent again."""


TRANSITIONS = table(
    Status,
    {
        OrderConfirmed: {None: "waiting", "waiting": IGNORE, "sent": IGNORE, "failed": IGNORE},
        OrderCancelled: {None: "waiting", "waiting": IGNORE, "sent": IGNORE, "failed": IGNORE},
        PaymentRefunded: {None: "waiting", "waiting": IGNORE, "sent": IGNORE, "failed": IGNORE},
        MailAccepted: {"waiting": "sent", "sent": IGNORE, "failed": IGNORE},
        MailRefused: {"waiting": "failed", "sent": IGNORE, "failed": IGNORE},
        ResendRequested: {"waiting": IGNORE, "sent": IGNORE, "failed": "waiting"},
    },
)


class Notification(StateMachine):
    """One mail: waiting until the mail server took it or refused it for good (`reason` says why)."""

    __tablename__ = "notifications"
    transitions = TRANSITIONS

    order_id: Mapped[UUID]
    customer: Mapped[str]
    kind: Mapped[str]
    reason: Mapped[str | None]
    email: Mapped[str]

    @property
    def subject(self) -> UUID:
        """The order that it tells about."""
        return self.order_id

    def apply(self, event: object, changes: Changes) -> bool:
        """Move by the table, and note why a mail was refused."""
        if not super().apply(event, changes):
            return False
        if isinstance(event, MailRefused):
            self.reason = event.reason
        elif isinstance(event, ResendRequested):
            self.reason = None
        return True


def notification_id(order_id: UUID, kind: str) -> UUID:
    """The same for the same mail, whoever asks: a mail sent twice can be told by it."""
    return uuid5(order_id, kind)
