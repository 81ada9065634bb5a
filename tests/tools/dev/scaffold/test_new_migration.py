"""`new-migration` writes what brings the tables to the models, and says truly whether older code can go on."""

import asyncio
import importlib
import json
import re
import shlex
import shutil
import sys
from datetime import timedelta
from enum import Enum
from types import SimpleNamespace
from typing import Literal

import asyncpg
import pytest
import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data import StateMachine, table
from chassis.schema import indexes, migrations
from chassis.testing.databases import settings_at
from outside.checkout import python
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.dev.scaffold.column_types import holds
from quicksand.dev.scaffold.migration import write

FIRST = """
from alembic import op
from chassis.schema import create_chassis_tables
revision, down_revision = "0001", None
def upgrade():
    create_chassis_tables()
    op.execute("CREATE TABLE rooms (id smallint PRIMARY KEY, name text NOT NULL CHECK (name <> ''), note varchar(9))")
    op.execute("CREATE INDEX rooms_name ON rooms (name)")
    op.execute("INSERT INTO rooms VALUES (1, 'blue')")
"""


class View(Enum):
    SEA, YARD = 1, 2


class Money(sa.TypeDecorator):
    impl, cache_ok = sa.Numeric(12, 2), True


def rooms(*more, **changed):
    """The models: those of the first migration, with these changes."""
    columns = {"name": sa.Column(sa.String, nullable=False), "note": sa.Column(sa.String)} | changed
    for name, column in columns.items():
        if column is not None:
            column.name = column.key = name
    models = sa.MetaData()
    kept = [column for column in columns.values() if column is not None]
    sa.Table("rooms", models, sa.Column("id", sa.Integer, primary_key=True), *kept, *more)
    return models


@pytest.fixture
def draft(tmp_path, monkeypatch, database_address):
    folder = tmp_path / "inn" / "migrations"
    folder.mkdir(parents=True)
    (folder / "0001_first.py").write_text(FIRST)
    for package in (folder, folder.parent):
        (package / "__init__.py").touch()
    monkeypatch.syspath_prepend(tmp_path)

    def draft(models, what="a change", **options):
        importlib.invalidate_caches()
        return write("inn", what, models, database_address, **options)

    yield draft
    for name in ("inn", "inn.migrations"):
        sys.modules.pop(name, None)


async def value_of(database_address, query):
    settings = settings_at(database_address, "test_inn")
    [(host, port)] = settings.nodes
    login = {"user": settings.user, "password": settings.password.get_secret_value(), "database": settings.name}
    connection = await asyncpg.connect(host=host, port=port, **login)
    try:
        return await connection.fetchval(query)
    finally:
        await connection.close()


def test_a_librarys_type_for_an_extension_is_imported(draft, tmp_path, monkeypatch):
    class Cube(sa.types.UserDefinedType):
        __module__, cache_ok = "cubes", True

        def get_col_spec(self):
            return "cube"

    monkeypatch.setitem(sys.modules, "cubes", SimpleNamespace(Cube=Cube))
    monkeypatch.setitem(sa.dialects.postgresql.base.ischema_names, "cube", Cube)  # as such libraries do
    (tmp_path / "service.toml").write_text('extensions = ["cube"]\ntest_with_roles = true')
    file, notes = draft(rooms(shape=sa.Column(Cube)))
    assert "import cubes\n" in file.read_text()
    assert not notes


def test_what_migrations_alone_say_of_types_indexes_and_constraints_is_no_difference(draft):
    assert draft(rooms()) == (None, [])


