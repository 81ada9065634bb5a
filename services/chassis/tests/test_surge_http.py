"""Refusals over HTTP: early, with the time to wait, and without a trace."""

import asyncio
from collections.abc import AsyncIterator

import pytest
from chassis_kit import SettingsOf, Sql, eventually
from chassis_shop import ALONE, Answer, Shop, open_shop

from chassis.data.database import Database, Transaction
from chassis.data.ids import uuid7
from chassis.overload.slots import SLOTS
from chassis.schema.maintenance import Maintenance
from quicksand.clients.tokens import Tokens


@pytest.fixture
async def shop(settings: SettingsOf, database: Database, tokens: Tokens) -> AsyncIterator[Shop]:
    async with open_shop(settings(rate_per_second=0.1, rate_burst=3), database, tokens) as shop:
        shop.plan(database)
        yield shop


def refused(answer: Answer, status: int) -> int:
    """The seconds it is told to wait."""
    assert answer.status == status
    assert answer.headers["content-type"] == "application/problem+json"
    assert answer.body["status"] == status
    return int(answer.headers["retry-after"])


async def test_who_asks_too_often_is_told_when_to_come_again_and_others_are_served(shop: Shop, sql: Sql) -> None:
    eager, patient = (shop.tokens.header(f"customer {uuid7()}") for _ in range(2))
    made = [await shop.make(key=str(n), **eager) for n in range(4)]
    assert [answer.status for answer in made[:3]] == [201, 201, 201]
    assert 1 <= refused(made[3], 429) <= 10
    assert await sql.fetchval("SELECT count(*) FROM things") == 3
    assert (await shop.make(**patient)).status == 201


async def test_while_the_outbox_is_too_old_nothing_new_is_begun_and_the_rest_goes_on(shop: Shop, sql: Sql) -> None:
    customer = shop.tokens.header(f"customer {uuid7()}")
    shop.shared.get(Maintenance).backlog_seconds = 31.0
    assert refused(await shop.make(**customer), 503) >= 1
    assert await sql.fetchval("SELECT count(*) FROM things") == 0
    assert (await shop.ask("GET", "/things", headers=customer)).status == 200
    shop.shared.get(Maintenance).backlog_seconds = 0.0
    assert (await shop.make(**customer)).status == 201


async def test_while_what_was_accepted_takes_too_long_nothing_new_is_begun_and_the_rest_goes_on(
    shop: Shop, sql: Sql
) -> None:
    customer = shop.tokens.header(f"customer {uuid7()}")
    shop.queue.stands = True
    assert refused(await shop.make(**customer), 503) >= 1
    assert await sql.fetchval("SELECT count(*) FROM things") == 0
    assert (await shop.ask("PUT", "/things/1", headers=customer)).status == 200
    shop.queue.stands = False
    assert (await shop.make(**customer)).status == 201


@pytest.mark.parametrize(("behind", "at_once"), [(False, SLOTS), (True, 1)])
async def test_few_commands_are_in_their_transactions_at_once_and_one_while_the_consumer_is_behind(
    shop: Shop, database: Database, *, behind: bool, at_once: int
) -> None:
    under_way, most, asked = 0, 0, 3 * SLOTS
    go_on = asyncio.Event()

    async def wait(_: Transaction) -> None:
        nonlocal under_way, most
        under_way += 1
        most = max(most, under_way)
        await go_on.wait()
        under_way -= 1

    async def full() -> bool:
        return under_way == at_once

    shop.plan(database, *[wait] * asked)
    shop.backlog.behind = behind
    customers = [shop.tokens.header(f"customer {uuid7()}") for _ in range(asked)]
    making = [asyncio.create_task(shop.make(path=ALONE, **customer)) for customer in customers]
    await eventually(full)
    assert (await shop.ask("GET", "/things")).status == 200  # nobody waits for the commands
    go_on.set()
    assert {answer.status for answer in await asyncio.gather(*making)} == {201}
    assert most == at_once
