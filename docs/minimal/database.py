"""The service's own database. `async with transaction() as session` commits, or rolls back on an exception."""

import os

from sqlalchemy.ext.asyncio import async_sessionmaker, create_async_engine
from sqlalchemy.orm import DeclarativeBase

engine = create_async_engine(os.environ["DATABASE_URL"], pool_size=15, max_overflow=0, hide_parameters=True)
transaction = async_sessionmaker(engine, expire_on_commit=False).begin


class Base(DeclarativeBase):
    pass
