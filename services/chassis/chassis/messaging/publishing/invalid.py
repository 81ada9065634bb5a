"""Events of a sidecar's application whose payload breaks the contract.

They keep their place in the outbox, with the reason in an additional field. The relay treats them like events that the
broker has rejected, so the same alert and the same commands apply.
"""

import json
from collections.abc import Sequence
from uuid import UUID

from pydantic_core import from_json

from chassis.messaging.publishing.message import OutboxRow

FIELD = "$invalid"


class MayBeInvalid:
    """In `Database.shared` of a service whose outbox can have such events."""


def marked(data: str, reason: str) -> str:
    """A JSON object as Postgres prints it, with the reason. It is not parsed, because that may be what has failed."""
    return f'{data[:-1]}{"" if data == "{}" else ", "}"{FIELD}": {json.dumps(reason)}}}'


def hold_back(rows: Sequence[OutboxRow]) -> tuple[list[OutboxRow], dict[UUID, str]]:
    """The events before each subject's first invalid one, and the reasons by subject."""
    sendable: list[OutboxRow] = []
    reasons: dict[UUID, str] = {}
    for row in rows:
        if row.subject in reasons:
            continue
        if reason := _reason(row.data):
            reasons[row.subject] = f"{row.type} breaks its contract: {reason}"
        else:
            sendable.append(row)
    return sendable, reasons


def _reason(data: str) -> object:
    try:
        return FIELD in data and from_json(data).get(FIELD)
    except ValueError as error:
        return error
