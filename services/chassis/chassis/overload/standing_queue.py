"""Detects a standing queue: all recent work takes longer than the target.

A long queue is harmless while it drains. A standing queue only adds delay, so new work must be shed. This is the rule
of CoDel (Nichols and Jacobson, *Controlling Queue Delay*, 2012), applied to whole sagas. The check looks at the last 20
items (sagas) that began longer ago than the target. If any of these items has finished, there is no standing queue:
only single items are slow or stuck. If none has finished, new work would wait at least as long.

New work is accepted again as soon as one of these items finishes. These items were the last to be accepted, so the
queue is nearly empty by then.

If these items belong to only a few callers, the cause may be specific to those callers. Then only these callers are
shed, and the work of the other callers shows whether the queue affects everybody.
"""

from sqlalchemy import TextClause

from chassis.data import Database

LAST = 20  # the number of items that are checked
FEW_CALLERS = 3


class StandingQueue:
    """Tells `LoadShedding` when all recent work takes longer than `target_seconds`, as CoDel does for packets.

    `unfinished` is a query with the parameters `last` and `seconds`. Among the newest `last` items that began at least
    `seconds` ago, the query counts the unfinished ones. The query must skip items that were cancelled on request.

    An optional second column is an array of the items' callers, as in `CallerId`. If there are at most three, only
    those callers are shed.
    """

    def __init__(self, unfinished: TextClause, target_seconds: float) -> None:
        self._unfinished = unfinished
        self._parameters = {"last": LAST, "seconds": target_seconds}
        self.stands = False
        self._callers: set[str] = set()

    def sheds(self, caller: str) -> bool:
        """Whether new work of this caller is to be rejected."""
        return self.stands and (caller in self._callers or not 0 < len(self._callers) <= FEW_CALLERS)

    async def sample(self, database: Database) -> None:
        """Update `stands`. Call this several times per `target_seconds`."""
        rows = await database.fetch(self._unfinished, self._parameters, reset=False)
        self.stands = bool(rows) and rows[0][0] == LAST
        self._callers = set(rows[0][1]) if self.stands and len(rows[0]) > 1 else set()
