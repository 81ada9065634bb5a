"""Distinguishes an event in flight from a lost event, in a system that is still working (not quiescent)."""

from collections.abc import Iterable, Mapping, Set
from dataclasses import dataclass
from datetime import datetime

from quicksand.clients.database import Node
from quicksand.verify.spool import Slice

LATER = "SELECT id FROM outbox WHERE subject BETWEEN $1 AND $2 AND (published_at < $3) IS NOT TRUE"


def subscribers_of(queues: Iterable[str]) -> set[str]:
    """Return the services that consume these queues, which are named `vhost/queue`."""
    return {queue.rpartition("/")[2].partition(".")[0] for queue in queues if not queue.endswith(".dead")}


@dataclass(frozen=True)
class Backlog:
    """`times` has a moment on each publisher's clock. The `drained` services have handled all events before then."""

    times: Mapping[str, datetime]
    drained: Set[str]

    async def later(self, primary: Node, subjects: Slice) -> set[object]:
        """Return the ids of the events not published before `times`, for this range of subjects (aggregate ids)."""
        return {row[0] for name, at in self.times.items() for row in await primary[name].fetch(LATER, *subjects, at)}
