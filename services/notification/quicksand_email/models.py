"""A notification is one email about an aggregate, such as a purchase. That aggregate's id is called the subject."""

from datetime import datetime
from typing import Literal
from uuid import UUID, uuid5

from sqlalchemy import Index
from sqlalchemy.orm import Mapped, mapped_column

from chassis.data import Base, Changes, StateMachine, Verdict, table
from chassis.personal import personal
from quicksand_email.inputs import MailRequested, ResendRequested
from quicksand_email.outcomes import MailAccepted, MailRefused

Status = Literal["waiting", "sent", "failed"]

IGNORE = Verdict.IGNORE

# For each input: the status before and after it. `None` means that the email has no row yet.
TRANSITIONS = table(
    Status,
    {
        MailRequested: {None: "waiting", "waiting": IGNORE, "sent": IGNORE, "failed": IGNORE},
        MailAccepted: {"waiting": "sent", "sent": IGNORE, "failed": IGNORE},
        MailRefused: {"waiting": "failed", "sent": IGNORE, "failed": IGNORE},
        ResendRequested: {"waiting": IGNORE, "sent": IGNORE, "failed": "waiting"},
    },
)


class Notification(StateMachine):
    """An email, which waits until the mail server accepts or permanently rejects it. `reason` explains a failure."""

    __tablename__ = "notifications"
    __table_args__ = (Index("notifications_subject", "order_id"),)
    transitions = TRANSITIONS

    order_id: Mapped[UUID]  # the subject, whatever the service calls it
    customer: Mapped[str]
    kind: Mapped[str]
    key: Mapped[str] = mapped_column(default="")
    reason: Mapped[str | None]
    email: Mapped[str]
    variables_digest: Mapped[UUID | None]  # `None` after an erasure, and in the rows of earlier releases

    @property
    def subject(self) -> UUID:
        """The id of what the email is about. A subject's emails to one recipient are sent in order."""
        return self.order_id

    def apply(self, event: object, changes: Changes) -> bool:
        """Apply the transition, and record the reason of a rejection."""
        if not super().apply(event, changes):
            return False
        if isinstance(event, MailRefused):
            self.reason = event.reason
        elif isinstance(event, ResendRequested):
            self.reason = None
        return True


class AddressCorrection(Base):
    """The record that an operator has resent a failed email to another address, with `resend --to`.

    The rejected address is kept, so that an erasure also finds it where a mail server's reply has quoted it.
    """

    __tablename__ = "address_corrections"
    __table_args__ = (Index("address_corrections_subject", "order_id"),)

    id: Mapped[UUID] = mapped_column(primary_key=True)
    notification_id: Mapped[UUID]
    order_id: Mapped[UUID]
    rejected_recipient: Mapped[str] = mapped_column(info=personal())
    corrected_recipient: Mapped[str] = mapped_column(info=personal())
    corrected_by: Mapped[str]
    corrected_at: Mapped[datetime]


def notification_id(order_id: UUID, kind: str, key: str = "") -> UUID:
    """Derive the email's id and so its Message-ID. Even after a restore, mail clients then recognize a duplicate."""
    return uuid5(order_id, f"{kind}/{key}" if key else kind)
