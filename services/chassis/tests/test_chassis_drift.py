"""Code does not start, and its migration job changes nothing, if a migration was forgotten, edited or skipped."""

import asyncio
import importlib
import sys

import pytest
import sqlalchemy as sa
from sqlalchemy.orm import registry

from chassis.data import Database
from chassis.schema import branches, drift
from chassis.schema.migrations import NotMigratedError, check_branch, check_migrated, upgrade
from chassis.testing.databases import create, settings_at

MIGRATION = """
from alembic import op
from chassis.schema import create_chassis_tables
revision, down_revision, compatible_from = {!r}, {!r}, {!r}
def upgrade():
    if down_revision is None:
        create_chassis_tables()
    op.execute({!r})
"""


class Lodge:
    """A service whose code changes, and its database."""

    def __init__(self, folder, address):
        self.folder, self.settings = folder, settings_at(address, "test_lodge")
        self.registry, self.classes = registry(), []

    def migration(self, name, sql, after="0001", compatible_from="0001"):
        file = self.folder / f"{name}.py"
        file.write_text(MIGRATION.format(name[:4], after, compatible_from, sql))
        return file

    def model(self, name, *columns, module="lodge.models", **options):
        more = (sa.Column(column, sa.Text) for column in columns)
        table = sa.Table(name, self.registry.metadata, sa.Column("id", sa.Integer, primary_key=True), *more, **options)
        self.classes.append(type(name, (), {"__module__": module}))
        self.registry.map_imperatively(self.classes[-1], table)

    async def migrate(self, *, while_serving=True):
        return await asyncio.to_thread(
            upgrade, "lodge", Database(self.settings), while_serving=while_serving, check_models=True
        )

    async def start(self):
        await check_migrated(self.database, "lodge")

    async def deploys(self):
        assert await self.migrate() is None
        await self.start()

    async def is_rejected(self, message):
        for step in (self.migrate, self.start):
            with pytest.raises(NotMigratedError, match=message) as raised:
                await step()
            assert raised.type is NotMigratedError, "it does not wait"
        return str(raised.value)


@pytest.fixture
async def lodge(tmp_path, monkeypatch, database_address):
    lodge = Lodge(tmp_path / "lodge" / "migrations", database_address)
    lodge.folder.mkdir(parents=True)
    (tmp_path / "lodge" / "__init__.py").touch()
    (lodge.folder / "__init__.py").touch()
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr("sys.dont_write_bytecode", True)
    monkeypatch.setattr(drift, "registry_of", lambda _: lodge.registry)
    lodge.migration("0001_first", "CREATE TABLE rooms (id int PRIMARY KEY, name text, note text)", after=None)
    lodge.database = await create(database_address, "lodge")
    yield lodge
    await lodge.database.close()
    for name in ("lodge", "lodge.migrations"):
        sys.modules.pop(name, None)


async def test_a_forgotten_migration_is_named_until_it_is_written(lodge):
    lodge.model("rooms", "name", "view")
    lodge.model("guests")
    sa.Table("stays", lodge.registry.metadata, sa.Column("room", sa.ForeignKey("rooms.id")))
    await lodge.is_rejected("the table guests, the column rooms.view, the table stays, .* new-migration lodge")
    lodge.migration("0002_view", "ALTER TABLE rooms ADD view text")
    lodge.migration("0003_guests", "CREATE TABLE guests (id int)", after="0002")
    lodge.migration("0004_stays", "CREATE TABLE stays (room int REFERENCES rooms)", after="0003")
    await lodge.deploys()


