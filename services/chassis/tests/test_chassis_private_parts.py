"""Each place where the chassis relies on a private part of a library. After an upgrade, a failure names what has gone.

`pyproject.toml` caps these libraries at the last minor version with which these tests pass.
"""

import asyncio
import tomllib
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack
from importlib.metadata import version
from pathlib import Path
from typing import Annotated, Any

import aiormq
import asyncpg
import pytest
from chassis_kit import Thing, eventually
from fastapi import APIRouter, Depends, FastAPI
from fastapi.dependencies.models import _is_async_gen_callable, _is_gen_callable
from fastapi.routing import APIRoute, _effective_route_context_var
from packaging.requirements import Requirement
from sqlalchemy import inspect, text
from sqlalchemy.orm import Session, make_transient_to_detached, unitofwork
from starlette.requests import Request

from chassis.data import Database
from chassis.data.driver.internals import Connection
from chassis.data.driver.pool import FairPool
from chassis.data.ids import uuid7
from chassis.messaging import underlay

HELD = {"asyncpg", "fastapi", "sqlalchemy"}
SCOPE: dict[str, Any] = {"type": "http", "method": "GET", "headers": [], "query_string": b"a=1", "path": "/"}


def test_every_library_has_bounds_that_the_tested_version_is_within() -> None:
    project = tomllib.loads((Path(__file__).parents[1] / "pyproject.toml").read_text())["project"]
    lists = (project["dependencies"], *project["optional-dependencies"].values())
    for each in (Requirement(line) for lines in lists for line in lines):
        assert {bound.operator for bound in each.specifier} == ({">=", "<"} if each.name in HELD else {">="}), each
        assert version(each.name) in each.specifier, each


async def test_fastapi_closes_a_functions_dependencies_with_the_scopes_fastapi_function_astack() -> None:
    """`http/attempts.py` puts a stack there for each attempt."""
    seen = []

    async def dependency() -> AsyncIterator[None]:
        yield
        seen.append("closed")

    async def endpoint(_: Annotated[None, Depends(dependency, scope="function")]) -> None:
        seen.append("called")

    async with AsyncExitStack() as others:
        async with AsyncExitStack() as ours:
            stacks = {"fastapi_inner_astack": others, "fastapi_middleware_astack": others}
            request = Request({**SCOPE, **stacks, "fastapi_function_astack": ours})
            await APIRoute("/", endpoint).get_route_handler()(request)
            assert seen == ["called"]
        assert seen == ["called", "closed"]


def test_fastapi_recognizes_generators_by_is_gen_callable_and_is_async_gen_callable() -> None:
    """`http/dependencies.py` finds streams and dependencies with `yield` by them."""

    def blocking() -> Iterator[None]:
        yield

    async def awaiting() -> AsyncIterator[None]:
        yield

    assert [*filter(_is_gen_callable, (blocking, awaiting, uuid7))] == [blocking]
    assert [*filter(_is_async_gen_callable, (blocking, awaiting, uuid7))] == [awaiting]


async def test_fastapi_has_an_included_routes_dependencies_in_effective_route_context_var() -> None:
    """`http/routes.py` reads it while it builds a handler."""
    seen = set()

    class Route(APIRoute):
        def get_route_handler(self) -> Any:
            if (included := _effective_route_context_var.get()) and included.original_route is self:
                seen.add(len(included.dependant.dependencies))
            return super().get_route_handler()

    app, router, messages = FastAPI(), APIRouter(route_class=Route), asyncio.Queue[Any]()
    router.get("/")(lambda: None)
    app.include_router(router, dependencies=[Depends(lambda: None)])
    await app({**SCOPE}, messages.get, messages.put)
    assert seen == {1}


def test_sqlalchemy_names_a_rows_changed_columns_in_committed_state() -> None:
    """`data/orm/plain.py` writes only these."""
    thing = Thing(id=uuid7(), partition=0, version=0, label="old")
    make_transient_to_detached(thing)
    thing.label = "new"
    assert list(inspect(thing).committed_state) == ["label"]


def test_sqlalchemy_lets_a_mappers_version_column_be_set_afterwards() -> None:
    """`data/aggregate.py` does it for every aggregate."""
    assert inspect(Thing)._version_id_prop.key == "version"


def test_sqlalchemy_names_a_mappers_step_of_a_flush_by_save_update_all() -> None:
    """`data/driver/internals.py` orders these steps by adding pairs of them to the flush's `dependencies`."""
    flush, mapper = unitofwork.UOWTransaction(Session()), inspect(Thing)
    step = unitofwork._SaveUpdateAll(flush, mapper)
    assert unitofwork._SaveUpdateAll(flush, mapper) is step
    assert list(flush.postsort_actions.values()) == [step]
    assert flush.dependencies == set()


async def test_sqlalchemys_pool_hands_out_by_do_get_and_takes_back_by_do_return_conn(database: Database) -> None:
    """`data/driver/pool.py` counts the turns there."""
    pool: FairPool = database.engines["api"].pool
    async with database.query("api") as query:
        await query.driver()
        assert pool._turns._value == pool.size() - 1

    async def is_back() -> bool:
        return pool._turns._value == pool.size()

    await eventually(is_back)


async def test_asyncpg_asks_about_types_by_introspect_types(
    database: Database, monkeypatch: pytest.MonkeyPatch
) -> None:
    """`data/driver/internals.py` shares the answers among connections."""
    monkeypatch.setattr(Connection, "_known", {})
    for pool in ("api", "primary"):
        async with database.query(pool) as query:
            assert await query.scalar(text("SELECT ARRAY[true]")) == [True]
        assert len(Connection._known) == 1


async def test_asyncpg_and_sqlalchemy_show_what_a_connection_is_doing(lone: Database) -> None:
    """`internals.py` reads `_top_xact`, `_stmt_exclusive_section`, `_cancellations` and `_execute_mutex`."""
    async with lone.engines["api"].connect() as connection:
        raw = await connection.get_raw_connection()
        driver = raw.driver_connection
        assert (driver.has_transaction, driver.has_statement) == (False, False)
        assert not raw.dbapi_connection._execute_mutex.locked()


async def test_sqlalchemy_lets_a_statement_begin_its_transaction_and_translate_its_error(lone: Database) -> None:
    """`data/driver/internals.py` calls `_start_transaction`, `_handle_exception` and `_handle_dbapi_exception`."""
    async with lone.engines["api"].connect() as connection:
        adapter = (await connection.get_raw_connection()).dbapi_connection
        assert adapter._transaction is None
        await adapter._start_transaction()
        assert adapter.driver_connection.is_in_transaction()
        with pytest.raises(lone.engines["api"].dialect.loaded_dbapi.IntegrityError):
            adapter._handle_exception(asyncpg.UniqueViolationError("twice"))
        assert callable(connection.sync_connection._handle_dbapi_exception)


async def test_asyncpg_has_its_socket_in_transport(database: Database) -> None:
    """`data/connect.py` sets the kernel's time limits on it."""
    async with database.query("api") as query:
        driver = await query.driver()
        assert isinstance(driver, asyncpg.Connection)
        assert driver._transport.get_extra_info("socket").fileno() >= 0  # type: ignore[attr-defined]  # private


async def test_aiormq_sizes_its_buffer_by_frame_buffer_size() -> None:
    """`messaging/underlay.py` enlarges it in a subclass. `test_chassis_underlay.py` covers the rest of that module."""
    ours: Any = underlay._Buffered("amqp://127.0.0.1").write_queue
    plain: Any = aiormq.Connection("amqp://127.0.0.1").write_queue
    assert plain.maxsize < ours.maxsize == 1000
