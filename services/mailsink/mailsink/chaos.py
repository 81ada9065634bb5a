"""Fault injection like Mailpit's Chaos: SMTP commands fail with a given probability, until the next restart.

The `Authentication` trigger is accepted and shown, but never fires, because the sink offers no AUTH.
"""

import random
from typing import Annotated

from pydantic import BaseModel, ConfigDict, Field

SmtpError = Annotated[int, Field(ge=400, le=599)]
Percent = Annotated[int, Field(ge=0, le=100)]


class Trigger(BaseModel):
    """An SMTP error code and its probability in percent."""

    model_config = ConfigDict(frozen=True, extra="forbid", strict=True)

    ErrorCode: SmtpError = 451
    Probability: Percent = 0

    def fires(self) -> bool:
        """Decide at random whether this command fails."""
        return self.Probability > 0 and random.random() * 100 < self.Probability  # noqa: S311  a fault, not a secret


class AuthenticationTrigger(Trigger):
    """A trigger whose default error is 535, authentication failed."""

    ErrorCode: SmtpError = 535


class Triggers(BaseModel):
    """The triggers for each SMTP stage. An omitted one is off."""

    model_config = ConfigDict(frozen=True, extra="forbid", strict=True)

    Sender: Trigger = Trigger()
    Recipient: Trigger = Trigger()
    Authentication: AuthenticationTrigger = AuthenticationTrigger()


class Chaos:
    def __init__(self) -> None:
        self.triggers = Triggers()

    def end(self) -> None:
        """Turn all triggers off."""
        self.triggers = Triggers()
