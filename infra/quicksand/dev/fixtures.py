"""A pytest plugin for a project's tests: a temporary Postgres for a service, and a running stack for a saga."""

import os
from collections.abc import AsyncIterator, Iterator

import aiohttp
import pytest

from quicksand.base.project import PROJECT
from quicksand.clients.client import Client
from quicksand.clients.tokens import Tokens
from quicksand.clients.user import User
from quicksand.dev.stacks import verified_stack
from quicksand.runtimes.native import NativeStack
from quicksand.runtimes.native.temporary import temporary_postgres

pytest_plugins = ["quicksand.system_fixtures"]

REQUEST_SECONDS = 15

for name in [name for name in os.environ if name.startswith("PG")]:
    del os.environ[name]  # where the caller's psql goes is no concern of the tests' connections


@pytest.fixture(scope="session")
def stack() -> Iterator[NativeStack]:
    """All servers and services, on the native runtime, once for the run. Its teardown verifies the invariants."""

    def up(stack: NativeStack, _: object) -> None:
        stack.prepare()
        stack.up(patroni=False)

    with verified_stack(f"{PROJECT.name}-tests", up) as stack:
        yield stack


@pytest.fixture(scope="session")
def tokens(stack: NativeStack) -> Tokens:
    """Bearer tokens, signed with the stack's own key."""
    return Tokens.load(stack.name)


@pytest.fixture
async def user(stack: NativeStack, tokens: Tokens) -> AsyncIterator[User]:
    """A user who sends requests to that stack's edge."""
    async with aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(total=REQUEST_SECONDS)) as http:
        yield User(Client(http, stack.url("edge"), tokens), "test")


if "TEST_DATABASE_URL" not in os.environ:

    @pytest.fixture(scope="session")
    def database_address() -> Iterator[str]:
        """Where the fixtures of `chassis.fixtures` create databases. A service's own tests start no stack."""
        with temporary_postgres() as address:
            yield address
