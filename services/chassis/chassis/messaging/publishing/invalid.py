"""Marks and holds back events whose payload does not match the declared event class.

Such events come from an existing application that publishes through a sidecar. They keep their place in the outbox,
with the reason in an additional field. The relay treats them like events that the broker has rejected, so the same
alert and the same commands apply.
"""

import json
from collections.abc import Sequence
from uuid import UUID

from pydantic_core import from_json

from chassis.messaging.publishing.message import OutboxRow

FIELD = "$invalid"


class MayBeInvalid:
    """A flag in `Database.shared`: the service's outbox may contain invalid events."""


def marked(data: str, reason: str) -> str:
    """Append the reason to the JSON object `data`, as text, because `data` may be impossible to parse."""
    return f'{data[:-1]}{"" if data == "{}" else ", "}"{FIELD}": {json.dumps(reason)}}}'


def hold_back(rows: Sequence[OutboxRow]) -> tuple[list[OutboxRow], dict[UUID, str]]:
    """Return the events that precede each aggregate's first invalid event, and the reasons keyed by aggregate id."""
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