@pytest.mark.parametrize(
    ("stored", "declared", "lack", "repair"),
    [
        ("text", sa.Column("x", sa.Text, unique=True), r"a unique key on beds\(x\)", "ADD UNIQUE (x)"),
        ("text", sa.Column("x", sa.Text, unique=True, index=True), r"a unique key on beds\(x\)", "ADD UNIQUE (x)"),
        ("numeric(9, 2)", sa.Column("x", sa.Numeric(9, 3)), "the decimals of beds.x", "ALTER x TYPE numeric(9, 3)"),
        ("int", sa.Column("x", sa.Numeric), "the decimals of beds.x", "ALTER x TYPE numeric(9, 2)"),
        ("bigint", sa.Column("x", sa.Float), "the decimals of beds.x", "ALTER x TYPE float8"),
        ("date", sa.Column("x", sa.DateTime), "the time of day of beds.x", "ALTER x TYPE timestamptz"),
    ],
)
async def test_a_table_that_would_accept_duplicates_or_round_values_is_rejected(lodge, stored, declared, lack, repair):
    lodge.migration("0002_beds", f"CREATE TABLE beds (id int PRIMARY KEY, x {stored}, UNIQUE (id, x))")
    sa.Table("beds", lodge.registry.metadata, declared)
    assert await asyncio.to_thread(upgrade, "lodge", Database(lodge.settings)) is None
    await lodge.is_rejected(f"lacks {lack}, .* new-migration lodge")
    lodge.migration("0003_repair", f"ALTER TABLE beds {repair}", after="0002")
    await lodge.deploys()


@pytest.mark.parametrize(
    ("declared", "lack", "repair"),
    [
        (sa.ForeignKey("rooms.id"), r"a foreign key on line\(x\)", "FOREIGN KEY (x) REFERENCES rooms"),
        (sa.CheckConstraint("x <> id"), r"CHECK \(x <> id\) on line", "CHECK ((x != id))"),
        (sa.CheckConstraint("x <= 50", name="low"), r"CHECK \(x <= 50\) on line", "CHECK (x <= 50)"),
        (sa.CheckConstraint(sa.text("x % 2 = 0")), r"CHECK \(x % 2 = 0\) on line", "CHECK (x % 2 = 0)"),
    ],
)
async def test_a_forgotten_foreign_key_or_check_is_rejected_until_new_rows_must_pass_it(lodge, declared, lack, repair):
    columns = "id int REFERENCES rooms, x int CONSTRAINT low CHECK (x <= 100)"
    lodge.migration("0002_line", f"CREATE TABLE line ({columns})")  # the name of a built-in type, too
    lodge.model("rooms")
    sa.Table("line", lodge.registry.metadata, sa.Column("x", sa.Integer, declared))
    assert await asyncio.to_thread(upgrade, "lodge", Database(lodge.settings)) is None
    await lodge.is_rejected(f"lacks {lack}, .* new-migration lodge")
    lodge.migration("0003_repair", f"ALTER TABLE line ADD {repair} NOT VALID", after="0002")
    await lodge.deploys()


async def test_a_check_that_postgres_cannot_read_is_named(lodge):
    sa.Table("rooms", lodge.registry.metadata, sa.CheckConstraint("is_polite(name)"), sa.CheckConstraint("id <> 'x'"))
    await lodge.is_rejected(r"lacks CHECK \(id <> 'x'\) on rooms, CHECK \(is_polite\(name\)\) on rooms")


