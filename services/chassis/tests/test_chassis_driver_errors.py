"""Whatever the driver raises, on whichever path, a customer is told to try again if the connection was lost with it."""

import importlib
import pkgutil
from typing import Any

import asyncpg
import pytest
from chassis_kit import Sql, eventually
from chassis_shop import Shop
from chassis_wire import Wire
from sqlalchemy import text

from chassis.data.database import Database, transient
from chassis.data.errors import retryable
from chassis.data.ids import uuid7

NEVER_RAISED = {"ClusterError", "_NextHostSignal", "_RetryConnectSignal"}  # of asyncpg's own test servers; internal


def driver_errors() -> list[type[Exception]]:
    """Every class of exceptions in the driver's modules."""
    names = [each.name for each in pkgutil.walk_packages(asyncpg.__path__, "asyncpg.") if "_testbase" not in each.name]
    found = {each for name in names for each in vars(importlib.import_module(name)).values() if isinstance(each, type)}
    errors = [each for each in found if issubclass(each, Exception) and not issubclass(each, Warning)]
    own = [each for each in errors if each.__module__.startswith("asyncpg") and each.__name__ not in NEVER_RAISED]
    return sorted(own, key=lambda each: each.__name__)


async def raised(database: Database, kind: type[Exception], *, lost: bool = False) -> Exception:
    """What a query raises if the driver raises this, and loses its connection or not."""
    with pytest.raises(Exception) as caught:  # noqa: PT011  any at all
        async with database.query("api") as query:
            driver = await query.driver()
            if lost:
                driver.terminate()
            raise kind("on purpose")
    return caught.value


async def test_every_error_of_the_driver_is_transient_exactly_if_its_state_or_a_lost_connection_says_so(
    database: Database,
) -> None:
    errors = driver_errors()
    assert len(errors) > 200
    for kind in errors:
        assert transient(await raised(database, kind)) is retryable(kind("on purpose")), kind
        if not getattr(kind, "sqlstate", None):  # it comes from the driver itself
            assert transient(await raised(database, kind, lost=True)), kind


async def test_a_customer_is_told_to_try_again_when_the_driver_fails(shop: Shop, database: Database) -> None:
    async def fail(session: Any) -> None:
        (await session.driver()).terminate()
        raise asyncpg.InternalClientError("on purpose")

    database.retry_seconds = 0
    shop.plan(database, fail, fail)
    answer = await shop.ask("GET", f"/things/{uuid7()}")
    assert (answer.status, answer.headers.get("retry-after")) == (503, "2")


async def test_a_session_that_the_server_is_ending_costs_an_attempt(
    shop: Shop, wired: Database, wire: Wire, sql: Sql
) -> None:
    """Its last words arrive before its end. The driver then says that another operation is in progress."""
    shop.plan(wired)
    made = await shop.make("first")
    await hear_last_words(wired, wire, sql)
    assert (await shop.ask("GET", made.headers["location"])).status == 200
    await hear_last_words(wired, wire, sql)
    assert (await shop.make("second")).status == 201
    wire.resume()  # the driver waits for the end of each connection that it closes


async def hear_last_words(database: Database, wire: Wire, sql: Sql) -> None:
    """The server ends the sessions of all idle connections. They have been told so, but are still open."""
    async with database.query("api") as query:
        mine = await query.scalar(text("SELECT pg_backend_pid()"))
    ended = wire.ended
    wire.hold_ends()
    await sql.execute("SELECT pg_terminate_backend($1)", mine)

    async def told() -> bool:
        return wire.ended > ended

    await eventually(told)
