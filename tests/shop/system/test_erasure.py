"""Erasure in the shop's services, with the order of deliveries under the test's control."""

from dataclasses import replace

import pytest

from chassis.personal import ERASED, copies, subjects
from payment import mapping
from payment.handlers import payments
from quicksand.explore import Deliver, Run
from quicksand.system import ResponseError
from quicksand_payment.fakes import FakeProvider
from shop.actions import EMAIL, cancel, decide_at_bank, erase, place, prepare
from shop.fakes import FakeMailer

SERVICES = ("order", "payment", "notification")
TABLES = "SELECT relname FROM pg_class WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace"
BOB = "bob@shop.example"


@pytest.fixture
async def order(system):
    await prepare(system)
    return await place(system, "tok_ok")


async def places(system, text=EMAIL):
    """The tables that have the text in any column."""
    found = set()
    for service in SERVICES:
        for [table] in await system.fetch(service, TABLES):
            rows = str([tuple(row) for row in await system.fetch(service, f"SELECT * FROM {table}")])  # noqa: S608  from the catalog
            found |= {f"{service}.{table}"} if text in rows.lower() else set()
    return found


async def state(system, erasure):
    return await system.user("admin").get(f"/erasures/{erasure}")


async def completed(system, erasure):
    await system.advance(seconds=40)
    found = await state(system, erasure)
    assert (found["status"], found["waiting_for"]) == ("complete", [])
    await system.verify()


async def test_the_address_is_erased_everywhere_and_all_else_stays(system, order):
    body = {"payment_token": "tok_ok", "items": [{"sku": "ticket", "quantity": 1}], "email": BOB}
    await system.user("bob").post("/orders", body)
    await system.settle()
    before = await system.user("ann").post(f"/orders/{order}/cancel")
    await system.settle()
    # An earlier version stored SMTP replies as they were.
    await system.fetch("notification", "UPDATE notifications SET reason = '550 <' || upper(email) || '> unknown'")
    assert len(await places(system)) == 6
    others = await places(system, BOB)

    await completed(system, await erase(system, order))

    assert await places(system) == set()
    assert await places(system, BOB) == others
    assert await system.user("ann").get(f"/orders/{order}") == before | {"email": ERASED}
    [placing] = [request for request, _ in system.sent if request.path == "/orders" and EMAIL.encode() in request.body]
    assert (await system.send(placing))["id"] == order


@pytest.mark.parametrize("is_repeat", [False, True])
async def test_tokens_are_erased_and_a_saved_card_pays_no_more(system, monkeypatch, is_repeat):
    def with_cards(**options):
        monkeypatch.setattr(payments, "to_request", lambda event: replace(mapping.to_request(event), **options))

    await prepare(system)
    with_cards(save_card=True)
    order = await place(system, "tok_ok")
    await system.settle()
    [token] = [each.data["payment_token"] for each in system.events if each.type == "payment.card_saved.v1"]
    if is_repeat:  # of an erasure by an instance of 1.4.0, as the upgrade step says
        with monkeypatch.context() as patch:
            patch.setattr(payments.erasures, "inventory", replace(payments.erasures.inventory, also=()))
            await completed(system, await erase(system, order))
    assert await places(system, token)

    await completed(system, await erase(system, order))

    assert await places(system, token) == await places(system, "tok_ok") == set()
    assert await system.fetch("payment", "SELECT card_digest FROM payments") == [(None,)]
    await place(system, "tok_ok")
    with_cards(payment_token=token, off_session=True)
    with system.paused("order"):
        await system.settle()
    assert system.events[-1].data["reason"] == "not_card_owner"


async def test_the_copies_of_a_deleted_order_are_erased(system, order):
    await system.settle()
    await system.fetch("order", "DELETE FROM orders")
    await completed(system, (await system.user("admin").post("/erasures", {"user": "ann"}))["id"])
    assert await places(system) == set()


async def test_it_waits_for_an_open_saga_and_says_so(system):
    await prepare(system)
    order = await place(system, "tok_3ds")
    erasure = await erase(system, order)
    await system.advance(seconds=10)
    assert f"order: orders {order} has not ended" in (await state(system, erasure))["waiting_for"]

    await decide_at_bank(system, order, confirms=True)
    await system.advance(seconds=30)

    await completed(system, erasure)
    assert [mail.recipient for mail in system.fake(FakeMailer).sent] == [EMAIL]


async def one_round(system):
    """Only the erasure's own events are delivered."""
    await system.fetch("order", "UPDATE chassis_erasures SET due_at = now() WHERE completed_at IS NULL")
    await Run("order", "erasures").run(system.world)
    while heads := [each for each in system.world.broker.heads() if "erasure" in each.label]:
        await Deliver(heads[0].service, heads[0].label).run(system.world)


@pytest.mark.parametrize("rounds_before", range(4))
async def test_a_cancellation_that_its_rounds_overtake_leaves_no_copy(system, order, rounds_before):
    await system.settle()
    erasure = await erase(system, order)
    # Three rounds find the services' fields, the order and its email. The next ones examine, erase and confirm.
    for _ in range(3 + rounds_before):
        await one_round(system)
    await cancel(system, order)
    for _ in range(7):
        await one_round(system)
    assert (await state(system, erasure))["status"] == ("complete" if rounds_before == 3 else "pending")

    await completed(system, erasure)

    assert await places(system) == set()
    assert system.fake(FakeProvider).kept_cents(order) == 0
    assert [mail.recipient for mail in system.fake(FakeMailer).sent] == [EMAIL] * max(1, 3 - rounds_before)


async def test_a_service_that_is_down_is_named_and_waited_for(system, order):
    await system.settle()
    with system.paused("notification"):
        erasure = await erase(system, order)
        await system.advance(hours=3)
        assert (await state(system, erasure))["waiting_for"] == ["notification: its report"]
    await completed(system, erasure)
    assert await places(system) == set()


async def test_many_orders_are_erased_in_batches_and_a_later_one_stays(system, order, monkeypatch):
    monkeypatch.setattr(subjects, "BATCH", 2)
    monkeypatch.setattr(copies, "MAX_RESPONSES", 1)
    for _ in range(4):
        await place(system, "tok_declined")
        await system.settle()
    erasure = await erase(system, order)
    later = await place(system, "tok_ok", email=BOB)

    await completed(system, erasure)

    assert await places(system) == set()
    assert (await system.user("ann").get(f"/orders/{later}"))["email"] == BOB


async def test_an_erasure_that_fails_does_not_stop_another(system, order):
    await system.fetch("order", "ALTER TABLE orders ADD CONSTRAINT valid CHECK (email LIKE '%@%')")
    try:
        failing = await erase(system, order)
        other = await system.user("admin").post("/erasures", {"user": "nobody"})
        await system.advance(seconds=10)
        [pending] = (await system.user("admin").get("/erasures?status=pending"))["erasures"]
    finally:
        await system.fetch("order", "ALTER TABLE orders DROP CONSTRAINT valid")
    assert (pending["id"], pending["has_sagas"], other["has_sagas"]) == (failing, True, False)
    assert "CheckViolationError" in pending["waiting_for"][0]
    await completed(system, failing)


@pytest.mark.parametrize(("caller", "user", "status"), [("ann", "ann", 403), ("admin", "", 422), ("admin", "a\n", 422)])
async def test_a_wrong_request_is_rejected(system, caller, user, status):
    with pytest.raises(ResponseError) as error:
        await system.user(caller).post("/erasures", {"user": user})
    assert error.value.status == status
