"""Partitions: each subject (aggregate) is assigned a partition when it is created, and all services use that one.

So any strategy keeps the events of a subject in order, and a new number of partitions does not move existing
subjects. `QS_PARTITIONING` names a strategy of this module, or a function of your own as `package.module:function`.
"""

import importlib
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from itertools import count
from random import sample
from uuid import UUID
from zlib import crc32

from sqlalchemy import TextClause, text

from chassis.data import Database
from chassis.data.partitions import Partitioner
from chassis.runtime import Loop, Looping, Shared

CHARACTERS = "0123456789abcdefghijklmnopqrstuvwxyz"
TURNS = count()

SAMPLE_SECONDS = 1.0
ACTIVE = text("SELECT count(*) FROM partitions WHERE active")


@dataclass(frozen=True)
class New:
    """A new subject. `depths` counts the unfinished subjects per partition."""

    id: UUID
    given_key: str | None
    depths: Sequence[int]

    @property
    def key(self) -> str:
        """What subjects are grouped by. Raises `ValueError` if the row has no key."""
        if self.given_key is None:
            raise ValueError("QS_PARTITIONING groups rows by a key: give the row's model a property `partition_key`")
        return str(self.given_key)


Strategy = Callable[[New], int]
"""Chooses a partition: a number from 0 to `len(new.depths) - 1`."""


def by_hash(new: New) -> int:
    """Distribute evenly by the id's last, random bits. (A UUIDv7 begins with its creation time.)"""
    return new.id.int % len(new.depths)


def by_range(new: New) -> int:
    """Keep neighbouring keys together: the alphabet is cut into equal ranges. Uneven if many keys begin alike."""
    first = new.key[:1].lower()
    return max(CHARACTERS.find(first), 0) * len(new.depths) // len(CHARACTERS)


def by_content(new: New) -> int:
    """Keep all subjects with the same key in one partition, so that their events share one queue."""
    return crc32(new.key.encode()) % len(new.depths)


def round_robin(new: New) -> int:
    """Use the partitions in rotation. Each process has its own counter."""
    return next(TURNS) % len(new.depths)


def least_loaded(new: New) -> int:
    """Take the less loaded of two random partitions.

    Always taking the least loaded of all would send everything to one partition until the next measurement.

    After Mitzenmacher, *The Power of Two Choices in Randomized Load Balancing*, 2001.
    """
    two = sample(range(len(new.depths)), min(2, len(new.depths)))
    return min(two, key=new.depths.__getitem__)


STRATEGIES: dict[str, Strategy] = {
    "hash": by_hash,
    "range": by_range,
    "content": by_content,
    "round_robin": round_robin,
    "least_loaded": least_loaded,
}


def strategy_of(name: str) -> Strategy:
    """Return the strategy of this name or path. Raises `ValueError` that names the valid ones."""
    if name in STRATEGIES:
        return STRATEGIES[name]
    module, _, function = name.partition(":")
    try:
        found: Strategy = getattr(importlib.import_module(module), function)
    except ImportError, AttributeError, ValueError:
        raise ValueError(f"'{name}' is none of {', '.join(STRATEGIES)}, and no package.module:function") from None
    return found


class Partitions(Partitioner):
    """Assigns new subjects to partitions. `Changes.create` asks it, so only a row that SQL inserts needs this object.

    An endpoint gets it with `provided(Partitions)`. See docs/concepts/partitions.md.
    """

    def __init__(self, count: int, strategy: Strategy = by_hash) -> None:
        self.depths = [0] * count
        self._strategy = strategy

    @property
    def count(self) -> int:
        """The number of partitions that accept new subjects."""
        return len(self.depths)

    @count.setter
    def count(self, count: int) -> None:
        self.depths[:] = [*self.depths[:count], *[0] * (count - len(self.depths))]

    def choose(self, subject: UUID, key: str | None) -> int:
        """Return the partition for a new row, by the strategy in `QS_PARTITIONING`.

        `subject` is the row's id. The strategies `content` and `range` group rows by `key`, such as an account.
        """
        return self._strategy(New(subject, key, self.depths))


class PartitionCount(Looping):
    """Keeps `Partitions.count` up to date in every service, because an operator can change the count at run time."""

    def __init__(self) -> None:
        self.loops = [Loop("partition count", self.look, SAMPLE_SECONDS)]

    def join(self, shared: Shared) -> None:
        self._database = shared.get(Database)
        self._partitions = shared.get(Partitions)

    async def look(self) -> None:
        """Read the number that `quicksand partitions` has set last."""
        [[self._partitions.count]] = await self._database.upkeep.poll(ACTIVE)


class PartitionDepths(Looping):
    """Measures each partition's backlog once a second, for the strategy `least_loaded`.

    The query `unfinished` returns two columns: a partition, and its number of unfinished subjects. The query may omit
    empty partitions.
    """

    def __init__(self, unfinished: TextClause) -> None:
        self._unfinished = unfinished
        self.loops = [Loop("partition depths", self._sample, SAMPLE_SECONDS)]

    def join(self, shared: Shared) -> None:
        self._database = shared.get(Database)
        self._partitions = shared.get(Partitions)

    async def _sample(self) -> None:
        found = {row[0]: row[1] for row in await self._database.fetch(self._unfinished)}
        self._partitions.depths[:] = [found.get(partition, 0) for partition in range(self._partitions.count)]
