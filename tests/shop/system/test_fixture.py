"""The fixture `system`, with the shop's services."""

import asyncio
import socket
from datetime import UTC, datetime, timedelta

import pytest

from chassis.effects import RetryableError
from order.events import PaymentVoided
from order.models import Order
from quicksand.base.errors import StackError
from quicksand.explore import Call, Deliver, LateRequest, LateResponse, Redeliver
from quicksand.system import ResponseError, ViolationError
from quicksand_payment.fakes import FakeProvider
from shop.actions import cancel, place, prepare
from shop.fakes import FakeMailer

PLACED = Deliver("payment", "order.placed #1")


@pytest.fixture
async def order(system):
    await prepare(system)
    return await place(system, "tok_ok")


async def status(system, service):
    return [row[0] for row in await system.fetch(service, f"SELECT status FROM {service}s")]  # noqa: S608  a constant


async def run(system, *steps):
    for step in steps:
        assert await step.run(system.world), step


async def test_nothing_happens_until_the_system_settles(system, order):
    assert await status(system, "payment") == []
    await system.verify()
    assert [event.type for event in system.events] == [
        *("order.placed.v1", "payment.captured.v1", "order.confirmed.v1", "notification.sent.v1")
    ]
    assert len(system.fake(FakeMailer).sent) == 1
    assert "captured" in str(await system.user("ann").get(f"/orders/{order}/timeline"))  # by queries to its peers


async def test_python_postgres_and_periodic_jobs_share_the_virtual_time(system, order):
    with system.paused("payment"):
        await system.advance(minutes=10)
    [[now]] = await system.fetch("order", "SELECT now()")
    assert now == system.now == datetime.now(UTC)
    placed, cancelled, *_ = system.events
    assert timedelta(seconds=120) <= cancelled.time - placed.time < timedelta(seconds=122)


async def test_concurrent_requests_take_turns(system, order):
    results = await asyncio.gather(*(place(system, "tok_ok") for _ in range(5)), return_exceptions=True)
    assert [each.status for each in results if isinstance(each, ResponseError)] == [409, 409]


@pytest.mark.parametrize(("fault", "rows"), [("crash before commit", []), ("crash after commit", ["pending"])])
async def test_an_event_comes_again_after_a_crash(system, order, fault, rows):
    await run(system, Deliver("payment", "order.placed #1", fault))
    assert await status(system, "payment") == rows
    await run(system, PLACED, Redeliver("payment", "order.placed #1"))
    assert len(await system.fetch("payment", "SELECT FROM effects")) == 1


async def test_an_event_overtakes_only_those_of_other_subjects(system, order):
    await cancel(system, order)
    await place(system, "tok_ok")
    assert not await Deliver("payment", "order.cancelled #1").run(system.world)
    await run(system, Deliver("payment", "order.placed #2, order.placed #1, order.cancelled #1"))
    assert sorted(await status(system, "payment")) == ["pending", "voiding"]


@pytest.mark.parametrize(
    ("fault", "late", "cents", "payment"),
    [
        ("request lost", None, [0, 0], "pending"),
        ("response lost", None, [500, 500], "pending"),
        ("crash before commit", None, [500, 500], "pending"),
        ("request delayed", LateRequest, [0, 500], "pending"),
        ("response delayed", LateResponse, [500, 500], "captured"),
    ],
)
async def test_the_faults_of_a_call(system, order, fault, late, cents, payment):
    await run(system, PLACED, Call("payment", "charge #1", fault))
    before = system.fake(FakeProvider).kept_cents(order)
    await run(system, *([late("payment", "charge #1")] if late else []))
    assert [before, system.fake(FakeProvider).kept_cents(order)] == cents
    assert await status(system, "payment") == [payment]


async def test_a_call_without_a_fake_fails_the_test(system, order):
    system.world.host.fakes._fakes.clear()
    with pytest.raises(
        StackError, match=r"payment has called Provider\.charge, which has no fake, and nothing was sent"
    ):
        await system.settle()


async def test_no_connection_leaves_the_process(system, order):
    class Leaking(FakeProvider):
        async def charge(self, *_):
            await asyncio.open_connection(*server.getsockname())

    system.use(Leaking())
    with socket.create_server(("127.0.0.1", 0)) as server:
        with pytest.raises(StackError, match=r"payment has tried to connect to 127\.0\.0\.1"):
            await system.settle()
        server.settimeout(0)
        with pytest.raises(BlockingIOError):
            server.accept()


async def test_an_effect_that_keeps_failing_is_a_violation_until_its_retry_succeeds(system, order):
    class Down(FakeMailer):
        async def send(self, _):
            raise RetryableError("down")

    system.use(Down())
    with pytest.raises(ViolationError, match="The effect mail keeps failing in notification\n  RetryableError: down"):
        await system.verify()
    system.use(FakeMailer())
    await system.advance(seconds=2)
    await system.verify()


async def test_a_call_that_hangs_is_a_violation(system, order):
    class Hanging(FakeProvider):
        async def charge(self, *_):
            await asyncio.Event().wait()

    system.use(Hanging())
    await run(system, PLACED)
    system.world.step_seconds = 0.2
    with pytest.raises(ViolationError, match="A step of payment does not end"):
        await system.settle()


async def test_a_dead_letter_is_a_violation(system, order):
    system.publish(PaymentVoided(subject=order))
    with pytest.raises(ViolationError, match=r"dead-lettered in order\n.*PaymentVoided is impossible in state pending"):
        await system.verify()


async def test_a_500_names_its_exception_and_its_line(system, order, monkeypatch):
    monkeypatch.setattr(Order, "apply", lambda *_: 1 / 0)
    with pytest.raises(ResponseError, match=r"500 ZeroDivisionError: .* \(tests/shop/system/test_fixture.py:\d+\)"):
        await cancel(system, order)
    with pytest.raises(ViolationError, match="A route of order responds 500"):
        await system.verify()


async def test_mistakes_get_a_sentence(system):
    with pytest.raises(StackError, match="no service 'orders': choose from order, "), system.paused("orders"):
        pass
    with pytest.raises(StackError, match="no response while order is paused"), system.paused("order"):
        await system.user("ann").get("/orders")
    with pytest.raises(StackError, match="no service has the path /ordersx"):
        await system.user("ann").get("/ordersx")
    with pytest.raises(StackError, match="object fakes nothing"):
        system.use(object())
    with pytest.raises(ValueError, match="time cannot go back"):
        await system.advance(seconds=-1)
