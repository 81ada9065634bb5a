"""The order in which `up` replaces the services."""

from collections.abc import Collection, Mapping
from graphlib import TopologicalSorter

from quicksand.base.services import SERVICES


def readers_before_writers(readers_first: Mapping[str, Collection[str]]) -> list[str]:
    """Return all services, each after those that `Stack.readers_first` names for it."""
    return [*TopologicalSorter({name: sorted(readers_first.get(name, ())) for name in SERVICES}).static_order()]
