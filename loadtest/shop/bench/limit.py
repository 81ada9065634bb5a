"""Measures the upper limit of throughput: only the saga's SQL, run by pgbench with synchronous replication.

pgbench uses a scratch database with copies of the services' tables, so it always runs on the current schema.
"""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from importlib.resources import files

from quicksand.base.services import SERVICES
from quicksand.load import cpu
from quicksand.stack import Stack

SCRATCH = "quicksand_bench"
CLIENTS = 16
SECONDS = 4


@dataclass(frozen=True)
class Limit:
    """The throughput under pgbench, and the CPU milliseconds per saga on both Postgres nodes together."""

    sagas_per_second: float
    postgres_ms: float


def measure(stack: Stack) -> Limit:
    """Run pgbench. Raises `StackError` with the end of its output if it fails."""
    saga = (files("shop.bench") / "sql" / "saga.sql").read_text()
    with _scratch(stack):
        before = cpu.sample(stack.cpu_seconds())
        options = ["--no-vacuum", "-M", "prepared", "-c", str(CLIENTS), "-T", str(SECONDS)]
        output = stack.execute("pgbench", *options, "-f", "-", SCRATCH, stdin=saga)
        used = cpu.difference(before, cpu.sample(stack.cpu_seconds()))
    sagas = _number(r"transactions actually processed: (\d+)", output)
    return Limit(_number(r"tps = ([\d.]+)", output), 1000 * used["postgres"] / sagas)


@contextmanager
def _scratch(stack: Stack) -> Iterator[None]:
    """Create a temporary database with each service's tables in a separate schema."""
    stack.sql(f"DROP DATABASE IF EXISTS {SCRATCH} WITH (FORCE)")
    stack.sql(f"CREATE DATABASE {SCRATCH}")
    try:
        for service in SERVICES.values():
            name = service.database
            tables = stack.execute("pg_dump", "--schema-only", "--no-owner", "--no-privileges", name)
            _psql(stack, f"{tables}\nALTER SCHEMA public RENAME TO {name}; CREATE SCHEMA public;")
        _psql(stack, (files("shop.bench") / "sql" / "prepare.sql").read_text())
        yield
    finally:
        stack.sql(f"DROP DATABASE {SCRATCH} WITH (FORCE)")


def _psql(stack: Stack, statements: str) -> None:
    stack.execute("psql", "-q", "-X", "-v", "ON_ERROR_STOP=1", "-f", "-", SCRATCH, stdin=statements)


def _number(pattern: str, text: str) -> float:
    found = re.search(pattern, text)
    assert found is not None, f"pgbench does not say {pattern}"
    return float(found[1])
