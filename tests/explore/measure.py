"""`measure.py START STOP STEP`, in a project: play the histories of these seeds, and print measurements as JSON."""

import asyncio
import hashlib
import json
import sys
import time
from contextlib import suppress

import psutil

from quicksand.explore import actions
from quicksand.explore.history import play
from quicksand.explore.scheduler import seeded
from quicksand.runtimes.native.temporary import temporary_postgres
from quicksand.system.host import hosted
from quicksand.system.system import started


def cpu_seconds() -> float:
    """Of this process and its Postgres."""
    seconds = 0.0
    for process in (psutil.Process(), *psutil.Process().children(recursive=True)):
        with suppress(psutil.NoSuchProcess):
            seconds += sum(process.cpu_times()[:4])
    return seconds


async def measure(address: str, seeds: range) -> dict[str, object]:
    digests, violations, megabytes, steps, workload = {}, {}, [], 0, actions.load()
    async with hosted(address) as host:
        began, cpu = time.monotonic(), cpu_seconds()
        for number, seed in enumerate(seeds, 1):
            async with started(host) as system:
                history = await play(system, workload, seeded(seed))
                rows = [state.tables for state in system.world.states.values()]
                digests[seed] = hashlib.sha256(repr((history.entries, system.events, rows)).encode()).hexdigest()[:16]
            steps += len(history.entries)
            if history.violation:
                violations[seed] = str(history.violation)
            if number % 100 == 0:
                megabytes.append(psutil.Process().memory_info().rss // 10**6)
                print(f"{number} histories, {megabytes[-1]} MB, violations: {violations}", file=sys.stderr)
        return {
            "seconds": round(time.monotonic() - began),
            "cpu_seconds_per_history": round((cpu_seconds() - cpu) / len(seeds), 3),
            "steps_per_history": round(steps / len(seeds)),
            "megabytes": megabytes,
            "violations": violations,
            "digests": digests,
        }


if __name__ == "__main__":
    with temporary_postgres() as url:
        print(json.dumps(asyncio.run(measure(url, range(*map(int, sys.argv[1:]))))))