async def test_additions_are_compatible_and_fill_the_existing_rows(draft, database_address):
    defaults = {"beds": 2, "open": False, "motto": "it's 100 %: (a) \\ :b", "extras": {"tv": ["it's"]}}
    types = {"beds": sa.Integer, "open": sa.Boolean, "motto": sa.String, "extras": JSONB}
    added = {name: sa.Column(types[name], nullable=False, default=value) for name, value in defaults.items()}
    optional = {
        "stay": sa.Column(sa.Interval, default=timedelta(days=2)),
        "view": sa.Column(sa.Enum(View, native_enum=False), default=View.SEA),
        "note": sa.Column(sa.String, server_default="new"),
    }
    models = rooms(
        sa.Index("rooms_beds", "beds"), sa.Index("rooms_id", "id"), price=sa.Column(Money), **added, **optional
    )
    sa.Table("guests", models, sa.Column("id", sa.Uuid, primary_key=True), sa.Column("name", sa.String, index=True))
    file, notes = await asyncio.to_thread(draft, models, 'Guests & "beds" \\')
    assert file.name == "0002_guests_beds.py"
    assert notes == [
        f"if rooms is large, {advice}: CREATE INDEX CONCURRENTLY rooms_{column} ON rooms ({column})"
        for column, advice in (
            ("beds", "add the column in one deployment, and run this before the next one adds the index"),
            ("id", "run this before the migration"),
        )
    ]
    assert 'server_default="new"' in file.read_text()
    assert migrations.revisions("inn")["0002"] == "0001"
    assert "ix_guests_name" in {index.name for index in indexes.indexes_created_by(indexes.rendered("inn")[0])}

    assert await asyncio.to_thread(draft, models) == (None, [])
    row = json.loads(await value_of(database_address, "SELECT to_json(rooms) FROM rooms"))
    assert row == {"id": 1, "name": "blue", "note": None, "price": None, "stay": "2 days", "view": "SEA", **defaults}


async def test_a_child_table_gets_its_keys_and_decimals_and_shares_an_enum_type(draft, database_address):
    models = rooms(view=sa.Column(sa.Enum(View), nullable=False, default=View.YARD))
    bills = sa.Sequence("bills", start=100)
    sa.Table(
        "stays",
        models,
        sa.Column("id", sa.Integer, primary_key=True),
        sa.Column("number", sa.BigInteger, sa.Identity(start=7)),
        sa.Column("room", sa.ForeignKey("rooms.id", ondelete="CASCADE")),
        sa.Column("price", sa.Numeric(6, 2)),
        sa.Column("twice", sa.Numeric, sa.Computed("2 * price", persisted=True)),
        sa.Column("bill", sa.Integer, bills, server_default=bills.next_value()),
        sa.Column("got", sa.Enum(View)),
        sa.Column("wanted", sa.ARRAY(sa.Enum(View))),
    )
    await asyncio.to_thread(draft, models)
    insert = "INSERT INTO stays (room, price, got, wanted) SELECT id, 1.5, view, '{SEA}' FROM rooms"
    assert await value_of(database_address, f"{insert} RETURNING stays::text") == "(1,7,1,1.50,3.00,100,YARD,{SEA})"


async def test_an_enum_gets_new_values_in_their_places_and_keeps_old_ones(draft, database_address):
    await asyncio.to_thread(draft, rooms(view=sa.Column(sa.Enum(View))))
    values = ["PARK", "it's :a 1%", "YARD", "WALL"]
    _, notes = await asyncio.to_thread(draft, rooms(view=sa.Column(sa.Enum(*values, name="view"))))
    assert await value_of(database_address, "SELECT enum_range(NULL::view)::text[]") == ["SEA", *values]
    assert notes[0].startswith("older code cannot read PARK")
    assert notes[-1].startswith("SEA stays in the enum type view")


async def test_a_column_with_the_default_now_is_added_without_a_rewrite(draft, database_address):
    await asyncio.to_thread(draft, rooms(at=sa.Column(sa.DateTime, nullable=False, server_default=sa.func.now())))
    never_rewritten = "SELECT pg_relation_filenode(tableoid) = tableoid FROM rooms WHERE at IS NOT NULL"
    assert await value_of(database_address, never_rewritten)


def test_a_text_column_does_not_hold_an_enum_type(draft):
    assert "the type of rooms.note is not changed" in draft(rooms(note=sa.Column(sa.Enum(View))))[1][0]


def test_a_table_is_dropped_after_the_column_that_refers_to_it(draft):
    models = rooms()
    sa.Table(
        "guests", models, sa.Column("id", sa.Integer, primary_key=True), sa.Column("room", sa.ForeignKey("rooms.id"))
    )
    assert "guests refers to rooms" in draft(models)[1][0]
    models = sa.MetaData()
    sa.Table("guests", models, sa.Column("id", sa.Integer, primary_key=True))
    assert draft(models, drop=["rooms", "guests.room"])[0]


