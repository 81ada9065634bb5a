"""The interface to an external system that sends webhooks: how to verify its signatures and parse its bodies."""

from abc import ABC, abstractmethod
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from uuid import UUID


class SignatureError(Exception):
    """A webhook's signature or timestamp is invalid. The message is sent in a 403 response, so keep secrets out."""


@dataclass(frozen=True)
class Delivery:
    """One webhook. A redelivery is recognized by its `id`, together with `created` or with the same body.

    `created` is when the sender's event happened, or else the time of this attempt. `subject` is the id of our row that
    the webhook is about. Raises `ValueError` for an empty `id` or `type`, or a `created` without a time zone.
    """

    id: str
    created: datetime
    type: str
    subject: UUID
    data: Mapping[str, Any]

    def __post_init__(self) -> None:
        """Validate the fields, which come from the sender's JSON."""
        for name, kind in (("id", str), ("created", datetime), ("type", str), ("subject", UUID)):
            if not isinstance(value := getattr(self, name), kind) or not value:
                raise ValueError(f"its {name} must be a non-empty {kind.__name__}")
        if self.created.utcoffset() is None:
            raise ValueError("its creation time has no time zone")


class Sender(ABC):
    """The adapter for a system that sends webhooks: it verifies and parses that system's requests.

    `name` is part of each delivery's identity, so it must never change. In both methods, the names in `headers` are in
    lower case, and `body` is the raw request body.
    """

    name: str

    @abstractmethod
    def verify(self, headers: Mapping[str, str], body: bytes, secret: str, tolerance_seconds: float) -> None:
        """Raise `SignatureError` unless the request was signed with `secret`, within `tolerance_seconds` of now."""

    @abstractmethod
    def read(self, headers: Mapping[str, str], body: bytes) -> Delivery | None:
        """Parse a verified request. Returns its `Delivery`, or `None` to acknowledge and ignore it.

        Raise `ValueError` for a malformed request, which then gets a 400. A `LookupError`, `TypeError` or
        `AttributeError` has the same result.
        """
