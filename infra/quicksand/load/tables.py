"""Loads the requests and sagas of runs into temporary SQLite tables, for exact percentiles of runs larger than memory.

The arguments `value` and `at` are SQL expressions; `rows` is a table with an optional WHERE. No user input gets there.
"""
# ruff: noqa: S608  the SQL fragments are constants of the callers

import sqlite3
from collections.abc import Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager
from itertools import chain, groupby
from pathlib import Path
from typing import Any

from quicksand.load import record
from quicksand.load.plan import Plan
from quicksand.load.record import Request, Saga
from quicksand.load.statistics import PERCENTS, percentile, rank
from quicksand.metrics.load import DEFAULT_START
from quicksand.verify.spool import scratch

SCHEMA = """
    CREATE TABLE requests (due REAL, name TEXT, status INTEGER, result TEXT, seconds REAL, service REAL);
    CREATE TABLE sagas (placed REAL, seconds REAL, outcome TEXT);
    CREATE TABLE starts (name TEXT);
    CREATE VIEW placing AS SELECT * FROM requests WHERE name IN starts;
    CREATE VIEW later AS SELECT * FROM requests WHERE name NOT IN starts AND NOT (name LIKE 'GET %' AND status = 404);
    CREATE VIEW accepted AS SELECT * FROM placing WHERE status BETWEEN 200 AND 299;
    CREATE VIEW ended AS SELECT * FROM sagas WHERE seconds IS NOT NULL;
"""


class Tables:
    """Queries over the tables and views of `SCHEMA`.

    The view `placing` has the requests that start a saga, and `later` the others, except reads that found nothing.
    """

    def __init__(self, database: sqlite3.Connection) -> None:
        self._database = database

    def count(self, rows: str, *arguments: object) -> int:
        return int(self._database.execute(f"SELECT count(*) FROM {rows}", arguments).fetchone()[0])

    def counts(self, value: str, rows: str, *arguments: object) -> dict[Any, int]:
        """Count the rows for each value, in ascending order of the values."""
        return dict(self._database.execute(f"SELECT {value}, count(*) FROM {rows} GROUP BY 1 ORDER BY 1", arguments))

    def maximum(self, value: str, rows: str) -> float | None:
        found: float | None = self._database.execute(f"SELECT max({value}) FROM {rows}").fetchone()[0]
        return found

    def percentiles(self, value: str, rows: str, *arguments: object) -> dict[str, float]:
        """Return p50, p95 and p99; empty if there are no rows."""
        count = self.count(rows, *arguments)
        ranks = {f"p{percent}": rank(count, percent) for percent in PERCENTS} if count else {}
        wanted, values = {*ranks.values()}, self._database.execute(f"SELECT {value} FROM {rows} ORDER BY 1", arguments)
        found = {index: row[0] for index, row in enumerate(values) if index in wanted}
        return {name: found[index] for name, index in ranks.items()}

    def over_time(self, at: str, rows: str, percent: float, every: float = 1.0) -> list[tuple[float, float]]:
        """Return a percentile of `seconds` for each interval of `every` seconds. Empty intervals are left out."""
        found = self._database.execute(f"SELECT {at}, seconds FROM {rows} ORDER BY 1")
        return [
            ((number + 0.5) * every, percentile([seconds for _, seconds in group], percent))
            for number, group in groupby(found, lambda row: row[0] // every)
        ]

    def per_interval(self, at: str, rows: str, every: float, intervals: int) -> list[int]:
        """Count the rows in each interval of `every` seconds from the run's start."""
        counts = self.counts("CAST(at / ? AS INTEGER)", f"(SELECT {at} AS at FROM {rows}) WHERE at >= 0", every)
        return [counts.get(number, 0) for number in range(intervals)]


@contextmanager
def tables(
    requests: Iterable[Request], sagas: Iterable[Saga], starts: Iterable[str] = (DEFAULT_START,)
) -> Iterator[Tables]:
    """Load these requests and sagas into a temporary database. `starts` names the requests that start a saga."""
    with scratch(SCHEMA) as database:
        request_rows = ((row.due, row.name, row.status, row.result, row.seconds, row.service) for row in requests)
        database.executemany("INSERT INTO requests VALUES (?, ?, ?, ?, ?, ?)", request_rows)
        database.executemany("INSERT INTO sagas VALUES (?, ?, ?)", ((s.placed, s.seconds, s.outcome) for s in sagas))
        database.executemany("INSERT INTO starts VALUES (?)", ((name,) for name in starts))
        yield Tables(database)


def of_runs(*directories: Path) -> AbstractContextManager[Tables]:
    """Load the recorded requests and sagas of these run directories into one temporary database."""
    requests = chain.from_iterable(map(record.requests, directories))
    starts = {name for directory in directories for name in Plan.read(directory / "plan.json").starts}
    return tables(requests, chain.from_iterable(map(record.sagas, directories)), starts)