def test_a_column_leaves_in_two_steps_and_only_when_it_is_named(draft):
    file, notes = draft(rooms(name=None))
    assert "drop" not in file.read_text()
    assert any("--drop rooms.name" in note for note in notes)
    draft(rooms(name=None, floor=sa.Column(sa.Integer)))
    draft(rooms(name=None, floor=sa.Column(sa.Integer)), drop=["rooms.name"])
    draft(rooms(sa.Index("rooms_note", "note"), name=None, floor=sa.Column(sa.Integer)))
    draft(rooms(sa.Index("one_a_floor", "floor", unique=True), name=None, floor=sa.Column(sa.Integer)))
    assert [*migrations.revisions("inn").values()] == ["0001", "0001", "0001", "0004", "0004", "0006"]


@pytest.mark.parametrize(
    ("models", "note"),
    [
        (rooms(note=sa.Column(sa.Integer)), "the type of rooms.note is not changed"),
        (rooms(note=sa.Column(sa.String, nullable=False)), "rooms.note stays nullable"),
        (rooms(name=sa.Column(sa.String, primary_key=True)), "the primary key of rooms is (id), not (id, name)"),
        (sa.MetaData(), "--drop rooms"),
    ],
)
def test_what_would_lock_a_table_or_lose_data_is_left_out_with_a_note(draft, models, note):
    file, [said] = draft(models)
    assert file is None
    assert note in said


@pytest.mark.parametrize(
    ("models", "options", "error"),
    [
        (rooms(beds=sa.Column(sa.Integer, nullable=False)), {}, "rooms.beds has no value for existing rows"),
        (rooms(key=sa.Column(sa.Uuid, server_default=sa.func.gen_random_uuid())), {}, "has a computed default"),
        (rooms(), {"drop": ["rooms.note"]}, "--drop rooms.note: name a TABLE"),
        (rooms(), {"drop": ["outbox"]}, "--drop outbox: name a TABLE"),
        (rooms(sa.Index("rooms_name", "name", unique=True)), {}, "rooms_name has changed: give it a new name"),
        (rooms(view=sa.Column(sa.Enum("a"))), {}, "rooms.view needs a unique name"),
        (rooms(a=sa.Column(sa.Enum(View)), b=sa.Column(sa.Enum("a", name="view"))), {}, "rooms.b needs a unique name"),
        (rooms(beds=sa.Column(sa.Integer, server_default="two")), {}, "a migration of inn fails, so none was written"),
        (rooms(), {"rename": ["rooms.note"]}, "--rename rooms.note: write TABLE.OLD=NEW"),
        (rooms(), {"what": " ?"}, "say what changes"),
    ],
)
def test_a_mistake_is_named_and_nothing_is_written(draft, tmp_path, models, options, error):
    with pytest.raises(StackError, match=error):
        draft(models, **options)
    assert len([*tmp_path.glob("inn/migrations/0*")]) == 1


async def test_new_constraints_are_enforced(draft, database_address):
    twin = sa.Column(sa.Integer, sa.ForeignKey("rooms.id"))
    models = rooms(sa.UniqueConstraint("name"), sa.CheckConstraint("twin <> id"), twin=twin)
    await asyncio.to_thread(draft, models)
    with pytest.raises(asyncpg.UniqueViolationError):
        await value_of(database_address, "INSERT INTO rooms (id, name) VALUES (2, 'blue')")
    with pytest.raises(asyncpg.ForeignKeyViolationError):
        await value_of(database_address, "INSERT INTO rooms (id, name, twin) VALUES (2, 'red', 9)")
    with pytest.raises(asyncpg.CheckViolationError):
        await value_of(database_address, "UPDATE rooms SET twin = id")
    cascading = rooms(twin=sa.Column(sa.Integer, sa.ForeignKey("rooms.id", ondelete="CASCADE")))
    file, [note] = await asyncio.to_thread(draft, cascading)
    assert (file, note.startswith("manual step: a foreign key of rooms differs")) == (None, True)


def test_a_type_is_widened_only_without_a_rewrite(draft, database_address):
    draft(rooms(note=sa.Column(sa.String(20)), price=sa.Column(sa.Numeric(10, 0))))
    file, notes = draft(rooms(note=sa.Column(sa.Text), price=sa.Column(sa.Numeric(12))))
    assert (file.read_text().count(" TYPE "), notes, migrations.revisions("inn")["0003"]) == (2, [], "0001")
    file, [note] = draft(rooms(price=sa.Column(sa.Numeric(12, 2))))
    assert file is None
    assert note.startswith("manual step: the type of rooms.price is not changed from NUMERIC(12, 0) to NUMERIC(12, 2)")
    with asyncio.Runner(loop_factory=asyncio.new_event_loop) as runner:
        assert runner.run(value_of(database_address, "SELECT pg_relation_filenode(tableoid) = tableoid FROM rooms"))