async def test_constraints_that_are_stricter_renamed_or_not_the_services_are_no_drift(lodge):
    statements = [
        "CREATE TABLE beds (id int, room int REFERENCES rooms, free int, kind varchar(9), CHECK (id > 5 AND id < 9))",
        "ALTER TABLE beds ADD CHECK (kind IN ('a:b', '5%')), ADD CHECK (kind <> CAST(current_date AS text))",
        "ALTER TABLE rooms RENAME TO suites",
        "CREATE VIEW rooms AS TABLE suites",
        "CREATE SCHEMA annex CREATE TABLE guests (id int, room int)",
    ]
    lodge.migration("0002_beds", f"DO $$ BEGIN {'; '.join(statements)}; END $$")
    column, check, key, models = sa.Column, sa.CheckConstraint, sa.ForeignKey, lodge.registry.metadata
    sa.Table("rooms", models, column("id", sa.Integer, check("id > 0")))
    sa.Table("suites", models, column("id", sa.Integer))
    sa.Table(
        "guests", models, column("id", sa.Integer, check("id > 0")), column("room", key("suites.id")), schema="annex"
    )
    sa.Table(
        "beds",
        models,
        column("id", sa.Integer, check("0 < id"), check("id < 9"), key("annex.guests.id")),
        column("room", key("suites.id")),
        column("free", key("rooms.id")),
        column("kind", sa.Text, check("kind in ('a:b', '5%')"), check("kind <> current_date::text")),
    )
    await lodge.deploys()
    newer = lodge.migration(
        "0003_any_room",
        "ALTER TABLE beds DROP CONSTRAINT beds_room_fkey, DROP CONSTRAINT beds_id_check",
        after="0002",
        compatible_from="0002",
    )
    await asyncio.to_thread(upgrade, "lodge", Database(lodge.settings))
    newer.unlink()
    await lodge.deploys()


async def test_no_service_starts_or_migrates_during_an_unfinished_restore(lodge):
    mark = "ALTER DATABASE test_lodge SET quicksand.unfinished_restore = 'run this'"
    await lodge.database.fetch(sa.text(mark))
    await lodge.database.close()
    lodge.database = Database(lodge.settings)
    await lodge.is_rejected("a restore is unfinished, so 'lodge' must not start: run this$")


async def test_a_stricter_key_a_view_and_a_newer_schema_are_no_drift(lodge):
    lodge.migration("0002_key", "CREATE UNIQUE INDEX one_name ON rooms (lower(name))")
    lodge.migration("0003_view", "CREATE VIEW names AS SELECT name FROM rooms", after="0002")
    for name in ("rooms", "names"):
        sa.Table(name, lodge.registry.metadata, sa.Column("name", sa.Text, unique=True))
    await lodge.deploys()
    newer = lodge.migration("0004_no_key", "DROP INDEX one_name", after="0003")
    await asyncio.to_thread(upgrade, "lodge", Database(lodge.settings))
    newer.unlink()
    await lodge.deploys()


async def test_a_contract_migration_is_not_applied_for_code_that_could_not_start_after_it(lodge):
    lodge.migration("0002_suites", "ALTER TABLE rooms RENAME TO suites", compatible_from="0002")
    lodge.model("suites")
    assert await lodge.migrate() == "0002"
    lodge.model("guests")
    for while_serving in (True, False):
        with pytest.raises(NotMigratedError, match="lacks the table guests, which"):
            await lodge.migrate(while_serving=while_serving)
    assert await lodge.database.fetch(sa.text("SELECT 1 FROM rooms")) == []
    lodge.migration("0003_guests", "CREATE TABLE guests (id int)", after="0002")
    await lodge.migrate(while_serving=False)
    await lodge.start()


async def test_what_works_is_no_drift(lodge, capsys):
    (lodge.folder.parent / "models.py").write_text("print('loading')\nraise SystemExit('wrong settings')")
    importlib.invalidate_caches()
    lodge.migration("0002_view", 'CREATE SCHEMA annex CREATE VIEW "Free" AS SELECT * FROM public.rooms')
    lodge.migration("0003_built", "DO $$ BEGIN EXECUTE 'ALTER TABLE rooms ADD be' || 'ds text'; END $$", after="0002")
    lodge.model("rooms", "xmin", "beds")
    lodge.model("Free", "name", schema="annex")
    lodge.model("scratch", prefixes=["TEMPORARY"])
    lodge.model("timers", module="chassis.timers.table")
    await lodge.deploys()
    assert capsys.readouterr().out == ""


async def test_older_code_starts_on_a_schema_that_is_declared_compatible(lodge):
    newer = lodge.migration("0002_no_note", "ALTER TABLE rooms DROP note, ADD beds text")
    await lodge.deploys()
    newer.unlink()
    lodge.model("rooms", "note")
    await lodge.deploys()
    lodge.model("guests")
    await lodge.is_rejected("lacks the table guests, which")


