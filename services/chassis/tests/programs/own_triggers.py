"""A transaction's own statements and triggers are no conflict, so a block needs no retry for them."""

from archive.kit import migrate, serve
from sqlalchemy import select, text
from sqlalchemy.orm import Mapped, mapped_column

from chassis.data import Base


class Folder(Base):
    __tablename__ = "folders"
    id: Mapped[int] = mapped_column(primary_key=True)
    pages: Mapped[int]


async def play(database, _):
    await database.fetch(text("INSERT INTO folders SELECT generate_series(1, 2), 0"))
    async with database.transaction("program") as transaction:
        await transaction.execute(text("INSERT INTO folders VALUES (3, 0)"))
        first, second, third = await transaction.scalars(select(Folder).order_by(Folder.id))
        await transaction.execute(text("INSERT INTO pages SELECT id, id FROM folders"))
        first.pages = third.pages = 7
        await transaction.session.delete(second)
    assert await database.fetch(text("SELECT id FROM folders ORDER BY id")) == [(1,), (3,)]


migrate()
serve(play)
