"""Effects and the attempts to perform them. Each kind of effect is a class whose fields are the call's arguments."""

import time
from dataclasses import dataclass, field
from datetime import datetime
from typing import ClassVar
from uuid import UUID

from chassis.data import Cause
from chassis.messaging.payloads import StoredPayload


class Effect(StoredPayload):
    """The arguments of a call to an external system, as a pydantic model. Each subclass names its `kind`.

    An effect is stored as JSON, which another version of the service may read, so changes must be additive.

    A subject's effects run in order. To order only some of them, such as the calls for one recipient, declare a field
    `ordering_key: str`. An effect then waits only for those with the same key, and for those without that field.

    ```python
    class Unlock(Effect, kind="unlock"):
        door: str
    ```
    """

    kind: ClassVar[str]

    def __init_subclass__(cls, *, kind: str) -> None:
        super().__init_subclass__()
        cls.kind = kind


Token = tuple[UUID, int]  # an effect's id, and the number of an attempt at it


@dataclass(frozen=True)
class Attempt:
    """One attempt to perform an effect, as its `Performer` receives it.

    `id` is the effect's id: send it as the idempotency key. It is the same in every attempt, and if a restore makes the
    same cause request the effect again. `aggregate_id` is the id of the requesting row, and `subject` the id by which
    effects are ordered. `tenant` and `background` are the arguments of `request()`.

    `number` counts from 1, and is a fencing token: the outcome is committed only if no later attempt has begun.
    `untried` counts the attempts that ended without a call. `expired` means that the deadline has passed. `leased_at`
    is the monotonic time just before the lease began, and `age_seconds` is the effect's age at that time.
    """

    id: UUID
    kind: str
    subject: UUID
    aggregate_id: UUID
    payload: str  # the effect as JSON
    partition: int
    correlation_id: UUID
    causation_id: UUID | None
    traceparent: str | None = None
    number: int = 1
    untried: int = 0
    expired: bool = False
    leased_at: float = field(default_factory=time.monotonic, compare=False)
    age_seconds: float = field(default=0.0, compare=False)
    # The effect's position in the table; 0 if the runner got the effect in memory.
    seq: int = field(default=0, compare=False)
    tenant: str | None = None
    background: bool = False
    # When the causing event happened. For an effect that was read from the table, it is the time of the request.
    caused_at: datetime | None = field(default=None, compare=False)

    @property
    def token(self) -> Token:
        return self.id, self.number

    @property
    def tries(self) -> int:
        """The number of calls that were made or may have been made, including this one."""
        return self.number - self.untried

    @property
    def cause(self) -> Cause:
        """The `Cause` for the transaction that writes the result: the same as that of the requesting transaction."""
        return Cause(self.correlation_id, self.causation_id, self.partition, self.caused_at, self.subject)

    @property
    def log_fields(self) -> dict[str, object]:
        return {"subject": self.subject, "effect": self.kind, "correlation_id": self.correlation_id}