@pytest.fixture
def by_hand(draft, tmp_path):
    """Adds a statement to the first migration."""
    file = tmp_path / "inn" / "migrations" / "0001_first.py"
    return lambda sql: file.write_text(f"{file.read_text()}    op.execute({sql!r})\n")


def test_widening_a_column_of_a_view_is_a_manual_step(draft, by_hand):
    by_hand("CREATE VIEW notes AS SELECT note FROM rooms")
    assert draft(rooms(note=sa.Column(sa.Text)))[1][0].startswith("manual step: the type of rooms.note")


async def test_a_text_enum_gets_a_longer_member_and_keeps_the_old_ones(draft, database_address):
    for members in (["small", "large"], ["small", "it's :very large"]):
        models = rooms()
        sa.Table("beds", models, sa.Column("size", sa.Enum(*members, native_enum=False, create_constraint=True)))
        await asyncio.to_thread(draft, models)
    await value_of(database_address, "INSERT INTO beds VALUES ('large'), ('it''s :very large')")
    with pytest.raises(asyncpg.CheckViolationError):
        await value_of(database_address, "INSERT INTO beds VALUES ('tiny')")


def test_a_migration_and_a_manual_step_bring_the_checks_to_the_models(draft, by_hand):
    by_hand("ALTER TABLE rooms ADD CHECK (note IN ('a', 'b')), ADD CONSTRAINT low CHECK (id < 9)")
    checks = [sa.CheckConstraint("name != ''"), sa.CheckConstraint(sa.column("id") < 99, name="low")]
    name = sa.Column(sa.String, sa.CheckConstraint("name NOT LIKE 'x%'"), nullable=False)
    models = rooms(*checks, name=name, note=sa.Column(sa.Enum("a", "b", "c", native_enum=False)))
    file, [*_, manual] = draft(models)
    assert file.read_text().count("NOT VALID") == 2
    by_hand(manual[manual.index("ALTER TABLE") :])
    assert draft(models) == (None, [])


async def test_a_likely_rename_is_rejected_and_each_way_out_works(draft, database_address):
    models = rooms(name=None, title=sa.Column(sa.String), floor=sa.Column(sa.Integer))
    with pytest.raises(StackError, match=r'(?s)mapped_column\("name"\).*--rename rooms.name=title.*--new rooms.title'):
        await asyncio.to_thread(draft, models, drop=["rooms.name"])
    file, _ = await asyncio.to_thread(draft, models, "new", new=["rooms.title"])
    file.unlink()
    await asyncio.to_thread(draft, models, rename=["rooms.name=title"])
    suites = models.tables["rooms"].to_metadata(sa.MetaData(), name="suites").metadata
    with pytest.raises(StackError, match="--rename rooms=suites"):
        await asyncio.to_thread(draft, suites)
    await asyncio.to_thread(draft, suites, rename=["rooms=suites"])
    assert await value_of(database_address, "SELECT title FROM suites") == "blue"
    assert [*migrations.revisions("inn").values()] == ["0001", "0002", "0003"]


@pytest.mark.parametrize("choice", range(4))
def test_all_questions_come_at_once_and_each_printed_command_settles_them(draft, choice):
    added = {name: sa.Column(sa.String) for name in ("first", "middle", "last")}
    models = rooms(name=None, **added)
    with pytest.raises(StackError) as asked:
        draft(models, "it's split", drop=["rooms.name"])
    commands = [shlex.split(each) for each in re.findall(r"quicksand new-migration (.*)", str(asked.value))]
    assert len(commands) == 4
    service, what, *words = commands[choice]
    options = {}
    for option, value in zip(words[::2], words[1::2], strict=True):
        options.setdefault(option.removeprefix("--"), []).append(value)
    source = draft(models, what, **options)[0].read_text()
    assert (service, what) == ("inn", "it's split")
    assert ("drop_column" in source, "RENAME" in source) == (choice == 3, choice != 3)