async def test_a_job_that_commits_between_two_reads_is_no_conflict(lodge):
    lodge.migration("0002_one", "CREATE TABLE one ()")
    await lodge.deploys()
    check_branch("lodge", [], dict(map(tuple, await lodge.database.fetch(branches.FILES))))


@pytest.mark.parametrize("forgotten", ["", ", file = NULL, checksum = NULL"], ids=["1.5", "1.1"])
async def test_a_database_without_fingerprints_adopts_todays_files(lodge, forgotten):
    await lodge.database.fetch(sa.text(f"UPDATE applied_migrations SET revision = revision{forgotten}"))  # noqa: S608  constants
    await lodge.database.fetch(sa.text("ALTER TABLE applied_migrations DROP fingerprint"))
    await lodge.database.fetch(sa.text("DELETE FROM chassis_migrations WHERE name LIKE '%migration_fingerprints'"))
    lodge.migration("0001_first", "CREATE TABLE edited_long_ago ()", after=None)
    await lodge.deploys()
    lodge.migration("0001_first", "CREATE TABLE edited_today ()", after=None)
    await lodge.is_rejected("0001_first.py of 'lodge' has changed")


async def test_the_same_number_from_another_branch_is_rejected_until_it_comes_last(lodge):
    one = lodge.migration("0002_one", "CREATE TABLE one ()")
    await lodge.deploys()
    two = lodge.migration("0002_two", "CREATE TABLE two ()")
    await lodge.is_rejected("0002_one.py and 0002_two.py are both migration 0002: give")
    one.unlink()
    await lodge.is_rejected("is 0002_one.py in the database, but 0002_two.py in this code")
    two.unlink()
    lodge.migration("0003_two", "CREATE TABLE two ()")
    lodge.migration("0002_one", "CREATE TABLE one ()", after="0003")
    await lodge.is_rejected("has migration 0002, but not 0003")
    lodge.migration("0002_one", "CREATE TABLE one ()")
    lodge.migration("0003_two", "CREATE TABLE two ()", after="0002")
    await lodge.deploys()
    assert await lodge.database.fetch(sa.text("SELECT 1 FROM one, two")) == []


async def test_an_applied_migration_may_be_renamed_or_reformatted(lodge):
    file = lodge.folder / "0001_first.py"
    renamed = file.rename(file.with_name("0001_rooms.py"))
    await lodge.deploys()
    tidied = renamed.read_text().replace("def upgrade():", 'import os\ndef upgrade() -> None:\n    """A docstring."""')
    renamed.rename(file).write_text(tidied + "# a comment\n")
    await lodge.deploys()


async def test_an_edited_migration_is_rejected_unless_that_very_edit_is_called_harmless(lodge):
    lodge.migration("0002_next", "CREATE TABLE next ()")
    file = lodge.migration("0001_first", "CREATE TABLE other ()", after=None)
    message = await lodge.is_rejected("0001_first.py of 'lodge' has changed since it was applied")
    assert await lodge.database.fetch(sa.text("SELECT 1 WHERE to_regclass('next') IS NULL"))
    file.write_text(file.read_text() + message.split("`")[-2])
    await lodge.deploys()
    file.write_text(file.read_text().replace("other", "third"))
    await lodge.is_rejected("has changed since it was applied")


def test_a_fingerprint_is_the_same_under_every_python():
    source = b"""
def upgrade(*names, limit=1.5):
    for name in names:
        op.execute(f"ALTER TABLE {name!r:>{limit}} ADD {'a'} text" " \\N{SNOWMAN}")
        op.add_column(name, sa.Column("b", default=None), lambda: b"")
"""
    assert branches.fingerprint(source) == "2cc598d04229dffb58c6b7a25fa6995a2d73d38c9d51eb905e2aa95ce5637e7d"
