"""The final results of sending an email."""

from dataclasses import dataclass


class MailAccepted:
    """The mail server has accepted the email."""


@dataclass(frozen=True)
class MailRefused:
    """The email has failed for good: the mail server has permanently rejected it, or its address is invalid."""

    reason: str
