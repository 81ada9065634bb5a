"""`measure.py FURTHER`, in a project: search in one process, and print measurements as JSON."""

import asyncio
import json
import sys
from contextlib import suppress

import psutil

from quicksand.explore import actions, report
from quicksand.explore.player import Player
from quicksand.explore.search import Search
from quicksand.runtimes.native.temporary import temporary_postgres
from quicksand.system.host import hosted


def cpu_seconds() -> float:
    """Of this process and its Postgres."""
    seconds = 0.0
    for process in (psutil.Process(), *psutil.Process().children(recursive=True)):
        with suppress(psutil.NoSuchProcess):
            seconds += sum(process.cpu_times()[:4])
    return seconds


async def measure(address: str, further: int) -> dict[str, object]:
    marks = {}

    def mark(search: Search) -> None:
        if search.is_conclusive and (not marks or search.histories == search.max_histories):
            marks["end" if marks else "single faults"] = {
                "histories": search.histories,
                "seconds": round(search.seconds),
                "cpu_seconds": round(cpu_seconds()),
                "megabytes": psutil.Process().memory_info().rss // 10**6,
            }

    search, workload = Search(0, max_further=further, progress=mark), actions.load()
    async with hosted(address) as host:
        await search.run(Player(host, workload))
    return {**marks, "report": report.text(search)}


if __name__ == "__main__":
    with temporary_postgres() as url:
        print(json.dumps(asyncio.run(measure(url, int(sys.argv[1])))))
