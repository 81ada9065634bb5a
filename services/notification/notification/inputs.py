"""The requests to the service. `mapping.py` turns each consumed event into one."""

from pydantic import ConfigDict

from notification.events import MailContent


class MailRequested(MailContent):
    """Send an email about the event's subject. A further request of the same kind and `key` is ignored."""

    model_config = ConfigDict(extra="forbid", hide_input_in_errors=True)  # errors are logged, and these have addresses

    customer: str  # the caller who may read its status
    email: str
    key: str = ""  # distinguishes several emails of one kind, such as by the reminder's number
    sender: str = ""  # as `Name <address>`; default: QS_MAIL_FROM
    reply_to: str = ""  # likewise; default: QS_MAIL_REPLY_TO


class ResendRequested:
    """An operator wants a failed email to be sent again."""
