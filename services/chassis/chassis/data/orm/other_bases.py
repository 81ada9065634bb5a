"""Finds a service's tables that do not derive from the chassis' `Base`, but from another one, such as SQLModel's.

To exclude a base whose tables the service does not own, give the base `MetaData(info={"external": True})`.
"""

import sys
from collections.abc import Iterator
from functools import lru_cache
from typing import Any

from sqlalchemy import MetaData, Table, inspect
from sqlalchemy.orm import Mapper

from chassis.data.orm.registries import is_ours, service_of_model


def mappers(service: str) -> set[Mapper[Any]]:
    """Return the models that the service's loaded modules define or import, and all models on the same bases.

    Models that another service defines are left out, because SQLModel has one base for the whole process.
    """
    registries = {each.registry for each in _declared(service, len(sys.modules)) if isinstance(each, Mapper)}
    siblings = (mapper for registry in registries for mapper in registry.mappers)
    return {each for each in siblings if service_of_model(each.class_) in (service, None)}


def tables(service: str) -> dict[str, Table]:
    """Return the tables of `mappers`, and the `Table` objects in the service's modules, by qualified name."""
    candidates = (*(each.local_table for each in mappers(service)), *_declared(service, len(sys.modules)))
    return {each.key: each for each in candidates if isinstance(each, Table) and _is_wanted(each.metadata)}


@lru_cache
def _declared(service: str, _module_count: int) -> list[Any]:
    """Return the mappers and tables in the service's modules. `_module_count` expires the cache at each import."""
    found: list[Any] = [inspect(each, raiseerr=False) for each in _globals(service)]
    models = [each for each in found if isinstance(each, Mapper) and _is_wanted(each.registry.metadata)]
    return [*models, *(each for each in found if isinstance(each, Table) and _is_wanted(each.metadata))]


def _is_wanted(metadata: MetaData) -> bool:
    return not is_ours(metadata) and not metadata.info.get("external")


def _globals(service: str) -> Iterator[object]:
    for name, module in sys.modules.copy().items():
        if name.partition(".")[0] == service:
            # Test `type(each)`, because `isinstance` would resolve a lazy proxy.
            yield from (each for each in vars(module).copy().values() if issubclass(type(each), type | Table))
