"""Services may have tables, models and test files of the same names, and be tested in one process."""

import os
import subprocess
import sys

import pytest

LIBRARY = """
from sqlalchemy.orm import Mapped, mapped_column
from chassis.data import Base

class Keyed(Base):
    __abstract__ = True
    id: Mapped[int] = mapped_column(primary_key=True)

class Country(Keyed):
    __tablename__ = "countries"
"""
MODELS = """
from datetime import datetime
from sqlalchemy import Column, ForeignKey, Table
from sqlalchemy.orm import Mapped, mapped_column, relationship
from chassis.data import Base
from chassis.data.aggregate import Aggregate
from library import Keyed

Table("links", Base.metadata, Column("item", ForeignKey("items.id")), Column("tag", ForeignKey("tags.id")))

class Item(Aggregate):
    __tablename__ = "items"
    NAME_at: Mapped[datetime | None]
    tags: Mapped[list["Tag"]] = relationship(secondary="links")

class Tag(Keyed):
    __tablename__ = "tags"
    country_id = mapped_column(ForeignKey("countries.id"))
    country = relationship("Country")

class Gift(Item):
    __tablename__ = "gifts"
    id = mapped_column(ForeignKey("items.id"), primary_key=True)
"""
MIGRATION = """
from alembic import op
from chassis.data import Base
from chassis.schema import create_chassis_tables

revision, down_revision = "0001", None

def upgrade():
    create_chassis_tables()
    Base.metadata.create_all(op.get_bind())
"""
TEST = """
from sqlalchemy import select
from chassis.data import Base
from chassis.testing import uuid7
from library import Country
from NAME.models import Gift, Item, Tag

async def test_models(transaction):
    import chassis.timers
    assert {*Base.metadata.tables} == {"items", "tags", "links", "gifts", "countries", "timers"}
    assert Base.metadata.tables["items"].c.NAME_at.type.timezone
    assert Base.registry is Item.registry
    transaction.session.add(Gift(id=uuid7(), partition=0, tags=[Tag(country=Country(id=7))]))
    await transaction.session.flush()
    assert await transaction.scalar(select(Country.id).select_from(Item).join(Item.tags).join(Tag.country)) == 7
"""


@pytest.mark.slow
def test_two_services_with_the_same_names_are_tested_together(tmp_path, database_address, pytestconfig):
    (tmp_path / "library.py").write_text(LIBRARY)
    services = [tmp_path / "services" / name for name in ("kitchen", "courier")]
    files = {"NAME/__init__": "", "NAME/models": MODELS, "NAME/migrations/0001": MIGRATION, "tests/test_models": TEST}
    for service in services:
        for name, source in files.items():
            file = service / f"{name.replace('NAME', service.name)}.py"
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(source.replace("NAME", service.name))
    (tmp_path / "pyproject.toml").write_text(pytestconfig.inipath.read_text())

    done = subprocess.run(
        [sys.executable, "-m", "pytest", "-q", "--tb=short", "-p", "chassis.fixtures", "-p", "no:locust", "services"],
        cwd=tmp_path,
        env=os.environ | {"TEST_DATABASE_URL": database_address, "PYTHONPATH": os.pathsep.join(map(str, services))},
        capture_output=True,
        text=True,
        check=False,
    )

    assert "2 passed" in done.stdout, done.stdout + done.stderr
