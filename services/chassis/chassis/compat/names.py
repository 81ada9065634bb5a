"""Deprecation warnings for renamed functions, classes and methods."""

import warnings
from collections.abc import Callable, Mapping
from typing import Any


def deprecated(old: str, new: str, *, depth: int = 1) -> None:
    """Warn that `old` is deprecated. The warning is attributed to the frame `depth` levels above the caller."""
    warnings.warn(f"{old} is deprecated: use {new}", DeprecationWarning, stacklevel=depth + 2)


def former_names(module: str, names: Mapping[str, tuple[Any, str]]) -> Callable[[str], Any]:
    """Return a module's `__getattr__`. `names` maps each deprecated name to (the object, the replacement's name)."""

    def find(name: str) -> Any:
        if name not in names:
            raise AttributeError(f"module {module} has no attribute {name}")
        found, successor = names[name]
        deprecated(f"{module}.{name}", successor)
        return found

    return find


def alias_method(cls: type, *, former: str, current: str) -> None:
    """Define a method of `cls` under both its former and its current name, so that code may override or call either."""
    nearest = next(names for each in cls.__mro__ if (names := vars(each)).keys() & {former, current})
    if current not in nearest:
        deprecated(f"`{former}` of {cls.__name__}", f"`{current}`", depth=3)
        setattr(cls, current, nearest[former])
    elif former not in nearest:
        setattr(cls, former, nearest[current])
