"""A service's tables on SQLModel, or on any other declarative base, are migrated, checked and usable."""

import os
import subprocess
import sys

import pytest

FIRST = """
from chassis.schema import create_chassis_tables
revision, down_revision = "0001", None
def upgrade():
    create_chassis_tables()
"""
MODELS = """
from uuid import UUID
import sqlalchemy as sa
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column
from sqlmodel import Field, SQLModel
from chassis.data import Aggregate, Base
from chassis.personal import personal

class Stay(Aggregate):
    __tablename__ = "stays"

class Hero(SQLModel, table=True):
    id: int | None = Field(default=None, primary_key=True)
    name: str = Field(index=True, sa_column_kwargs={"info": personal()})

class Model(SQLModel, registry=Base.registry): ...

class Review(Model, table=True):
    id: int | None = Field(default=None, primary_key=True)
    stay_id: UUID = Field(foreign_key="stays.id")

class Own(DeclarativeBase):
    metadata = sa.MetaData(naming_convention={"uq": "one_%(column_0_name)s", "ix": "by_%(column_0_name)s"})

class Tag(Own):
    __tablename__ = "tags"
    id: Mapped[int] = mapped_column(primary_key=True)
    word: Mapped[str] = mapped_column(unique=True)
    rank: Mapped[int] = mapped_column(index=True)

links = sa.Table("links", Own.metadata, sa.Column("tag", sa.ForeignKey("tags.id")))
legacy = sa.Table("legacy", sa.MetaData(info={"external": True}), sa.Column("id", sa.Integer))
"""
NEIGHBOUR = """
from sqlmodel import Field, SQLModel
class Drink(SQLModel, table=True):
    id: int = Field(primary_key=True)
"""
MIGRATED_AND_USED = """
import asyncio, sys
import bar.models, motel.migrations
from sqlmodel import select
from chassis.schema import drift
from chassis.testing import databases, uuid7
from motel.models import Hero, Review, Stay
from quicksand.dev.scaffold.migration import models_of, write

models = models_of("motel")
assert {*models.tables} - {"chassis_erasures"} == {"stays", "hero", "review", "tags", "links"}, [*models.tables]
catalog = {name: table.c.keys() for name, table in models.tables.items() if name != "tags"} | {"hero": ["id"]}
assert "lacks the column hero.name, the table tags, which" in drift.find("motel", catalog)
source = write("motel", "heroes", models, sys.argv[1])[0].read_text()
assert "one_word" in source and "by_rank" in source and "sqlmodel" not in source, source

async def use():
    database = await databases.create(sys.argv[1], "motel")
    async with database.transaction("api") as transaction:
        stay = transaction.create(Stay(id=uuid7(), partition=0))
        await transaction.session.flush()
        transaction.session.add_all([Hero(name="Ann"), Review(stay_id=stay.id)])
    async with database.transaction("api") as transaction:
        (await transaction.session.exec(select(Hero))).one().name = "Bo"
    async with database.query("api") as query:
        assert (await query.get(Hero, 1)).model_dump() == {"id": 1, "name": "Bo"}
        assert (await query.get(Review, 1)).model_dump() == {"id": 1, "stay_id": stay.id}
        assert (await query.exec(select(Hero.name))).all() == ["Bo"]
        assert (await query.exec(select(Hero.id, Hero.name))).all() == [(1, "Bo")]
    await database.close()

asyncio.run(use())
"""
ERASED = """
from types import SimpleNamespace
from chassis.messaging import Contract
from chassis.personal.inventory import Inventory
from motel.models import Stay
consumer = SimpleNamespace(aggregate=Stay, contract=Contract("motel", "motel", (), {}))
Inventory(consumer, [Stay.id], (), (), (), ()).replacements({})
"""


@pytest.fixture
def errors_of(tmp_path, database_address):
    """Runs a script in its own process, because SQLModel's base is global."""

    def run(script, models=MODELS):
        for name, source in {"motel": models, "bar": NEIGHBOUR}.items():
            (migrations := tmp_path / name / name / "migrations").mkdir(parents=True)
            (migrations / "__init__.py").touch()
            (migrations / "0001_first.py").write_text(FIRST)
            (migrations.parent / "__init__.py").touch()
            (migrations.parent / "models.py").write_text(source)
        environment = {**os.environ, "PYTHONPATH": f"{tmp_path}/motel:{tmp_path}/bar"}
        command = [sys.executable, "-c", script, database_address]
        done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
        return done.stderr if done.returncode else None

    return run


def test_every_table_of_the_service_and_no_other_is_migrated_checked_and_used(errors_of):
    assert (errors := errors_of(MIGRATED_AND_USED)) is None, errors


def test_a_foreign_key_between_two_bases_is_rejected_with_the_remedy(errors_of):
    errors = errors_of(MIGRATED_AND_USED, MODELS.replace(", registry=Base.registry", ""))
    assert "review.stay_id refers to stays.id, which its base does not know: give that base" in errors


def test_an_erasure_does_not_miss_a_personal_column_there(errors_of):
    assert "hero.name is personal, but its rows cannot be found" in errors_of(ERASED)
