"""The rows of a `CarriedOver` table go from a live database into a recovered one, and the service writes them."""

import asyncio
import subprocess
from types import SimpleNamespace

import pytest
from chassis_erasures import module_of
from chassis_kit import connected

from chassis.data import Database
from chassis.restores import CarriedOver
from chassis.runtime import NotYetError, Shared
from quicksand.ops.backup import carried
from quicksand.stack import StackError

TABLE = "CREATE TABLE opt_outs (name text PRIMARY KEY, record jsonb, position integer DEFAULT 7)"
ODD = "é'\\.\n|"
code = module_of("""
from typing import Any
from sqlalchemy import ForeignKey
from sqlalchemy.dialects.postgresql import JSONB

class OptOut(Base):
    __tablename__ = "opt_outs"
    name: Mapped[str] = mapped_column(primary_key=True)
    record: Mapped[Any | None] = mapped_column(JSONB)
    position: Mapped[int]

class Counted(Base):
    __tablename__ = "counted"
    id: Mapped[int] = mapped_column(primary_key=True)

class Child(Base):
    __tablename__ = "children"
    name: Mapped[str] = mapped_column(ForeignKey("opt_outs.name"), primary_key=True)
""")


class Cluster:
    """One database, as the restore reaches it with psql, and as its service does."""

    def __init__(self, settings):
        self.settings, self.handled = settings, []

    def psql(self, *arguments, stdin=""):
        host, _, port = self.settings.hosts.rpartition(":")
        command = ["psql", "-XqAt", "-v", "ON_ERROR_STOP=1", "-h", host, "-p", port, "-U", "postgres", *arguments]
        done = subprocess.run(command, input=stdin, capture_output=True, encoding="utf-8", check=False)
        if done.returncode:
            raise StackError(done.stderr)
        return done.stdout.strip()

    def sql(self, statement, _=None):
        return self.psql("-d", self.settings.name, "-c", statement)

    async def handle(self, row, _):
        if row.position < 0:
            raise KeyError
        self.handled.append(row.name)

    async def start(self):
        (shared := Shared()).put(database := Database(self.settings))
        (part := CarriedOver(code.OptOut, self.handle)).join(shared)
        try:
            await part.open()
        finally:
            await database.close()

    async def rows(self):
        async with connected(self.settings) as sql:
            return {row["name"]: row["position"] for row in await sql.fetch("TABLE opt_outs")}


@pytest.fixture
async def clusters(database_address, create_database):
    found = [Cluster(await create_database(database_address, f"test_carried_{number}")) for number in range(3)]
    for each in found:
        each.sql(TABLE)
    await found[0].start()
    return found


@pytest.fixture
def restore(monkeypatch):
    def restore(live, database, may_lose=()):
        monkeypatch.setattr(carried, "HOSTED", {"news": SimpleNamespace(database=database)})
        return live.psql("-d", "postgres", stdin="".join(carried.scripts(live, may_lose)))

    return restore


async def test_missing_and_changed_rows_are_written_and_handled_once(clusters, restore):
    live, recovered, _ = clusters
    live.sql("INSERT INTO opt_outs VALUES ('same', '[1]', 1), ('changed', NULL, 2)")
    async with connected(live.settings) as sql:
        await sql.execute("INSERT INTO opt_outs VALUES ($1, NULL, 3)", ODD)
    recovered.sql("INSERT INTO opt_outs VALUES ('same', '[1]', 1), ('changed', NULL, 0), ('deleted', NULL, 4)")

    assert restore(live, recovered.settings.name) == ""
    await asyncio.gather(recovered.start(), recovered.start())

    assert await recovered.rows() == {"same": 1, "changed": 2, ODD: 3, "deleted": 4}
    assert sorted(recovered.handled) == ["changed", ODD]


async def test_a_restore_that_is_repeated_before_the_services_start_loses_nothing(clusters, restore):
    live, first, second = clusters
    live.sql("INSERT INTO opt_outs VALUES ('ann', NULL, 2), ('bob', NULL, 2)")
    first.sql("INSERT INTO opt_outs VALUES ('ann', NULL, 1); INSERT INTO chassis_carried_tables VALUES ('opt_outs')")
    second.sql("INSERT INTO opt_outs VALUES ('ann', NULL, 2)")

    restore(live, first.settings.name)
    restore(first, second.settings.name)
    await second.start()

    assert (await second.rows(), second.handled) == ({"ann": 2, "bob": 2}, ["bob"])


async def test_rows_wait_for_the_migrations_and_get_a_new_columns_default(clusters, restore):
    live, recovered, _ = clusters
    live.sql("ALTER TABLE opt_outs DROP position, ADD gone text; INSERT INTO opt_outs VALUES ('ann')")
    recovered.sql("DROP TABLE opt_outs, chassis_carried")

    restore(live, recovered.settings.name)
    recovered.sql(TABLE)
    await recovered.start()

    assert await recovered.rows() == {"ann": 7}


async def test_the_service_waits_at_a_row_that_fails_until_the_advice_is_followed(clusters, restore):
    live, recovered, _ = clusters
    live.sql("INSERT INTO opt_outs VALUES ('ann', NULL, -1), ('bob', NULL, 1)")
    restore(live, recovered.settings.name)

    with pytest.raises(NotYetError, match=r"opt_outs .* raises KeyError") as raised:
        await recovered.start()
    assert await recovered.rows() == {}
    recovered.sql(str(raised.value).rpartition("with ")[2])
    await recovered.start()

    assert await recovered.rows() == {"bob": 1}


async def test_what_is_lost_is_named_and_must_have_been_accepted(clusters, restore):
    live, recovered, _ = clusters
    live.sql("INSERT INTO opt_outs VALUES ('ann')")
    assert "that news has recorded since that time are lost" in restore(live, "younger")

    live.sql("ALTER TABLE chassis_carried DROP record")
    with pytest.raises(StackError, match="the rows that news carries over cannot be read"):
        restore(live, recovered.settings.name)
    assert restore(live, recovered.settings.name, carried.unreadable(live, (said := []).append)) == ""
    assert "that news has recorded since that time are lost" in said[0]


async def test_a_service_cannot_name_a_table_of_the_server(clusters, restore):
    live, recovered, _ = clusters
    live.sql("INSERT INTO chassis_carried_tables VALUES ('pg_authid'), ('dropped')")
    restore(live, recovered.settings.name)
    assert recovered.sql("SELECT count(*) FROM chassis_carried") == "0"


@pytest.mark.parametrize(("model", "advice"), [(code.Counted, "give it a UUID"), (code.Child, "drop its foreign key")])
def test_a_table_that_cannot_outlive_the_others_is_rejected(model, advice):
    with pytest.raises(ValueError, match=advice):
        CarriedOver(model)
