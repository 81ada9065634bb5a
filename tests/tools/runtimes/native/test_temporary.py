"""The scratch Postgres, which unpacks an empty cluster instead of running `initdb`."""

import os

import asyncpg
import pytest

from quicksand.runtimes.native import temporary


async def new_cluster():
    """Start a server, check that it is empty, and return the identifier that `initdb` has given it."""
    with temporary.temporary_postgres() as address:
        connection = await asyncpg.connect(address, database="postgres")
        await connection.execute("CREATE TABLE only_once ()")
        identifier = await connection.fetchval("SELECT system_identifier FROM pg_control_system()")
        await connection.close()
    return identifier


@pytest.mark.parametrize("spoil", [lambda file: os.truncate(file, 100_000), lambda file: os.utime(file, (0, 0))])
async def test_initdb_runs_again_only_if_its_archive_is_damaged_or_older_than_postgres(monkeypatch, tmp_path, spoil):
    monkeypatch.setattr(temporary, "VENV", tmp_path)
    first = await new_cluster()
    assert await new_cluster() == first
    spoil(*tmp_path.iterdir())
    assert await new_cluster() != first


async def test_it_starts_where_no_archive_can_be_written(monkeypatch, tmp_path):
    monkeypatch.setattr(temporary, "VENV", tmp_path / "missing")
    assert await new_cluster()
