"""The final results of sending an email."""

from dataclasses import dataclass


class MailAccepted:
    """The mail server has accepted the email."""


@dataclass(frozen=True)
class MailRefused:
    """The mail server has permanently rejected the email, or it has an invalid address."""

    reason: str
