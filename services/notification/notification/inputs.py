"""The requests to the service. `mapping.py` turns each consumed event into one."""

from pydantic import ConfigDict, ValidationInfo, field_validator

from chassis.data import ParkError
from notification.events import MailContent
from notification.message import Mailbox


class MailRequested(MailContent):
    """Send an email about the event's subject. A further request of the same kind and `key` is ignored."""

    model_config = ConfigDict(extra="forbid", hide_input_in_errors=True)  # errors are logged, and these have addresses

    customer: str  # the caller who may read its status
    email: str
    key: str = ""  # distinguishes several emails of one kind, such as by the reminder's number
    sender: str = ""  # as `Name <address>`; default: QS_MAIL_FROM
    reply_to: str = ""  # likewise; default: QS_MAIL_REPLY_TO

    @field_validator("sender", "reply_to")
    @classmethod
    def _check_mailbox(cls, value: str, info: ValidationInfo) -> str:
        """Raises `ParkError`, so that a replay can take the corrected mapping. `resend` would repeat the mistake."""
        try:
            if value:
                Mailbox.parse(value)
        except ValueError:
            advice = "let mapping.py give one such as Ann <ann@example.com>, then replay"
            raise ParkError(f"the email's {info.field_name} is no address: {advice}") from None
        return value


class ResendRequested:
    """An operator wants a failed email to be sent again."""
