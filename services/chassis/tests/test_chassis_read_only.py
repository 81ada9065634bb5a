"""A POST that takes only a query fails if it writes, instead of losing or repeating the write."""

from typing import Any

import pytest
from chassis_site import site
from fastapi import APIRouter
from sqlalchemy import ARRAY, Text, select, text, update
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column
from structlog.testing import capture_logs

from chassis.http import CurrentQuery, Http, ServiceRoute


class Model(DeclarativeBase): ...


class Page(Model):
    __tablename__ = "read_pages"
    id: Mapped[int] = mapped_column(primary_key=True)
    title: Mapped[str]
    tags: Mapped[Any] = mapped_column(ARRAY(Text))


async def assigns(query: CurrentQuery):
    (await query.scalar(select(Page))).title = "new"


async def appends(query: CurrentQuery):
    (await query.get(Page, 1)).tags.append("new")


async def updates(query: CurrentQuery):
    await query.execute(update(Page).values(title="new"))


async def updates_in_sql(query: CurrentQuery):
    await query.execute(text("UPDATE read_pages SET title = 'new'"))


async def updates_after_with(query: CurrentQuery):
    await query.execute(text("WITH changed AS (UPDATE read_pages SET title = 'new' RETURNING id) TABLE changed"))


async def reads(query: CurrentQuery):
    page = await query.get(Page, 1)
    page.title = page.title
    return (await query.get(Page, 1)).tags


@pytest.fixture
async def send(lone, lone_sql):
    async def send(method, endpoint):
        router = APIRouter(route_class=ServiceRoute)
        router.add_api_route("/", endpoint, methods=[method])
        async with site(lone, Http(router)) as client:
            return (await client.request(method, "/")).status

    await lone_sql.execute("CREATE TABLE read_pages AS SELECT 1 AS id, text 'old' AS title, ARRAY['old'] AS tags")
    yield send
    title = await lone_sql.fetchval("SELECT title FROM read_pages")
    await lone_sql.execute("DROP TABLE read_pages")
    assert title == "old"


@pytest.mark.parametrize("endpoint", [assigns, appends, updates, updates_in_sql, updates_after_with])
async def test_a_write_fails_and_names_the_repair(send, endpoint):
    with capture_logs() as lines:
        assert await send("POST", endpoint) == 500
    assert [
        "add a parameter `CurrentTransaction`" in str(line["exc_info"]) for line in lines if "exc_info" in line
    ] == [True]


@pytest.mark.parametrize(("method", "endpoint"), [("POST", reads), ("GET", assigns)])
async def test_a_search_may_read_and_a_get_may_edit_its_copy(send, method, endpoint):
    assert await send(method, endpoint) == 200
