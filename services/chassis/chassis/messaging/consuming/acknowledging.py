"""Acknowledges messages whose handlers have committed, many at a time.

A quorum queue writes each acknowledgement to its log on disk, and the next publish waits for that write. So under load,
acknowledgements are collected and sent together. The price is that more messages are delivered again after a crash. The
inbox ignores those duplicates.
"""

import asyncio
import math
from collections.abc import Sequence

from chassis.messaging.consuming.delivery import Delivery
from chassis.messaging.consuming.subscription import PREFETCH, Subscription
from chassis.runtime import Loop, crash_points

MAX_WAITING = PREFETCH // 4  # send when this many messages wait, because they count against the prefetch limit


class Acknowledgements:
    """Sends acknowledgements at once when idle, and every `window_seconds` under load. The owner must run `loop`."""

    window_seconds = 0.25

    def __init__(self) -> None:
        # Acknowledging a queue's latest message covers all earlier ones.
        self._latest: dict[Subscription, Delivery] = {}
        self._waiting = 0
        self._sending = asyncio.Lock()
        self.loop = Loop("acknowledging", self.send, math.inf, window_seconds=self.window_seconds)

    async def add(self, committed: Sequence[tuple[Subscription, Delivery]]) -> None:
        """Add events that were just committed, in order. A message is acknowledged after its last event.

        A redelivered message is acknowledged at once, because the broker dead-letters it after too many deliveries.
        """
        if complete := [(subscription, event) for subscription, event in committed if event.last]:
            crash_points.reach("consumer.after_commit")
            self._latest.update(complete)
            self._waiting += len(complete)
            if self._waiting >= MAX_WAITING or any(event.redeliveries for _, event in complete):
                await self.send()
            else:
                self.loop.wake()

    async def send(self) -> None:
        """Send all waiting acknowledgements. Afterwards, channels can be closed without causing a redelivery."""
        async with self._sending:
            latest, self._latest, self._waiting = self._latest, {}, 0
            await asyncio.gather(*map(Subscription.ack, latest, latest.values(), strict=False))
