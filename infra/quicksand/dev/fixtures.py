"""A pytest plugin for a project's tests: a temporary Postgres for a service, and a running stack for a saga."""
# ruff: noqa: PLC0415  each fixture imports what it needs, so that other tests start faster

import gc
import os
from collections.abc import AsyncIterator, Generator, Iterator
from contextlib import ExitStack
from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    from quicksand.clients.tokens import Tokens
    from quicksand.clients.user import User
    from quicksand.runtimes.native import NativeStack

pytest_plugins = ["quicksand.system_fixtures"]

REQUEST_SECONDS = 15

for name in [name for name in os.environ if name.startswith("PG")]:
    del os.environ[name]  # the caller's psql settings must not affect the tests' connections


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, object, object]:
    """Import the tests without garbage collection, and exempt what was imported from later collections."""
    gc.disable()
    try:
        return (yield)
    finally:
        gc.freeze()
        gc.enable()


@pytest.fixture(scope="session")
def stack() -> Iterator[NativeStack]:
    """A running `Stack` with all servers and services, on the native runtime.

    After the last test, `quicksand verify` must pass, and the stack is deleted with its data. `KEEP_STACK=1` leaves the
    stack running for the next run. `TEST_STACK` sets the stack's name. A sidecar gets a scratch database.
    """
    from quicksand.base.project import PROJECT
    from quicksand.dev.applications import scratch_applications
    from quicksand.dev.stacks import verified_stack

    def up(stack: NativeStack, _: object) -> None:
        stack.prepare()
        stack.up(patroni=False, settings=servers.enter_context(scratch_applications(stack)))

    with ExitStack() as servers, verified_stack(f"{PROJECT.name}-tests", up) as stack:
        yield stack


@pytest.fixture(scope="session")
def tokens(stack: NativeStack) -> Tokens:
    """Issues bearer tokens for the fixture `stack`.

    `tokens.of("ann", scope="admin")` returns a token, and `tokens.header("ann")` a dict with the `Authorization`
    header.
    """
    from quicksand.clients.tokens import Tokens

    return Tokens.load(stack.name)


@pytest.fixture
async def user(stack: NativeStack, tokens: Tokens) -> AsyncIterator[User]:
    """An HTTP client for the edge of the fixture `stack`.

    It is a `quicksand.clients.user.User` with the name "test". Each request times out after 15 s.

    ```python
    async def test_a_booking_waits_for_its_slot(stack, user) -> None:
        with stack.frozen("slot"):
            booking = await user.post("/bookings", {"slot": "a"})
        await user.until(f"/bookings/{booking['id']}", status="confirmed")
    ```
    """
    import aiohttp

    from quicksand.clients.client import Client
    from quicksand.clients.user import User

    async with aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(total=REQUEST_SECONDS)) as http:
        yield User(Client(http, stack.url("edge"), tokens), "test")


if "TEST_DATABASE_URL" not in os.environ:

    @pytest.fixture(scope="session")
    def database_address() -> Iterator[str]:
        """The Postgres in which `chassis.fixtures` creates databases, so that a service's own tests need no stack."""
        from quicksand.runtimes.native.temporary import temporary_postgres

        with temporary_postgres() as address:
            yield address
