"""UUIDv7 ids (RFC 9562), which contain their creation time. So ages can be measured without extra columns."""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import datetime
from typing import Any
from uuid import UUID

from uuid_utils import compat

__all__ = ["age_of", "generated_by", "uuid7"]

_generators: list[Callable[..., UUID]] = [compat.uuid7]


def uuid7(*arguments: Any, **options: Any) -> UUID:
    """Return a new UUIDv7, greater than this process' earlier ones. The arguments are those of `uuid_utils.uuid7`."""
    return compat.uuid7(*arguments, **options) if arguments or options else _generators[-1]()


@contextmanager
def generated_by(generator: Callable[[], UUID]) -> Iterator[None]:
    """Make `uuid7()` return the generator's ids inside the block, so that a simulation can be replayed."""
    _generators.append(generator)
    try:
        yield
    finally:
        _generators.pop()


def age_of(id_: UUID) -> float:
    """Return the seconds since this UUIDv7 was created, by this host's clock, with millisecond precision."""
    return max(0.0, time.time() - (id_.int >> 80) / 1000)


def first_id(moment: datetime | None) -> UUID:
    """Return the smallest UUIDv7 of this time, or the smallest of all for `None`."""
    return UUID(int=int(moment.timestamp() * 1000) << 80 if moment else 0)
