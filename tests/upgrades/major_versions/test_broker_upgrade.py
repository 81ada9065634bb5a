"""A native stack moves to other series of RabbitMQ: by a jump to a new, empty broker, and series by series."""

import asyncio
import os
import signal
import subprocess
from collections.abc import Iterator, Mapping
from pathlib import Path

import aio_pika
import aiohttp
import pytest

from major_versions.brokers import rabbitmq
from outside.bus import address
from outside.shop import Shop, fresh
from outside.waiting import eventually
from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.clients.tokens import Tokens
from quicksand.dev.stacks import lock_stack
from quicksand.runtimes.native import NativeStack, free_base
from quicksand.stack import remembered
from quicksand.topology.management import Management

NAME = "ageing-broker"
QUICKSAND = (str(PYTHON), "-m", "quicksand")
UP = ("up", "--runtime", "native", "--set", "order.QS_ORDER_TTL_SECONDS=3600")
UPGRADE = (*UP, "--upgrade", "rabbitmq")
PARTITIONS = 5
PENDING = "SELECT count(*) FROM orders WHERE status = 'pending'"
UNPUBLISHED = "SELECT count(*) FROM outbox WHERE published_at IS NULL"
LOST_AT = "SELECT lost_at FROM chassis_recovery"
# An event in a day that is due to be dropped, as after ten days of downtime. No contract has its type.
OLD_DAY = """
    SELECT make_day('outbox', current_date - 10);
    INSERT INTO outbox (id, shard, type, subject, sequence, data, correlation_id, published_at)
    VALUES (day_floor(current_date - 10), 0, 'old', gen_random_uuid(), 1, '{}', gen_random_uuid(), current_date - 10)
"""


def quicksand(*arguments: str, broker: Mapping[str, str] | None = None, status: int = 0) -> str:
    """Run the command on the stack, and return all that it printed."""
    variables = {**os.environ, **(broker or {}), "STACK": NAME}
    done = subprocess.run(
        [*QUICKSAND, *arguments], cwd=CHECKOUT, env=variables, capture_output=True, text=True, check=False
    )
    print(arguments, done.stdout, done.stderr)
    assert done.returncode == status
    return done.stdout + done.stderr


def killed_at(line: str, *arguments: str, broker: Mapping[str, str]) -> None:
    """Run the command, and kill it when it prints this."""
    variables = {**os.environ, **broker, "STACK": NAME}
    with subprocess.Popen([*QUICKSAND, *arguments], env=variables, stdout=subprocess.PIPE, text=True) as command:
        assert command.stdout
        assert any(line in printed for printed in command.stdout)
        command.kill()
    assert command.returncode == -signal.SIGKILL


def api(stack: NativeStack) -> Management:
    return Management(stack.url("rabbitmq"), "topology", stack.secret("topology"))


def disabled_flags(stack: NativeStack) -> set[str]:
    flags = api(stack).get("feature-flags")
    return {flag["name"] for flag in flags if (flag["state"], flag["stability"]) == ("disabled", "stable")}


async def becomes_zero(stack: NativeStack, query: str) -> None:
    await eventually(lambda: asyncio.to_thread(stack.sql, query, "orders"), "0".__eq__, seconds=120, poll_seconds=1)


async def leave_in_queues(stack: NativeStack) -> None:
    """Stop payment, and place orders until each of its queues holds some."""
    stack.stop("payment")
    async with aiohttp.ClientSession() as session:
        shop = Shop(session, stack.url("edge"), Tokens.load(NAME))
        sku, partitions = await shop.stock_up(), stack.sql("SELECT count(*) FROM partitions", "orders")
        while stack.sql("SELECT count(DISTINCT partition) FROM orders", "orders") != partitions:
            await shop.placed(fresh("customer"), {sku: 1})
    await becomes_zero(stack, UNPUBLISHED)


