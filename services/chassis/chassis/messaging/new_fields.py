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

    `name` is an event's type, `effect.KIND` or `timer.KIND`. A nested field is recognized by its key alone, which at
    worst delays a payload that lacks it.
    """
    for payload, _, path in (field.partition(" ") for field in new_fields):
        if payload == name and path not in _paths(model):
            text = data if isinstance(data, str) else json.dumps(data, ensure_ascii=False)
            if f'"{path.rpartition(".")[2]}":' in text:
                raise NewerVersionError(f"{name} has the field {path}: it waits for the version that reads it")


@cache
def _paths(model: type[BaseModel]) -> set[str]:
    return paths(expected(model))
