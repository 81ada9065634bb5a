"""Short names for the UUIDs of a simulated run.

A saga's names do not change when other sagas are removed from the run.
"""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from itertools import count
from unittest.mock import patch
from uuid import UUID

from chassis.data import Aggregate
from chassis.data.ids import Lineage

ID = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}")
SAGA = re.compile(r"#\d+")


class Names:
    """Assigns names to ids. A saga's first id is named `#1`, and its further ids `#1.1`, `#1.2` and so on."""

    def __init__(self) -> None:
        self.saga = ""  # the saga of the running step; if empty, a new id begins a new saga
        self._names: dict[str, str] = {}
        self._taken: set[str] = set()
        self._origins: dict[UUID, Aggregate] = {}  # by the id of an event that the row has emitted

    @contextmanager
    def tracking_origins(self) -> Iterator[None]:
        """Within the block, note the row behind each event. The outbox stores only the row's subject."""
        next_id = Lineage.next

        def noted(lineage: Lineage, kind: str, row: Aggregate, after: timedelta | None = None) -> UUID:
            self._origins[id_ := next_id(lineage, kind, row, after)] = row
            return id_

        with patch.object(Lineage, "next", noted):
            yield

    def of(self, id_: object) -> str:
        if (key := str(id_)) not in self._names:
            self.saga = self.saga or next(name for number in count(1) if (name := f"#{number}") not in self._taken)
            candidates = (f"{self.saga}.{number}" if number else self.saga for number in count())
            self._names[key] = next(name for name in candidates if name not in self._taken)
            self._taken.add(self._names[key])
        return self._names[key]

    def rank(self, id_: object) -> tuple[int, ...]:
        """Return the sort key of the id's name: `#1.2` comes before `#1.10`."""
        return tuple(map(int, self.of(id_).removeprefix("#").split(".")))

    def origin(self, event: UUID, subject: UUID) -> str:
        """Return ` from #1.2` if a child row of the subject has emitted the event, and else nothing."""
        row = vars(self._origins.pop(event)).get("id", subject) if event in self._origins else subject
        return "" if row == subject else f" from {self.of(row)}"

    def label(self, kind: str, id_: UUID | None) -> str:
        """Return the label by which steps name an event, an effect or a timer: `thing.created #1`."""
        return kind.removesuffix(".v1") + (f" {self.of(id_)}" if id_ and id_.int else "")

    def within(self, text: str) -> str:
        """Replace each known id in the text by its name."""
        return ID.sub(lambda found: self._names.get(found[0], found[0]), text)
