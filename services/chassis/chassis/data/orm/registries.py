"""A registry of models for each service, so that services with the same table names can be imported together.

Tests and code generators import several services. The first service uses the default registry, so a process with one
service has only that registry. Models that belong to no service, such as the chassis' or a library's, are known in
every registry. A service and its engine (`chassis.engines`) share one.
"""

import inspect
import sys
from datetime import datetime
from functools import cache
from pathlib import Path
from typing import Any

from sqlalchemy import DateTime, MetaData
from sqlalchemy.orm import Mapper, registry

from chassis import engines
from chassis.data.driver import internals

DEFAULT = registry(type_annotation_map={datetime: DateTime(timezone=True)})
_by_service: dict[Path | str, registry] = {}
_common: list[Any] = []


@cache
def _service_of(file: str) -> Path | None:
    """Return the folder of the service that has this file in its package or its tests, or that of the engine."""
    for folder in Path(file).resolve().parents if file else ():
        if folder.name.startswith(engines.PREFIX) and (folder / "migrations").is_dir():
            return folder
        if (folder / folder.name / "migrations").is_dir() or ((folder / folder.name).is_dir() and _engine_in(folder)):
            return folder
        if folder.match("services/*/tests"):
            return folder.parent
    return None


def _engine_in(folder: Path) -> str | None:
    """Return the engine that is in this folder, or that the folder's service uses."""
    if folder.name.startswith(engines.PREFIX):
        return folder.name
    return getattr(sys.modules.get(folder.name), "ENGINE", None)


def registry_of(file: str) -> registry:
    """Return the registry for the models that this file defines."""
    if (folder := _service_of(file)) is None:
        return DEFAULT
    service = _engine_in(folder) or folder
    if service not in _by_service:
        new = _by_service[service] = registry() if _by_service else DEFAULT
        new.type_annotation_map = DEFAULT.type_annotation_map
        for model in _common:
            internals.make_known(new, model)
    return _by_service[service]


def assign(model: Any) -> None:
    """Choose the registry of a class that is about to be mapped. A mapped class' subclass inherits its registry."""
    if not hasattr(model, "__mapper__"):
        internals.set_registry(model, registry_of(_file_of(model)))


def share(model: Any) -> None:
    """If this class is mapped and belongs to no service, let all services refer to it and to its table by name."""
    if "__mapper__" in vars(model) and _service_of(_file_of(model)) is None:
        _common.append(model)
        for each in _by_service.values():
            internals.make_known(each, model)


def known_mappers(model: Any) -> set[Mapper[Any]]:
    """Return the mappers of all models that this model's service can refer to."""
    return {*model.__mapper__.registry.mappers, *(each.__mapper__ for each in _common)}


def is_ours(metadata: MetaData) -> bool:
    """Whether the metadata belongs to one of the chassis' registries."""
    return any(each.metadata is metadata for each in (DEFAULT, *_by_service.values()))


def service_of_model(model: type) -> str | None:
    """Return the name of the service that defines the model, or `None` for a library's model."""
    folder = _service_of(_file_of(model))
    return folder.name if folder else None


def _file_of(model: type) -> str:
    return getattr(inspect.getmodule(model), "__file__", None) or ""


class OfService:
    """The descriptor for `registry` and `metadata`. An abstract base returns those of the service that accesses it."""

    def __init__(self, *, metadata: bool) -> None:
        self._metadata = metadata

    def __get__(self, _: object, model: Any) -> Any:
        frame: Any = inspect.currentframe()
        is_base = vars(model).get("__abstract__")
        found = registry_of(frame.f_back.f_globals.get("__file__") or "") if is_base else internals.registry_of(model)
        return found.metadata if self._metadata else found
