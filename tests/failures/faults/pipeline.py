"""How the orders are getting on, looked at again and again while they flow: what is normal, and when it is so again."""

import asyncio
import time
from dataclasses import dataclass

from faults.load import Load
from faults.system import System

LOOK_SECONDS = 1.0
NORMAL_SECONDS = 15.0  # so long orders flow before a fault
WINDOW_SECONDS = 4.0
FLOWING_SHARE = 0.5  # of what is normal: a window is short, and orders are confirmed in batches
ROOM = 2.0  # times the most that is normal
LOOK = """
    SELECT count(*) FILTER (WHERE status = 'pending') AS pending,
           count(*) FILTER (WHERE status = 'confirmed') AS confirmed,
           coalesce(extract(epoch FROM now() - min(created_at) FILTER (WHERE status = 'pending')), 0)::float AS oldest
    FROM orders
"""


@dataclass(frozen=True)
class Sight:
    """What the order service's books say at a moment, and how many orders had been promised by then."""

    at: float
    pending: int
    oldest_seconds: float
    confirmed: int
    accepted: int


class Pipeline:
    """The sights so far, oldest first."""

    def __init__(self, system: System, load: Load) -> None:
        self._system = system
        self._load = load
        self._sights: list[Sight] = []
        self._normal: list[Sight] = []

    async def watch(self) -> None:
        """Look until cancelled."""
        while True:
            [row] = await self._system.books.fetch("orders", LOOK)
            accepted = len(self._load.accepted)
            self._sights.append(Sight(time.monotonic(), row["pending"], row["oldest"], row["confirmed"], accepted))
            await asyncio.sleep(LOOK_SECONDS)

    def settled(self) -> bool:
        """Whether orders have flowed for so long that it is known what is normal; from then on a fault may come."""
        flowing = [sight for sight in self._sights if sight.confirmed]
        if not flowing or flowing[-1].at - flowing[0].at < NORMAL_SECONDS:
            return False
        self._normal = flowing
        return True

    def normal_again(self, since: float) -> bool:
        """Whether orders are accepted and confirmed, and no more of them wait, nor longer, than before the fault.

        Only what was seen after the monotonic time `since` counts: just after a fault, the last seconds look normal.
        """
        last = self._sights[-1]
        if last.at - WINDOW_SECONDS < since:
            return False
        window = [sight for sight in self._sights if sight.at >= last.at - WINDOW_SECONDS]
        usual, now = _per_second(self._normal), _per_second(window)
        flows = all(one >= FLOWING_SHARE * other for one, other in zip(now, usual, strict=True))
        pending = ROOM * max(sight.pending for sight in self._normal)
        oldest = ROOM * max(sight.oldest_seconds for sight in self._normal)
        return flows and last.pending <= pending and last.oldest_seconds <= oldest

    def __str__(self) -> str:
        """Each sight in a line."""
        start = self._sights[0].at
        return "\n".join(
            f"{sight.at - start:6.1f} {sight.accepted} accepted, {sight.confirmed} confirmed, {sight.pending} waiting,"
            f" the oldest {sight.oldest_seconds:.1f} s"
            for sight in self._sights
        )


def _per_second(sights: list[Sight]) -> tuple[float, float]:
    """How many orders were accepted, and confirmed, per second between the first sight and the last."""
    first, last = sights[0], sights[-1]
    seconds = max(last.at - first.at, LOOK_SECONDS)
    return (last.accepted - first.accepted) / seconds, (last.confirmed - first.confirmed) / seconds
