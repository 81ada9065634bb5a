"""The inputs of the notification service. `mapping.py` turns each consumed event into a `MailRequested`."""

import json
from typing import Self
from uuid import UUID, uuid5

from pydantic import ConfigDict, ValidationInfo, field_validator, model_validator

from chassis.data import ParkError
from notification.events import MailContent
from notification.message import Mailbox

RESERVED = frozenset({"order_id", "email", "money", "subject", "self"})  # variables that this service or Jinja sets


class MailRequested(MailContent):
    """Send an email about the event's aggregate, such as a purchase.

    A repeat of the same kind and `key` is ignored if it has the same recipient and variables, and else rejected.
    """

    # Errors are logged, and the inputs contain email addresses.
    model_config = ConfigDict(extra="forbid", hide_input_in_errors=True)

    customer: str  # the user who may read the email's status
    email: str
    key: str = ""  # distinguishes several emails of one kind, such as two reminders, or two recipients
    template: str = ""  # the kind whose templates are used; default: the email's own kind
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

    @model_validator(mode="after")
    def _check_variables(self) -> Self:
        """Raise `ParkError` for a variable that the templates would not get."""
        if reserved := RESERVED.intersection(getattr(self, "variables", ())):
            raise ParkError(
                f"the service sets the variable {min(reserved)} itself: rename it in mapping.py, then replay"
            )
        return self

    def digest(self, salt: UUID) -> UUID:
        """Hash the variables. Defaults are left out, so that a new optional field changes no stored digest."""
        variables = self.model_dump(mode="json", include=set(MailContent.model_fields), exclude_defaults=True)
        return uuid5(salt, json.dumps(variables, sort_keys=True))


class ResendRequested:
    """An operator wants a failed email to be sent again."""
