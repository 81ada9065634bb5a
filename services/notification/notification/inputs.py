"""The inputs of the notification service. `mapping.py` turns each consumed event into a `MailRequested`."""

from pydantic import ConfigDict, ValidationInfo, field_validator

from chassis.data import ParkError
from notification.events import MailContent
from notification.message import Mailbox


class MailRequested(MailContent):
    """Send an email about the event's aggregate, such as a purchase. A repeat of the same kind and `key` is ignored."""

    # Errors are logged, and the inputs contain email addresses.
    model_config = ConfigDict(extra="forbid", hide_input_in_errors=True)

    customer: str  # the user who may read the email's status
    email: str
    key: str = ""  # distinguishes several emails of one kind, such as the first and the second reminder
    sender: str = ""  # as `Name <address>`; default: QS_MAIL_FROM
    reply_to: str = ""  # as `Name <address>`; default: QS_MAIL_REPLY_TO

    @field_validator("sender", "reply_to")
    @classmethod
    def _check_mailbox(cls, value: str, info: ValidationInfo) -> str:
        """Raise `ParkError` for an invalid address, which dead-letters the event.

        A replay of the event then uses the corrected `mapping.py`. Resending a failed email would repeat the mistake.
        """
        try:
            if value:
                Mailbox.parse(value)
        except ValueError:
            advice = "let mapping.py give one such as Ann <ann@example.com>, then replay"
            raise ParkError(f"the email's {info.field_name} is no address: {advice}") from None
        return value


class ResendRequested:
    """An operator wants a failed email to be sent again."""
