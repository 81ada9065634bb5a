"""Keeps an old instance from handling a payload with a field that only the service's newer version reads.

The migration job of a rollout records such fields (`chassis.schema.contracts`). The payload is then retried until a
new instance takes it, or until the job of a rollback withdraws the field.
"""

import json
from collections.abc import Iterable
from functools import cache
from typing import Any

from pydantic import BaseModel

from chassis.contracts.reading import paths
from chassis.messaging.schemas import expected

NEW_FIELDS = "ARRAY(SELECT field FROM chassis_new_fields) AS new_fields"  # for a statement that runs anyway


class NewerVersionError(Exception):
    """Only a newer version of this service can handle the payload. It is retried until that version runs."""


def require_all(new_fields: Iterable[str], name: str, model: type[BaseModel], data: str | dict[str, Any]) -> None:
    """Raise `NewerVersionError` if the data has a new field that `model` lacks.

    `name` is an event's type, `effect.KIND` or `timer.KIND`.
    """
    for payload, _, path in (field.partition(" ") for field in new_fields):
        is_unread = payload == name and path not in _paths(model)
        if is_unread and _has(json.loads(data) if isinstance(data, str) else data, path):
            raise NewerVersionError(f"{name} has the field {path}: it waits for the version that reads it")


def _has(data: object, path: str) -> bool:
    if isinstance(data, list):
        return any(_has(each, path) for each in data)
    if not isinstance(data, dict):
        return False
    steps = ((f"{step}.", value) for key, value in data.items() for step in (key, "*"))
    return path in data or any(path.startswith(step) and _has(value, path.removeprefix(step)) for step, value in steps)


@cache
def _paths(model: type[BaseModel]) -> set[str]:
    return paths(expected(model))
