"""The pytest fixtures for a service's unit tests. They need only Postgres.

Use them with `chassis.testing`. The plugin needs pytest-asyncio in the mode `auto`, with `session` as the scope of its
loops. A project of `quicksand init` is configured like that.
"""

import os
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, nullcontext, suppress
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
    """The URL of the Postgres server in which the tests create their databases.

    It is `TEST_DATABASE_URL`, as in `postgresql://user:password@host:port`, whose user must be allowed to create
    databases, and roles for `test_with_roles`. Without that variable, `quicksand.dev.fixtures` starts a temporary
    server. Without either, the test fails.
    """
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
    """An async function that creates a `Database` with the migrations of the named service. The caller closes it.

    The database is named `test_NAME`. An earlier one of that name is dropped, including that of the fixture `database`.

    ```python
    async def test_there_are_no_bookings_at_first(database_of) -> None:
        database = await database_of("booking")
        try:
            assert not await database.fetch(text("SELECT id FROM bookings"))
        finally:
            await database.close()
    ```
    """
    from chassis.testing.databases import create  # noqa: PLC0415  pytest also loads it without a service

    return partial(create, database_address)


@pytest.fixture(scope="module")
async def database(
    request: pytest.FixtureRequest, database_of: "Callable[[str], Awaitable[Database]]"
) -> "AsyncIterator[Database]":
    """A newly migrated `Database` of the service in whose folder `tests` the test file is.

    The tests of one file share it, so they see each other's commits. Use it for code that opens its own transactions,
    such as an `Every` job. With `test_with_roles = true` in `service.toml`, it has the privileges of the deployed
    service, and row-level security applies.

    ```python
    async def test_purge_leaves_no_expired_booking(database: Database) -> None:
        await purge(database)
        assert not await database.fetch(text("SELECT id FROM bookings WHERE status = 'expired'"))
    ```
    """
    tests = next((folder for folder in request.path.parents if folder.name == "tests"), None)
    assert tests is not None, f"{request.path} is not in the folder 'tests' of a service: use the fixture database_of"
    database = await database_of(tests.parent.name)
    yield database
    await database.close()


@pytest.fixture(scope="module")
async def owner_database(database: "Database") -> "AsyncIterator[Database]":
    """The fixture `database` as the role that owns the tables, for setup that the service may not do.

    It can truncate and alter tables, and is exempt from row-level security unless a table forces it. It has separate
    connections: it does not see the rows of the fixture `transaction`, waits for its locks, and is not rolled back.

    ```python
    @pytest.fixture(autouse=True)
    async def no_bookings(owner_database: Database) -> None:
        async with owner_database.transaction("setup") as transaction:
            await transaction.execute(text("TRUNCATE bookings"))
    ```
    """
    from chassis.testing.databases import as_owner  # noqa: PLC0415  as above

    owner = as_owner(database)
    yield owner
    await owner.close()


@asynccontextmanager
async def _rolled_back(database: "Database") -> "AsyncIterator[Transaction]":
    from chassis.testing.transactions import UndoCommits, without_commits  # noqa: PLC0415  as above

    # Without `test_with_roles`, a test may commit so that the fixture `database` sees its rows.
    async with (
        without_commits(database) if UndoCommits in database.shared else nullcontext(database) as inner,
        inner.transaction("test") as transaction,
    ):
        yield transaction
        await transaction.rollback()


@pytest.fixture
async def transaction(database: "Database") -> "AsyncIterator[Transaction]":
    """A `Transaction` on the fixture `database`. It is rolled back after the test.

    With `test_with_roles = true`, that includes what the test or a factory has committed: other connections never
    see it.

    ```python
    async def test_a_booking_needs_a_token(transaction: Transaction) -> None:
        response = await call(transaction, router, "POST", "/bookings", json={"slot": "a"})
        assert response.status == 401
    ```
    """
    async with _rolled_back(database) as transaction:
        yield transaction


@pytest.fixture
async def session(database: "Database") -> "AsyncIterator[Transaction]":
    """Deprecated: use the fixture `transaction`."""
    from chassis.compat.names import deprecated  # noqa: PLC0415  as above

    deprecated("the fixture `session`", "`transaction`")
    async with _rolled_back(database) as transaction:
        yield transaction
