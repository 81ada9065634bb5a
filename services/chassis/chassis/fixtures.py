"""The pytest fixtures for a service's unit tests. They need only Postgres.

Use the fixtures with the helpers in `chassis.testing`. This plugin needs pytest-asyncio in the mode `auto`, with
`session` as the scope of the event loops. A project that `quicksand init` has created is configured like that.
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

    The URL comes from `TEST_DATABASE_URL`, as in `postgresql://user:password@host:port`. That user must be allowed to
    create databases, and also roles if `service.toml` sets `test_with_roles`. Without the variable, the plugin
    `quicksand.dev.fixtures` starts a temporary server. With neither, the test fails.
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
def database_of(database_address: str) -> Callable[[str], Awaitable[Database]]:
    """An async function that creates a `Database` with the named service's migrations. The caller must close it.

    The database is named `test_<service>`. An existing database of that name is dropped, even if the fixture `database`
    is using it.

    ```python
    async def test_there_are_no_bookings_at_first(database_of) -> None:
        database = await database_of("booking")
        try:
            assert not await database.fetch(text("SELECT id FROM bookings"))
        finally:
            await database.close()
    ```
    """
    from chassis.testing.databases import create  # noqa: PLC0415  pytest loads this plugin without a service too

    return partial(create, database_address)


@pytest.fixture(scope="module")
async def database(
    request: pytest.FixtureRequest, database_of: Callable[[str], Awaitable[Database]]
) -> AsyncIterator[Database]:
    """A newly migrated `Database` for the service whose `tests` folder contains the test file.

    The tests of one file share the database, so they see each other's commits. Use this fixture for code that opens its
    own transactions, such as a periodic `Every` job. With `test_with_roles = true` in `service.toml`, the connections
    have the privileges of the deployed service, and row-level security applies.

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
async def owner_database(database: Database) -> AsyncIterator[Database]:
    """The same database as the fixture `database`, but connected as the tables' owner, for privileged setup.

    The owner can truncate and alter tables, and is exempt from row-level security unless a table forces it. This
    fixture has separate connections, so it does not see the uncommitted rows of the fixture `transaction`, and waits
    for that transaction's locks. The owner's changes are not rolled back.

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
async def _rolled_back(database: Database) -> AsyncIterator[Transaction]:
    from chassis.testing.transactions import UndoCommits, without_commits  # noqa: PLC0415  as above

    # With `test_with_roles`, even a test's commits are undone. Without that setting, commits are real, so that the
    # fixture `database` can see the test's rows. READ COMMITTED lets the test see what that fixture commits.
    async with (
        without_commits(database) if UndoCommits in database.shared else nullcontext(database) as inner,
        inner.transaction("test", serializable=False) as transaction,
    ):
        transaction.knows_cause = False
        yield transaction
        await transaction.rollback()


@pytest.fixture
async def transaction(database: Database) -> AsyncIterator[Transaction]:
    """A `Transaction` on the fixture `database`. It is rolled back after the test.

    With `test_with_roles = true` in `service.toml`, even the commits of the test or of a factory are rolled back, and
    other connections never see those rows.

    ```python
    async def test_a_booking_needs_a_token(transaction: Transaction) -> None:
        response = await call(transaction, router, "POST", "/bookings", json={"slot": "a"})
        assert response.status == 401
    ```
    """
    async with _rolled_back(database) as transaction:
        yield transaction
