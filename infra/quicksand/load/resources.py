"""Samples the stack's resource usage during a run: CPU, memory and disk by component, and Postgres' counters."""

import asyncio
import os
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any, NamedTuple

import asyncpg

from quicksand.load import cpu
from quicksand.load.sagas import DATABASES, Reading
from quicksand.stack import Stack

IDLE_SECONDS = 5.0  # how long `idle_cores` measures: one scrape interval, so every component is scraped once
FIGURES = """
    SELECT (pg_current_wal_lsn() - '0/0')::float8 AS wal_bytes,
           (SELECT sum(pg_database_size(datname))::float8 FROM pg_database WHERE datname = ANY($1)) AS database_bytes,
           (SELECT sum(xact_commit)::float8 FROM pg_stat_database WHERE datname = ANY($1)) AS commits,
           (SELECT count(*)::float8 FROM pg_stat_activity WHERE datname = ANY($1)) AS connections
"""
FLUSHES = "SELECT wal_sync::float8 FROM pg_stat_wal"
EVENTS = "SELECT count(*)::float8, coalesce(sum(length(data::text)), 0)::float8 FROM outbox WHERE created_at >= $1"


class Sample(NamedTuple):
    """Resource usage at one time. CPU is in seconds, sizes are bytes, and counters are cumulative.

    `cpu`, `memory` and `written` are keyed by component. `instances` has `cpu` and `written` again, keyed by instance,
    because a restart resets the counters of only one instance.
    """

    at: float
    cpu: dict[str, float]
    memory: dict[str, float]
    written: dict[str, float]
    wal_bytes: float
    flushes: float | None
    database_bytes: float
    commits: float
    connections: float
    instances: dict[str, dict[str, float]] = {}  # noqa: RUF012  the default is never mutated


class ResourceSampler(Reading):
    """Takes samples. The base class is an async context manager that connects to each database on the primary."""

    @property
    def primary(self) -> asyncpg.Connection[Any]:
        """A connection to the primary, in any of the services' databases."""
        return self._connections[DATABASES[0]]

    async def sample(self) -> Sample:
        memory, written = await asyncio.to_thread(self._stack.footprint)
        flushes = None
        with suppress(asyncpg.UndefinedColumnError):  # PostgreSQL 18 has no column `wal_sync`
            flushes = await self.primary.fetchval(FLUSHES)
        (figures,) = await self.primary.fetch(FIGURES, DATABASES)
        at, seconds = time.time(), await asyncio.to_thread(self._stack.cpu_seconds)
        return Sample(
            at=at,
            cpu=dict(cpu.sample(seconds)),
            memory=cpu.by_component(memory),
            written=cpu.by_component(written),
            instances={"cpu": seconds, "written": written},
            flushes=flushes,
            **dict(figures),
        )

    async def events(self, since: Any) -> tuple[float, float]:
        """Return the number of events emitted since this time, and the total bytes of their payloads."""
        found = [await connection.fetchrow(EVENTS, since) for connection in self._connections.values()]
        return sum(row[0] for row in found if row), sum(row[1] for row in found if row)


def used(before: Mapping[str, float], after: Mapping[str, float]) -> dict[str, float]:
    """Return each counter's increase between two samples; 0 if it was reset."""
    return {name: max(0.0, value - before.get(name, 0.0)) for name, value in after.items()}


def increase(samples: Sequence[Mapping[str, float]]) -> dict[str, float]:
    """Return each counter's increase over these samples, without the intervals in which it was reset.

    A counter that is missing from a sample, such as that of a frozen container, keeps its value.
    """
    last, total = dict(samples[0]), dict.fromkeys(samples[0], 0.0)
    for sample in samples[1:]:
        total |= {name: total.get(name, 0.0) + grown for name, grown in used(last, sample).items()}
        last |= sample
    return total


async def idle_cores(stack: Stack) -> dict[str, float]:
    """Measure for `IDLE_SECONDS` how many CPU cores each component uses. Empty if the runtime reports no CPU time."""
    if not (before := await asyncio.to_thread(stack.cpu_seconds)):
        return {}
    began = time.monotonic()
    await asyncio.sleep(IDLE_SECONDS)
    after = await asyncio.to_thread(stack.cpu_seconds)
    seconds = time.monotonic() - began
    spent = used(before, {name: after[name] for name in after.keys() & before.keys()})
    return {name: value / seconds for name, value in cpu.as_shown(spent).items()}


def consumption(samples: Sequence[Sample]) -> dict[str, Any]:
    """Total a run's resource usage, for the field `system` of its results.

    Call this after the load generator has exited, because a child process' CPU time is only reported then.
    """
    before, after = samples[0], samples[-1]
    spent = cpu.as_shown(increase([sample.instances["cpu"] for sample in samples]))
    generator = os.times().children_user + os.times().children_system  # 0 on Windows
    if cpu.ELSEWHERE in after.cpu:  # the CPU time of the host's processes outside the stack
        own = after.cpu[cpu.GENERATOR] - before.cpu[cpu.GENERATOR]
        machine = sum(after.cpu.values()) - sum(before.cpu.values())
        spent[cpu.ELSEWHERE] = max(0.0, machine - sum(spent.values()) - own - generator)
    spent[cpu.GENERATOR] = generator
    # Sum the increases between samples, because a crash or failover of the primary resets these counters.
    database = increase([{"commits": sample.commits, "flushes": sample.flushes or 0.0} for sample in samples])
    return {
        "seconds": after.at - before.at,
        "cores": os.cpu_count(),
        "cpu": {name: spent[name] for name in (*cpu.SHOWN, cpu.REST, cpu.ELSEWHERE) if name in spent},
        "memory": after.memory,
        "written": cpu.by_component(increase([sample.instances["written"] for sample in samples])),
        "wal_bytes": after.wal_bytes - before.wal_bytes,
        "flushes": None if after.flushes is None else database["flushes"],
        "database_bytes": after.database_bytes - before.database_bytes,
        "commits": database["commits"],
        "connections": max(sample.connections for sample in samples),
        "samples": [sample._asdict() for sample in samples],
    }
