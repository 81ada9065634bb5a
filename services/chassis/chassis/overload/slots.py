"""Limits the concurrent transactions of commands (HTTP requests that write), so that accepted work has priority.

Commands that begin new work lock rows that the event consumer needs, too. Row locks are granted in order of arrival, so
that a batch of events would wait behind all waiting commands. Therefore only a few commands run at a time, and only one
while the consumer is behind. The other commands wait in memory, in order of arrival, before their transactions begin.
"""

import asyncio
from collections import deque
from collections.abc import Callable

# Four slots are enough to fill one CPU, because a command spends most of its time computing. With 20 slots, the service
# accepts commands no faster, and the consumer keeps up with only a fifth of the accepted work.
SLOTS = 4


class CommandSlots:
    """A fair semaphore with `SLOTS` slots, or one slot while `behind()` is true."""

    def __init__(self, behind: Callable[[], bool]) -> None:
        self._behind = behind
        self._taken = 0
        self._waiting: deque[asyncio.Future[None]] = deque()

    async def __aenter__(self) -> None:
        if not self._waiting and self._free:
            self._taken += 1
            return
        turn = asyncio.get_running_loop().create_future()
        self._waiting.append(turn)
        try:
            await turn
        except asyncio.CancelledError:
            if not turn.cancelled():
                self._leave()  # a slot was granted just as the task was cancelled, so pass the slot on
            raise

    async def __aexit__(self, *_: object) -> None:
        """Release the slot to the command that has waited longest."""
        self._leave()

    @property
    def _free(self) -> bool:
        return self._taken < (1 if self._behind() else SLOTS)

    def _leave(self) -> None:
        self._taken -= 1
        while self._waiting and self._free:
            turn = self._waiting.popleft()
            if not turn.cancelled():
                self._taken += 1
                turn.set_result(None)
