"""`Effects`, a service's part (pluggable component) that performs effects: durable jobs that call external systems."""

import math
from collections.abc import Sequence
from functools import partial
from typing import Any

from sqlalchemy import text

from chassis.data import Database
from chassis.effects import metrics
from chassis.effects.leases import BUSY_SUBJECTS
from chassis.effects.performer import EffectSettings, Performer
from chassis.effects.runner import Runner
from chassis.messaging import Consumer
from chassis.messaging.metrics import declare_parked
from chassis.runtime import Loop, Looping, Shared, Stage
from chassis.telemetry.metrics import preset

SAMPLE_SECONDS = 2.0

# Effects that wait behind a parked (dead-lettered) one are excluded: they need an operator, and have a separate alert.
WAITING = text(f"""
    SELECT kind, count(*) AS pending,
           extract(epoch FROM now() - min(created_at) FILTER (WHERE subject NOT IN ({BUSY_SUBJECTS}))) AS age
    FROM effects
    WHERE open AND (SELECT 1 FROM parked WHERE subject = effects.subject AND source = 'effect' LIMIT 1) IS NULL
    GROUP BY kind
""")  # noqa: S608  a constant


async def sample(database: Database, kinds: Sequence[str]) -> None:
    """Export the number and age of pending effects. They are read from the table, which all instances share."""
    found = {row.kind: row for row in await database.upkeep.poll(WAITING, ages=bool)}  # cache only an empty result
    for kind in kinds:
        metrics.EFFECTS_PENDING.labels(kind).set(found[kind].pending if kind in found else 0)
        metrics.EFFECTS_AGE.labels(kind).set((found[kind].age or 0) if kind in found else 0)


class Effects(Looping):
    """The part that performs the service's effects, with one `Performer` for each kind. Requires the part `Consumers`.

    Raises `ValueError` if a performer's `perform_timeout_seconds` or `retry_for_seconds` is not a positive number.
    """

    stage = Stage.EFFECTS

    def __init__(self, settings: EffectSettings, *performers: Performer[Any, Any]) -> None:
        for performer in performers:
            for name in ("perform_timeout_seconds", "retry_for_seconds"):
                seconds = getattr(performer, name)
                if seconds is not None and not (isinstance(seconds, int | float) and 0 < seconds < math.inf):
                    where = f"{type(performer).__name__}.{name}"
                    raise ValueError(f"{where} is {seconds!r}: use a finite number of seconds above 0, or None")
        self._settings = settings
        self.performers = performers

    def join(self, shared: Shared) -> None:
        """Create the runner. The part `Consumers` supplies the aggregate model to which outcomes are applied."""
        aggregate = shared.get(Consumer).aggregate
        self._runner = Runner(shared.get(Database), self.performers, aggregate, self._settings, shared.new_context)
        kinds = [performer.kind for performer in self.performers]
        self._sampling = Loop("effects sample", partial(sample, shared.get(Database), kinds), SAMPLE_SECONDS)
        self.loops = [*self._runner.loops, self._sampling]
        preset(metrics.EFFECT_DURATION, kinds)
        preset(metrics.EFFECT_CALLS_TOTAL, kinds, ("done", "retry", "stale"))
        preset(metrics.EFFECTS_GIVEN_UP_TOTAL, kinds)
        for kind in kinds:
            declare_parked("effect", kind)

    async def stop(self) -> None:
        """Wait for running calls, write their results, and release the other leases."""
        self._sampling.stop()
        await self._runner.stop(self._settings.grace_seconds)
