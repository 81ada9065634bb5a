"""Virtual time, with ids and random numbers that are the same in every run."""

import os
import random
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from hashlib import shake_128
from uuid import UUID
from zlib import crc32

import time_machine

from chassis.data.ids import generated_by

EPOCH = datetime(2030, 1, 7, 9, tzinfo=UTC)  # a Monday morning
TICK = timedelta(milliseconds=1)  # the virtual duration of one step of the simulation
UUID7_BITS = 7 << 76 | 2 << 62  # version and variant


class Clock:
    """A clock that advances only through `move_to`. `time.monotonic` keeps real time, and so does the event loop."""

    def __init__(self) -> None:
        self.now = EPOCH
        self._ids = 0  # ids generated since the clock last moved
        # Calls of `os.urandom` since the clock last moved. Each size is counted apart, so that drawing a nonce does not
        # change the ids drawn afterwards.
        self._draws: Counter[int] = Counter()

    @contextmanager
    def installed(self) -> Iterator[None]:
        """Make `datetime.now`, `time.time` and `uuid7` follow this clock in the block, and seed `random`."""
        state = random.getstate()
        random.seed(0)
        try:
            with time_machine.travel(self.now, tick=False) as self._traveller, generated_by(self._next_id):
                yield
        finally:
            random.setstate(state)

    @contextmanager
    def seeding(self) -> Iterator[None]:
        """Derive `os.urandom` from this clock in the block, which also makes `uuid4` and `secrets` repeatable."""
        before = os.urandom
        os.urandom = vars(random)["_urandom"] = self._next_bytes  # `secrets` uses `random._urandom`
        try:
            yield
        finally:
            os.urandom = vars(random)["_urandom"] = before

    def move_to(self, moment: datetime) -> None:
        """Move forward to this moment, rounded up to a tick. An earlier moment changes nothing."""
        if moment > self.now:
            self.now, self._ids = moment + (EPOCH - moment) % TICK, 0
            self._traveller.move_to(self.now)
            self._draws.clear()

    @property
    def seconds(self) -> float:
        """The virtual seconds since `EPOCH`."""
        return (self.now - EPOCH).total_seconds()

    def _next_bytes(self, size: int, /) -> bytes:
        self._draws[size] += 1
        return shake_128(f"{self.now} {size} {self._draws[size]}".encode()).digest(size)

    def _next_id(self) -> UUID:
        self._ids += 1
        ascending = round(self.now.timestamp() * 1000) << 80 | UUID7_BITS | self._ids << 32
        return UUID(int=ascending | crc32(ascending.to_bytes(16)))  # vary the last bits, which choose the partition
