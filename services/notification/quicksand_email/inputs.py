"""The inputs of an email's state machine. A `Kind` turns a consumed event into a `MailRequested`."""

import json
from functools import cache
from typing import Any
from uuid import UUID, uuid5

from pydantic import BaseModel, ConfigDict, JsonValue, ValidationInfo, field_validator
from pydantic.fields import FieldInfo

from chassis.data import ParkError
from quicksand_email.message import Mailbox


class MailRequested(BaseModel):
    """Send an email about the event's aggregate, such as a purchase.

    A repeat of the same kind and `key` is ignored if it has the same recipient and variables, and else rejected.
    A subclass may declare further variables as fields. Another release may read them, so changes must be additive.
    """

    # Errors are logged, and the inputs contain email addresses.
    model_config = ConfigDict(extra="forbid", hide_input_in_errors=True)

    customer: str  # the user who may read the email's status
    email: str
    variables: dict[str, JsonValue] = {}  # for the templates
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

    @staticmethod
    def upcast(stored: dict[str, Any], *, maybe_sent: bool) -> dict[str, Any]:
        """Override it to convert what an earlier release has stored. With `maybe_sent`, the text must stay the same."""
        return stored

    @classmethod
    @cache
    def content_fields(cls) -> dict[str, FieldInfo]:
        """Return the fields that the templates get: `variables`, and those of a subclass."""
        envelope = MailRequested.model_fields.keys() - {"variables"}
        return {name: field for name, field in cls.model_fields.items() if name not in envelope}

    def digest(self, salt: UUID) -> UUID:
        """Hash the variables. Defaults are left out, so that a new optional field changes no stored digest."""
        variables = self.model_dump(mode="json", include=set(self.content_fields()), exclude_defaults=True)
        return uuid5(salt, json.dumps(variables, sort_keys=True))


class ResendRequested:
    """An operator wants a failed email to be sent again."""
