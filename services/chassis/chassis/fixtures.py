"""A pytest plugin with the fixtures for a service's own tests. They need a PostgreSQL, and nothing else.

`TEST_DATABASE_URL` is its address. The plugin needs pytest-asyncio in the mode `auto`, with `session` as the scope of
its loops.
"""

import os
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from functools import partial
from typing import TYPE_CHECKING

import pytest
import structlog

if TYPE_CHECKING:
    from chassis.data import Database, Transaction


def pytest_configure() -> None:
    """Log plain tracebacks. The default renders all local variables, which takes minutes for an error of SQLAlchemy."""
    with suppress(structlog.exceptions.NoConsoleRendererConfiguredError):
        structlog.dev.ConsoleRenderer.get_active().exception_formatter = structlog.dev.plain_traceback


@pytest.fixture(scope="session")
def database_address() -> str:
    """The address of a PostgreSQL in which the tests may create databases."""
    address = os.environ.get("TEST_DATABASE_URL")
    if address is None:
        pytest.fail(
            "this test needs a PostgreSQL: set TEST_DATABASE_URL=postgresql://user:password@host:port, with a user who"
            " may create databases",
            pytrace=False,
        )
    return address


@pytest.fixture(scope="session")
def database_of(database_address: str) -> "Callable[[str], Awaitable[Database]]":
    """Creates an empty database with the tables of the service of this name. The caller closes it."""
    from chassis.testing.databases import create  # noqa: PLC0415  pytest loads this plugin where no service is, too

    return partial(create, database_address)


@pytest.fixture(scope="module")
async def database(
    request: pytest.FixtureRequest, database_of: "Callable[[str], Awaitable[Database]]"
) -> "AsyncIterator[Database]":
    """An empty database with the tables of the service in whose folder the test is: <service>/tests/test_x.py."""
    tests = next((folder for folder in request.path.parents if folder.name == "tests"), None)
    assert tests is not None, f"{request.path} is not in the folder 'tests' of a service: use the fixture database_of"
    database = await database_of(tests.parent.name)
    yield database
    await database.close()


@asynccontextmanager
async def _rolled_back(database: "Database") -> "AsyncIterator[Transaction]":
    async with database.transaction("test") as transaction:
        yield transaction
        await transaction.rollback()


@pytest.fixture
async def transaction(database: "Database") -> "AsyncIterator[Transaction]":
    """A transaction in this database. It is rolled back after the test."""
    async with _rolled_back(database) as transaction:
        yield transaction


@pytest.fixture
async def session(database: "Database") -> "AsyncIterator[Transaction]":
    """The name of `transaction` in the tests of released services."""
    from chassis.compat.names import deprecated  # noqa: PLC0415  as above

    deprecated("the fixture `session`", "`transaction`")
    async with _rolled_back(database) as transaction:
        yield transaction