async def dead_letter_one(stack: NativeStack) -> None:
    """Make the broker move an event to payment's dead-letter queue."""
    async with await aio_pika.connect(address(stack, "payment", "orders")) as connection:
        channel = await connection.channel()
        async with (await channel.get_queue("payment.p00")).iterator() as messages:
            await (await anext(messages)).reject()
        await eventually(lambda: channel.get_queue("payment.dead"), lambda dead: dead.declaration_result.message_count)


@pytest.fixture
def empty() -> Iterator[NativeStack]:
    """A stack without data, which the test starts."""
    stack = NativeStack(NAME)
    with lock_stack(stack, "NAME in this file"):
        stack.down(volumes=True)
        yield stack
        stack.down(volumes=True)
        remembered.deleted(NAME, named=True)


async def test_a_jump_from_3_10_to_4_loses_no_event(empty: NativeStack, tmp_path: Path) -> None:
    stack, four, data = empty, rabbitmq("4.2.5", tmp_path), empty.layout.data("rabbitmq")
    quicksand(*UP, "--base-port", str(free_base()))
    assert api(stack).get("overview")["rabbitmq_version"].startswith("3.10."), "this test needs Debian 12's RabbitMQ"
    quicksand("partitions", "--count", str(PARTITIONS))
    await leave_in_queues(stack)
    await dead_letter_one(stack)
    stack.close()
    stack.sql(OLD_DAY, "orders")
    stack.sql("UPDATE outbox SET created_at = created_at - interval '40 days'", "orders")
    quicksand("down")

    for later in (rabbitmq("3.13.7", tmp_path), four):  # up to 4.0, the log of a refusal ends differently
        assert "quicksand up --upgrade rabbitmq" in quicksand(*UP, broker=later, status=1)
    said = quicksand(*UPGRADE, broker=four, status=1)
    assert "any event of order that still waits for payment" in said
    assert f"--confirm {NAME}" in said
    assert [each.name for each in data.glob("mnesia*")] == ["mnesia"]

    stack.sql("UPDATE outbox SET created_at = created_at + interval '40 days'", "orders")
    killed_at("rabbitmq starts empty", *UPGRADE, broker=four)
    assert "declaring the queues" in quicksand(*UP, broker=four)

    assert api(stack).get("overview")["rabbitmq_version"] == "4.2.5"
    [kept] = data.glob("mnesia-until-*")
    assert any(kept.rglob("*.wal"))
    assert stack.sql("SELECT drop_day('outbox', current_date - 10)", "orders") == "f"
    assert stack.sql("DELETE FROM outbox WHERE type = 'old'", "orders") == "DELETE 1"
    await becomes_zero(stack, PENDING)
    assert stack.sql("SELECT DISTINCT status FROM orders", "orders") == "confirmed"
    quicksand("verify", "--wait", "120")
    assert "nothing to do" in quicksand(*UPGRADE, broker=four)
    assert "has no undo" in quicksand(*UP, "--undo-upgrade", "rabbitmq", broker=four, status=1)


async def test_series_by_series_the_queues_stay(empty: NativeStack, tmp_path: Path) -> None:
    stack = empty
    first, second, third = (rabbitmq(version, tmp_path) for version in ("3.12.13", "3.13.7", "4.1.3"))
    quicksand(*UP, "--base-port", str(free_base()), broker=first)
    await leave_in_queues(stack)

    quicksand(*UP, broker=second)
    assert "nothing to do" in quicksand(*UP, broker=second)
    assert "message_containers" in disabled_flags(stack)
    quicksand(*UP, broker=first)  # the way back
    quicksand(*UP, broker=second)
    assert "message_containers" in quicksand(*UP, broker=third)

    assert api(stack).get("overview")["rabbitmq_version"] == "4.1.3"
    assert "rabbitmq_4.1.0" in disabled_flags(stack)
    await becomes_zero(stack, PENDING)
    assert stack.sql(LOST_AT, "orders") == ""
    quicksand("verify", "--wait", "120")
