"""A key that a client sends to a command without `@idempotent` is honoured, and does not change the first execution."""

import asyncio
from contextlib import suppress
from typing import Annotated

import pytest
from chassis_kit import REFUSED, Note
from chassis_site import site
from fastapi import APIRouter, Depends, Header, HTTPException, Response
from fastapi.responses import StreamingResponse
from sqlalchemy import insert, text
from sqlalchemy.exc import IntegrityError

from chassis.data import Database
from chassis.data.ids import uuid7
from chassis.http import (
    Caller,
    CallerId,
    CurrentTransaction,
    Http,
    ServiceRoute,
    anonymous,
    authenticated_by,
    provided,
)

KEY, COUNT = {"Idempotency-Key": "the client's key"}, "SELECT count(*) FROM notes"


def serving(database, endpoint, *dependencies):
    router = APIRouter(route_class=ServiceRoute, dependencies=dependencies)
    router.post("/", status_code=201)(endpoint)
    return site(database, Http(router))


async def write(transaction, word="once"):
    await transaction.execute(insert(Note).values(subject=uuid7(), word=word))


async def creates(transaction: CurrentTransaction, response: Response):
    await write(transaction)
    response.headers["Location"] = "/secret-place"
    return f"secret-{uuid7()}"


async def sets_its_isolation(transaction: CurrentTransaction):
    await transaction.execute(text("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ"))
    await write(transaction)


async def rolls_back_and_commits(transaction: CurrentTransaction):
    await write(transaction)
    await transaction.session.rollback()
    await write(transaction)
    await transaction.session.commit()


async def commits_and_fails(transaction: CurrentTransaction):
    await write(transaction)
    await transaction.session.commit()
    raise HTTPException(402)


async def catches_an_error(transaction: CurrentTransaction):
    with suppress(IntegrityError):
        await write(transaction, REFUSED)
    return Response(status_code=422)


async def sets_a_cookie(transaction: CurrentTransaction, response: Response):
    await write(transaction)
    response.set_cookie("session", "secret")


async def forbids_storing(transaction: CurrentTransaction, response: Response):
    await write(transaction)
    response.headers["Cache-Control"] = "no-store"


async def streams(transaction: CurrentTransaction):
    await write(transaction)
    return StreamingResponse(iter(["a", "b"]))


async def test_a_retry_gets_the_response_which_the_database_cannot_read(lone, lone_sql):
    async with serving(lone, creates) as client:
        first, again = [await client.post("/", headers=KEY) for _ in range(2)]
        assert (again.status, await again.text()) == (201, await first.text())
        assert (again.headers["Location"], again.headers["Idempotent-Replayed"]) == ("/secret-place", "true")
        assert (await client.post("/", headers=KEY, json="another request")).status == 422
        [stored] = await lone_sql.fetch("SELECT * FROM idempotency")
        assert [word for word in ("secret", "client") if word in repr(stored)] == []
        await lone_sql.execute("UPDATE idempotency SET body = ''")  # as an erasure does
        assert (await client.post("/", headers=KEY)).status == 409
    assert await lone_sql.fetchval(COUNT) == 1


@pytest.mark.parametrize(
    ("endpoint", "retry_status"),
    [
        (sets_its_isolation, 201),
        (rolls_back_and_commits, 201),
        (catches_an_error, 422),
        (commits_and_fails, 409),
        (sets_a_cookie, 409),
        (forbids_storing, 409),
        (streams, 409),
    ],
)
async def test_the_first_execution_is_as_without_a_key_and_a_retry_adds_nothing(lone, lone_sql, endpoint, retry_status):
    async def outcome(headers):
        before, response = await lone_sql.fetchval(COUNT), await client.post("/", headers=headers)
        return response.status, await response.text(), response.cookies, await lone_sql.fetchval(COUNT) - before

    async with serving(lone, endpoint) as client:
        assert await outcome(KEY) == await outcome({})
        status, *_, added = await outcome(KEY)
    assert (status, added) == (retry_status, 0)


@pytest.mark.parametrize("second_is_rejected", [False, True])
async def test_concurrent_duplicates_commit_once_and_get_one_response(lone, lone_sql, second_is_rejected):
    both, first_done, turns = asyncio.Barrier(2), asyncio.Event(), iter([False, True])

    async def racing(transaction: CurrentTransaction, response: Response):
        await both.wait()
        if next(turns) and second_is_rejected:
            await first_done.wait()
            raise HTTPException(409, "exists already")
        return await creates(transaction, response)

    async def post():
        response = await client.post("/", headers=KEY)
        first_done.set()
        return response.status, await response.text()

    async with serving(lone, racing) as client:
        one, other = await asyncio.gather(post(), post())
    assert (one, one[0], await lone_sql.fetchval(COUNT)) == (other, 201, 1)


async def test_a_key_is_separate_for_each_caller_and_tenant(lone, lone_sql):
    async def authenticate(who: Annotated[str, Header()]):
        return Caller(who[0], tenant=who[1])

    async with serving(lone, creates, authenticated_by(authenticate)) as client:
        bodies = [await (await client.post("/", headers=KEY | {"who": who})).text() for who in ["a1", "a2", "b1"] * 2]
    assert (bodies[:3], len({*bodies}), await lone_sql.fetchval(COUNT)) == (bodies[3:], 3, 3)


async def test_an_anonymous_command_has_no_caller_to_whom_a_key_could_belong(lone):
    async with serving(lone, anonymous(lambda: str(uuid7()))) as client:
        assert len({await (await client.post("/", headers=KEY)).text() for _ in range(2)}) == 2


async def test_a_dependency_that_may_check_or_act_is_neither_repeated_nor_skipped(lone):
    calls = []

    async def ask(caller: CallerId, _: Annotated[Database, provided(Database)]):
        calls.append(caller)

    async def endpoint(_: Annotated[None, Depends(ask)]): ...

    async with serving(lone, endpoint) as client:
        assert [(await client.post("/", headers=KEY)).status for _ in range(2)] == [201, 409]
    assert len(calls) == 1
