"""Replacing parts of a service before it is put together."""

import importlib
import pkgutil
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from types import ModuleType
from typing import Any

from chassis.engines import packages
from chassis.messaging.publishing import sending
from chassis.messaging.publishing.handover import Handover

STARTS = ("app", "__main__", "migrations")  # importing these would start the service, or needs its settings
ORIGINAL = "__original__"

Wrap = Callable[[Any], Any]


def around(owner: Any, name: str, wrap: Wrap) -> None:
    """Put `wrap(original)` in the place of an attribute of a module or a class."""
    setattr(owner, name, wrap(getattr(owner, name)))


def everywhere(service: str, original: Any, wrap: Wrap) -> None:
    """Put `wrap(original)` wherever a module of the service has imported the original by name, or what is around it."""
    for module in _modules(service):
        for name, value in list(vars(module).items()):
            if value is original or getattr(value, ORIGINAL, None) is original:
                replacement = wrap(value)
                setattr(replacement, ORIGINAL, original)
                setattr(module, name, replacement)


def relayed(change: Callable[[list[Any]], list[Any]]) -> None:
    """Let the relay publish what `change` makes of the events of one order, instead of all in their order."""

    def dividing(turns: Callable[[Iterable[Any]], Any]) -> Any:
        def divided(rows: Iterable[Any]) -> Any:
            orders: defaultdict[Any, list[Any]] = defaultdict(list)
            for row in rows:
                orders[row.subject].append(row)
            return turns(row for events in orders.values() for row in change(events))

        return divided

    around(sending, "turns", dividing)
    Handover.seconds = 0.0  # only a pass over the outbox has several events of one order


def _modules(service: str) -> Iterator[ModuleType]:
    for package in packages(service):
        for found in pkgutil.walk_packages(importlib.import_module(package).__path__, f"{package}."):
            if not {*found.name.split(".")} & {*STARTS}:
                yield importlib.import_module(found.name)
