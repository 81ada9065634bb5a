"""Follows the sagas that began during a drill to their last step, in the chassis' tables on the primary."""

import asyncio
import time
from collections import Counter
from contextlib import suppress
from datetime import UTC, datetime
from itertools import batched
from math import inf
from typing import NamedTuple
from uuid import UUID

from quicksand.base.services import HOSTED
from quicksand.clients.broker import Subscribers, subscriptions
from quicksand.clients.database import CREATED_EVENTS, created_in
from quicksand.clients.polling import polls
from quicksand.clients.sagas import STARTS, Saga, fetching, read
from quicksand.drill.recovery import RECOVERY_TIMEOUT_SECONDS, USUAL_SECONDS
from quicksand.load.sagas import BATCH_SIZE, OUTAGES, Reading
from quicksand.load.script import script, unversioned
from quicksand.stack import Stack

PENDING = "still pending"
PENDING_SECONDS = 30.0  # how long an outcome is awaited; a saga may wait for a person
STARTED = f"SELECT subject FROM {CREATED_EVENTS} WHERE {STARTS}"  # noqa: S608  constants


class Fate(NamedTuple):
    """One saga, in UNIX times. It has `settled` with its last step, such as an email. Infinity means not yet."""

    began: float
    ended: float
    settled: float
    outcome: str


def fate(saga: Saga, subscribers: Subscribers) -> Fate:
    """The outcome is the last of the load script's `ENDS`, with its reason. Without `ENDS`, it is the last event."""
    events, ends = sorted((row for _, row in saga.events), key=lambda row: row["at"]), script().ends
    steps = [events[-1]["at"], *saga.handled.values(), *(row["done"] or inf for _, row in saga.effects)]
    settled = inf if saga.parked or any(saga.unhandled(subscribers)) else max(steps)
    last = [row for row in events if {row["type"], unversioned(row["type"])} & {*ends} or (not ends and settled < inf)]
    if not last:
        return Fate(events[0]["at"], inf, inf, PENDING)
    name, reason = unversioned(last[-1]["type"]).rpartition(".")[2], last[-1]["detail"]
    outcome = f"{name} ({reason})" if reason else name
    return Fate(events[0]["at"], last[-1]["at"], settled, outcome.replace("_", " "))


class Fates(Reading):
    async def update(self, fates: dict[UUID, Fate], *period: datetime) -> None:
        """Read the sagas that began in this period, except those in `fates` that have settled."""
        node = {name: self._connections[service.database] for name, service in HOSTED.items()}
        started = {row["subject"] for each in node.values() for row in await each.fetch(STARTED, *created_in(*period))}
        settled, subscribers = {id_ for id_, one in fates.items() if one.settled < inf}, subscriptions(HOSTED)
        for batch in batched(started - settled, BATCH_SIZE, strict=False):
            sagas = await read(fetching(node), batch, node)
            fates |= {id_: fate(saga, subscribers) for id_, saga in sagas.items() if saga.events}


async def follow(stack: Stack, injected: float, ended: float) -> tuple[dict[str, int] | None, float]:
    """Follow the sagas that have begun since the injection. `injected` and `ended` are the fault's UNIX times.

    Returns their number by outcome, or `None` if the databases could not be read, and the seconds from the fault's end
    until newer sagas no longer waited for the steps after their outcome. Call it once they reach an outcome in time.
    """
    fates: dict[UUID, Fate] = {}
    now, outcomes, seconds = datetime.now(UTC), None, inf
    async for _ in polls(RECOVERY_TIMEOUT_SECONDS, 1.0):
        with suppress(*OUTAGES):
            async with asyncio.timeout(PENDING_SECONDS), Fates(stack) as reader:
                await reader.update(fates, datetime.fromtimestamp(injected, UTC), now)
            late = [one for one in fates.values() if one.began >= ended and one.settled > one.ended + USUAL_SECONDS]
            outcomes = dict(Counter(one.outcome for one in fates.values()).most_common())
            seconds = max((one.settled - ended for one in late), default=0.0)
            if seconds < inf and (PENDING not in outcomes or time.time() > now.timestamp() + PENDING_SECONDS):
                break
    return outcomes, seconds