def test_all_mistakes_come_at_once(draft):
    required = {name: sa.Column(sa.Integer, nullable=False) for name in ("beds", "floor")}
    models = rooms(sa.Index("rooms_name", "name", unique=True), note=None, notes=sa.Column(sa.String), **required)
    with pytest.raises(
        StackError, match=r"(?s)rooms.beds has no.*rooms.floor has no.*rooms_name has.*--new rooms.notes"
    ):
        draft(models)


@pytest.mark.parametrize("service", ["notification", "payment"])
def test_a_template_and_so_its_fresh_copy_has_no_difference(service, monkeypatch):
    monkeypatch.delenv("TEST_DATABASE_URL", raising=False)  # other tests use the service's database there
    try:
        printed = python(CHECKOUT, "-m", "quicksand.dev.scaffold.migration", service, "unwanted")
    finally:
        for file in CHECKOUT.glob(f"services/{service}/{service}/migrations/*_unwanted.py"):
            file.unlink()
    assert printed == "no migration is needed\n"


@pytest.fixture
def stays(draft, by_hand):
    """Drafts a migration for a state machine whose table has this check."""

    class Stay(StateMachine):
        __abstract__ = True  # a mapped class would stay in every service's registry
        __table__ = sa.Table("stays", rooms(), sa.Column("status", sa.Text, nullable=False))
        transitions = table(Literal["open", "paid", "lost"], {int: {None: "open", "open": "paid", "paid": "lost"}})

    def stays(check):
        by_hand(f"CREATE TABLE stays (status text NOT NULL CHECK ({check}))")
        return draft(Stay.__table__.metadata)

    return stays


async def test_a_new_state_widens_the_check_of_the_status(stays, database_address):
    _, [note] = await asyncio.to_thread(stays, "status IN ('open', 'paid')")
    assert note.startswith("older code cannot read 'lost' from stays.status")
    insert = "INSERT INTO stays VALUES ('{}')"
    await value_of(database_address, insert.format("lost"))
    with pytest.raises(asyncpg.CheckViolationError):
        await value_of(database_address, insert.format("other"))


def test_a_check_of_another_form_that_rejects_a_state_is_a_manual_step(stays):
    _, [note] = stays("status = 'open' OR status LIKE 'p%'")
    assert note.startswith("manual step: the check stays_status_check rejects 'lost' in stays.status")


def test_a_column_that_a_trigger_fills_is_in_use_and_no_renamed_one(draft, by_hand):
    by_hand("CREATE FUNCTION fill() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.note := 'x'; RETURN NEW; END $$")
    by_hand("CREATE TRIGGER fill BEFORE INSERT ON rooms FOR EACH ROW EXECUTE FUNCTION fill()")
    assert draft(rooms(note=None)) == (None, [])
    with pytest.raises(StackError, match=r"--drop rooms\.note: a trigger sets it"):
        draft(rooms(note=None), drop=["rooms.note"])
    assert draft(rooms(note=None, view=sa.Column(sa.String)))[0]


def test_a_loosened_check_names_the_one_that_it_replaces(draft, by_hand):
    by_hand("ALTER TABLE rooms ADD CHECK (id <= 10)")
    _, [_, drop] = draft(rooms(sa.CheckConstraint("id <= 100")))
    assert drop.endswith("ALTER TABLE rooms DROP CONSTRAINT rooms_id_check")


def test_a_numeric_that_is_read_as_a_float_fits_its_column(draft):
    assert draft(rooms(price=sa.Column(sa.Numeric(10, 2, asdecimal=False))))[1] == []


@pytest.mark.parametrize(
    ("stored", "declared"),
    [(sa.TEXT(), sa.JSON()), (JSONB(), sa.String()), (sa.Enum(View), sa.String()), (sa.REAL(), sa.Double())],
)
def test_another_type_is_a_difference(stored, declared):
    assert holds(stored, stored)
    assert not holds(stored, declared)


@pytest.mark.parametrize("deleted", ["migrations/0001_first.py", "migrations"])
def test_a_deleted_first_migration_is_written_anew(draft, tmp_path, deleted):
    path = tmp_path / "inn" / deleted
    shutil.rmtree(path) if path.is_dir() else path.unlink()
    file, notes = draft(rooms(), "first")
    assert (file.name, notes) == ("0001_first.py", [])
    assert "create_chassis_tables()" in file.read_text()
    assert draft(rooms()) == (None, [])
    assert draft(rooms(floor=sa.Column(sa.Integer)))[0].name == "0002_a_change.py"
