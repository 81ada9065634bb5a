"""The log of requests: what was asked for and how it was answered, faults and refusals too, and it survives a kill."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from pathlib import Path
from typing import Any

import aiohttp
import pytest

from provider.testing import RunningProvider

BODY = {"amount_cents": 990, "currency": "EUR", "payment_token": "tok_ok"}


@pytest.fixture
def provider(tmp_path: Path) -> Iterator[RunningProvider]:
    with RunningProvider(tmp_path) as running:
        yield running


@pytest.fixture
async def client(provider: RunningProvider) -> AsyncIterator[aiohttp.ClientSession]:
    async with aiohttp.ClientSession(provider.url) as session:
        yield session


async def faults(client: aiohttp.ClientSession, **chosen: Any) -> None:
    async with client.put("/faults", json=chosen) as answer:
        assert answer.status == 200, await answer.text()


async def charge(client: aiohttp.ClientSession, key: str, **changes: Any) -> int | None:
    """The status; `None` where the answer was lost."""
    try:
        async with client.post("/v1/charges", json=BODY | changes, headers={"Idempotency-Key": key}) as answer:
            return answer.status
    except aiohttp.ServerDisconnectedError:
        return None


async def logged(client: aiohttp.ClientSession, *columns: str) -> list[tuple[Any, ...]]:
    """These columns of all that was asked for, read in pages of two."""
    found: list[tuple[Any, ...]] = []
    after: int | None = 0
    while after is not None:
        async with client.get("/v1/requests", params={"after": after, "limit": 2}) as answer:
            page = await answer.json()
        found += [tuple(row[column] for column in columns) for row in page["requests"]]
        after = page["next"]
    return found


async def test_each_request_is_logged_with_what_was_sent_and_how_it_was_answered(client: aiohttp.ClientSession) -> None:
    await charge(client, "paid")
    await charge(client, "paid")
    await charge(client, "poor", payment_token="tok_declined")
    await charge(client, "wrong", amount_cents=0)
    for command in ("paid/refund", "unseen/refund", "unseen/void"):
        await (await client.post(f"/v1/charges/{command}")).read()

    assert await logged(client, "key", "command", "amount_cents", "payment_token", "status", "outcome") == [
        ("paid", "charge", 990, "tok_ok", 201, "captured"),
        ("paid", "charge", 990, "tok_ok", 200, "captured"),
        ("poor", "charge", 990, "tok_declined", 201, "declined"),
        ("wrong", "charge", 0, None, 422, "unseen"),
        ("paid", "refund", 0, None, 200, "refunded"),
        ("unseen", "refund", 0, None, 404, "unseen"),
        ("unseen", "void", 0, None, 200, "voided"),
    ]


async def test_a_fault_is_logged_by_its_name(client: aiohttp.ClientSession) -> None:
    for fault in ({"down": True}, {"error_rate": 1}, {"decline_rate": 1}, {"lost_answer_rate": 1}):
        await faults(client, **fault)
        await charge(client, next(iter(fault)))
    await faults(client)
    await charge(client, "once", payment_token="tok_down_once")
    await charge(client, "once", payment_token="tok_down_once")

    assert await logged(client, "key", "fault", "status", "outcome") == [
        ("down", "down", 503, "unseen"),
        ("error_rate", "error_rate", 500, "unseen"),
        ("decline_rate", "decline_rate", 201, "declined"),
        ("lost_answer_rate", "lost_answer_rate", 201, "captured"),
        ("once", "tok_down_once", 503, "unseen"),
        ("once", None, 201, "captured"),
    ]


async def test_what_was_answered_is_in_the_log_after_a_kill(
    provider: RunningProvider, client: aiohttp.ClientSession
) -> None:
    await faults(client, down=True)
    assert await charge(client, "refused") == 503
    provider.kill()
    provider.start()
    async with aiohttp.ClientSession(provider.url) as again:
        assert await logged(again, "key", "status") == [("refused", 503)]


async def test_a_negative_after_asks_for_the_last_ones(client: aiohttp.ClientSession) -> None:
    for key in ("first", "second", "third"):
        await charge(client, key)
    for after, keys in ((-2, ["second", "third"]), (-9, ["first", "second", "third"])):
        async with client.get("/v1/requests", params={"after": after}) as answer:
            assert [row["key"] for row in (await answer.json())["requests"]] == keys


async def test_the_books_are_read_by_key_and_from_a_time_on(client: aiohttp.ClientSession) -> None:
    for key in ("early", "late"):
        await charge(client, key)
        await asyncio.sleep(0.002)  # times are stored in milliseconds
    async with client.post("/v1/ledger/search", json={"keys": ["late", "unseen"]}) as answer:
        found = await answer.json()
    assert {name: [row["key"] for row in rows] for name, rows in found.items()} == {
        name: ["late"] for name in ("entries", "requests", "charges")
    }
    for path, name in (("/v1/ledger", "entries"), ("/v1/requests", "requests")):
        async with client.get(path, params={"since": found[name][0]["at"]}) as answer:
            assert (await answer.json())[name][0]["n"] == found[name][0]["n"] == 2
        async with client.get(path, params={"since": "2026-11-20T10:00:00"}) as answer:
            assert answer.status == 422
