"""The checks that a copy of payment brings for `verify` and `verify --live`, against the simulator."""

import runpy
from datetime import UTC, datetime
from types import SimpleNamespace

import pytest

from chassis.data import uuid7
from provider.testing import RunningProvider
from quicksand.base.checkout import KIT
from quicksand_payment.gateways.simulator import Provider

CHECKS = runpy.run_path(str(KIT / "services/payment/quicksand_payment/checks/money.py"))
CARD = {"amount_cents": 2900, "currency": "EUR", "payment_token": "tok_ok"}
CAPTURED = """
    INSERT INTO payments (id, partition, version, status, customer, amount_cents, currency, email, refunded_cents)
    VALUES ($1, 0, 1, 'captured', 'ann', 2900, 'EUR', '', 900)
"""


@pytest.fixture
async def payments(database_of):
    database = await database_of("payment")
    async with database.query("primary") as query:
        yield await query.driver()
    await database.close()


async def test_a_missing_part_and_a_charge_without_a_payment_are_found(payments, tmp_path):
    began, good, unrefunded, unknown = datetime.now(UTC), uuid7(), uuid7(), uuid7()
    with RunningProvider(tmp_path) as running:
        async with Provider(running.url, 1) as provider:
            for key in (good, unrefunded, unknown):
                await provider.charge(key, CARD)
            await provider.refund_part(good, None, uuid7(), 900)
        await payments.executemany(CAPTURED, [(good,), (unrefunded,)])
        stack = {"payment": payments}, SimpleNamespace(simulators={"provider": running.url})

        for subjects, wrong in ((None, [unrefunded, unknown]), ([good], []), ([good, unrefunded], [unrefunded])):
            assert [each.key for each in await CHECKS["check_ledger"](*stack, subjects)] == [*map(str, wrong)]
            assert await CHECKS["check_progress"](stack[0], subjects) == []
        assert await CHECKS["check_recent_charges"](*stack, began) == [str(unknown)]
