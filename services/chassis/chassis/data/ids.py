"""UUIDv7 ids (RFC 9562): new ones, which contain their creation time, and those that follow from a cause."""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from sqlalchemy.orm.attributes import instance_state
from uuid_utils import compat

from chassis.data.aggregate import Aggregate
from chassis.values.ids import hashed_at

__all__ = ["Lineage", "age_of", "generated_by", "uuid7"]

MILLISECOND = timedelta(milliseconds=1)
MAX_AHEAD_MS = 86_400_000  # a row for a later day could prevent the creation of that day's partition
WEEK_MS = 7 * 86_400_000

_generators: list[Callable[..., UUID]] = [compat.uuid7]
_generated: ContextVar[set[UUID] | None] = ContextVar("generated", default=None)  # by the running handler


def uuid7(*arguments: Any, **options: Any) -> UUID:
    """Return a new UUIDv7, greater than this process' earlier ones. The arguments are those of `uuid_utils.uuid7`."""
    id_ = compat.uuid7(*arguments, **options) if arguments or options else _generators[-1]()
    if (generated := _generated.get()) is not None:
        generated.add(id_)
    return id_


class Lineage:
    """Derives the ids of a handler's events, effects and timers from the id of its cause. It is a `Changes.state`.

    So a handler that runs again after a restore gives the same ids, and so do the handlers that follow from those. An
    id is a hash of the cause, the service, the kind, the row, and the number of earlier ones of that kind and row. Its
    time is the cause's plus a millisecond, and is thus no creation time. Never change any of this: a restore may repeat
    the work of an earlier release. Without `begin`, as in a request, each id is new.
    """

    _cause: UUID | None = None

    def begin(
        self,
        cause: UUID,
        row: UUID | None = None,
        *,
        service: str = "",
        at: float = 0,
        waited_until: float = 0,
        numbers_rows: bool = True,
    ) -> None:
        """Begin the handler of this cause, which is about `row`. One cause must commit only once.

        Name the `service` if others have the same cause. `at` is the Unix time of a cause that is no UUIDv7.
        `waited_until` is when a stored cause became due. The ids' time catches up with that in whole weeks, because an
        endless chain would keep its first day's partition for ever, and smaller steps would differ after a restore.
        Without `numbers_rows`, the outputs of a new row with a random id get other ids each time.
        """
        milliseconds = cause.int >> 80 if cause.version == 7 else int(at * 1000)
        milliseconds += max(0, int(waited_until * 1000) - milliseconds) // WEEK_MS * WEEK_MS
        now = time.time_ns() // 1_000_000
        self._milliseconds = milliseconds + 1 if 0 <= milliseconds < now + MAX_AHEAD_MS else now
        self._cause, self._service, self._numbers_rows = cause, service, numbers_rows
        self._names: dict[UUID | None, str] = {row: ""}
        self._unnamed = 0
        self._taken: list[tuple[str, str]] = []
        self._counts: dict[tuple[str, str], int] = {}
        self._generated: set[UUID] = set()
        _generated.set(self._generated)

    def next(self, kind: str, row: Aggregate, after: timedelta | None = None) -> UUID:
        """Return the id of the row's next output of this kind. A timer's id is later by its delay, `after`."""
        delay = max(0, after // MILLISECOND) if after else 0
        if self._cause is None:
            return UUID(int=uuid7().int + (delay << 80)) if delay else uuid7()
        if after and after.microseconds:  # such a delay was computed from the clock, and would differ next time
            delay = 0
        self._taken.append(key := (kind, self._name(row)))
        self._counts[key] = number = self._counts.get(key, 0) + 1
        return hashed_at(self._milliseconds + delay, f"{self._cause.int:x}", self._service, *key, str(number))

    def undo(self) -> None:
        """Take the latest id back, because a savepoint has rolled its output back."""
        if self._cause and self._taken:
            self._counts[self._taken.pop()] -= 1

    def _name(self, row: Aggregate) -> str:
        """Name a row by its id. A new row with a random id would get another next time, so such rows are numbered."""
        if (name := self._names.get(row.id)) is None:
            is_uuid4 = getattr(row.id, "version", None) == 4
            is_random = row.id in self._generated or (is_uuid4 and not instance_state(row).has_identity)
            is_random = is_random and self._numbers_rows
            self._unnamed += is_random
            name = self._names[row.id] = str(self._unnamed if is_random else row.id)
        return name


@contextmanager
def generated_by(generator: Callable[[], UUID]) -> Iterator[None]:
    """Make `uuid7()` return the generator's ids inside the block, so that a simulation can be replayed."""
    _generators.append(generator)
    try:
        yield
    finally:
        _generators.pop()


def age_of(id_: UUID) -> float:
    """Return the seconds since the time in this UUIDv7, by this host's clock, with millisecond precision.

    The id of an event or an effect has the time of its first cause. For an effect's age, use `Attempt.age_seconds`.
    """
    return max(0.0, time.time() - (id_.int >> 80) / 1000)


def first_id(moment: datetime | None) -> UUID:
    """Return the smallest UUIDv7 of this time, or the smallest of all for `None`."""
    return UUID(int=int(moment.timestamp() * 1000) << 80 if moment else 0)
