"""A whole stack with QS_PROVIDER=stripe, against localstripe. Its teardown verifies the invariants."""

import asyncio
import json
import os
from datetime import UTC, datetime
from functools import partial

import pytest

from gateways.order import Order
from gateways.parties import Localstripe
from outside.books import open_books
from outside.shop import Shop
from outside.waiting import eventually
from quicksand.base.checkout import PYTHON
from quicksand.clients.tokens import Tokens
from quicksand.dev.stacks import verified_stack
from quicksand_payment.gateways.interface import Action, Charge

pytestmark = pytest.mark.long

SECRET = "whsec_stack"


@pytest.fixture(scope="session")
def stripe(session, tmp_path_factory):
    with Localstripe.running(tmp_path_factory.mktemp("localstripe")) as url:
        yield Localstripe(url, session)


@pytest.fixture(scope="module")
def stripe_stack(stripe):
    payment = {
        "QS_PROVIDER": "stripe",
        "QS_STRIPE_API_BASE": stripe.url,
        "QS_STRIPE_API_KEY": stripe.api_key(),
        "QS_WEBHOOK_SECRET": SECRET,
        "QS_EFFECT_TIMEOUT_SECONDS": "10",
        "QS_EFFECT_LEASE_SECONDS": "15",
        "QS_PROVIDER_POLL_SECONDS": "3600",  # so that only a webhook can end a wait
        "QS_LOG_LEVEL": "debug",
    }
    with pytest.MonkeyPatch.context() as shell:
        shell.setenv("TEST_STACK", f"{os.environ.get('TEST_STACK', 'tests')}-stripe")
        shell.setenv("STRIPE_LEDGER_URL", stripe.url)
        shell.setenv("STRIPE_LEDGER_KEY", stripe.api_key())
        with verified_stack("", lambda stack, _: stack.up(settings={"payment": payment}, patroni=False)) as stack:
            yield stack


@pytest.fixture(scope="module")
async def shop(stripe_stack, stripe, session):
    shop = Shop(session, stripe_stack.url("edge"), Tokens.load(stripe_stack.name))
    await stripe.send_webhooks(f"{stripe_stack.url('edge')}/payments/webhooks", SECRET)
    await shop.opened()
    return shop


@pytest.fixture(scope="module")
async def books(stripe_stack):
    async with open_books(stripe_stack) as books:
        yield books


@pytest.fixture
def place(shop, stripe, customer, sku):
    async def placed(card):
        return await shop.placed(customer, {sku: 1}, token=await stripe.token(card))

    return placed


@pytest.fixture
def challenged(shop, customer, place):
    """Makes an order that waits for 3-D Secure. Returns its id, and the charge as its client knows it."""

    async def make():
        id_ = await place("challenged")
        order = await eventually(lambda: shop.order(customer, id_), lambda order: order["action"])
        action = Action(**order["action"])
        return id_, Charge(status="requires_action", id=action.client_secret.partition("_secret_")[0], action=action)

    return make


async def run(*words, **variables):
    """The exit status of a module, and its stdout followed by its stderr."""
    output = {"stdout": asyncio.subprocess.PIPE, "stderr": asyncio.subprocess.PIPE}
    process = await asyncio.create_subprocess_exec(PYTHON, "-m", *words, env=os.environ | variables, **output)
    stdout, stderr = await process.communicate()
    return process.returncode, (stdout + stderr).decode()


async def quicksand(stack, *words, **variables):
    return await run("quicksand", *words, "--stack", stack.name, **variables)


async def test_an_order_is_paid_then_cancelled_and_refunded(shop, stripe, customer, place):
    id_ = await place("pays")
    assert (await shop.ended(customer, id_))["status"] == "confirmed"
    assert await stripe.moves(id_) == (1, 0)

    await shop.cancelled(customer, id_)
    await shop.payment_is(customer, id_, "refunded")
    assert await stripe.moves(id_) == (1, 1)


async def test_a_declined_card_and_an_unknown_token_cancel_the_order(shop, customer, sku, place):
    ids = await place("declined"), await shop.placed(customer, {sku: 1}, token="pm_unknown")

    assert [(await shop.ended(customer, id_))["reason"] for id_ in ids] == ["payment_declined", "payment_rejected"]


async def test_a_webhook_confirms_the_order_after_3d_secure(shop, stripe, customer, challenged):
    id_, charge = await challenged()
    assert await stripe.authenticate(charge, passed=True)

    order = await shop.ended(customer, id_)
    assert (order["status"], order["action"]) == ("confirmed", None)


async def test_an_order_that_is_cancelled_during_3d_secure_cannot_be_paid(shop, stripe, customer, challenged):
    id_, charge = await challenged()
    await shop.cancelled(customer, id_)
    await shop.payment_is(customer, id_, "voided")

    assert not await stripe.authenticate(charge, passed=True)


async def test_orders_that_are_cancelled_during_their_charge_keep_no_money(shop, stripe, customer, place):
    orders = []
    for delay_seconds in (0, 0.02, 0.05, 0.1, 0.2):
        orders.append(await place("pays"))
        await asyncio.sleep(delay_seconds)  # so that the cancellations meet different steps
        await shop.cancelled(customer, orders[-1])

    for id_ in orders:
        payment = partial(shop.payment, customer, id_)
        await eventually(payment, lambda found: found and found["status"] in ("voided", "refunded"))
        assert await stripe.moves(id_) in ((0, 0), (1, 1))


async def test_verify_reads_stripes_ledger_and_says_what_it_cannot_check(stripe_stack, shop, customer, place):
    await shop.ended(customer, await place("pays"))
    status, said = await quicksand(stripe_stack, "verify", "--wait", "60", "--json")
    report, _ = json.JSONDecoder().raw_decode(said)  # progress on stderr may follow
    invariants = {each["name"]: each for each in report["invariants"]}

    assert status == 0, said
    assert invariants["money"]["counts"]["captured"] > 0
    assert not invariants["charges"]["checked"]
    status, said = await quicksand(stripe_stack, "verify", "--live", "--wait", "60")
    assert (status, " 0 captured" in said) == (0, False), said
    for command in ("verify", "reconcile"):
        status, said = await quicksand(stripe_stack, command, STRIPE_LEDGER_KEY="")
        assert (status, "set STRIPE_LEDGER_KEY" in said) == (2, True), said


async def test_the_settlement_finds_no_difference(stripe_stack, shop, customer, place):
    day = str(datetime.now(UTC).date())
    await shop.ended(customer, await place("pays"))
    _, settings = await quicksand(stripe_stack, "env", "payment", "--json")
    status, said = await run("payment", "settle", day, **json.loads(settings))

    assert status == 0, said
    assert f"{day} theirs capture" in said


async def test_the_log_has_no_secret(stripe_stack, stripe, shop, customer, challenged):
    id_, charge = await challenged()
    await shop.cancelled(customer, id_)
    await shop.payment_is(customer, id_, "voided")
    _, log = await quicksand(stripe_stack, "logs", "payment", "--lines", "100000")

    assert '"service": "payment"' in log
    assert [each for each in (stripe.api_key(), SECRET, charge.action.client_secret) if each in log] == []


async def test_reconcile_refunds_an_order_that_a_restore_has_lost(stripe_stack, stripe, shop, books, tmp_path):
    body = {"amount_cents": 4500, "currency": "EUR", "payment_token": await stripe.token("pays")}
    async with stripe.gateway(stripe.url) as gateway:
        gateway.stack = await books.value("payments", "SELECT CAST(name AS text) FROM stack")
        await (lost := Order(gateway, stripe, body)).charge()
    try:
        status, said = await quicksand(stripe_stack, "verify", "--wait", "60")
        assert (status, str(lost.key) in said) == (1, True), said
        status, said = await quicksand(stripe_stack, "verify", "--live")
        assert (status, str(lost.key) in said) == (1, True), said
        status, said = await quicksand(stripe_stack, "reconcile")
        assert (status, "45.00 EUR were taken; to be paid back" in said) == (1, True), said
        assert await lost.moves() == (1, 0)

        status, said = await quicksand(stripe_stack, "reconcile", "--apply")
        assert (status, await lost.moves()) == (0, (1, 1)), said
        (explained := tmp_path / "lost.txt").write_text(f"{lost.key}\n")
        status, said = await quicksand(stripe_stack, "verify", "--explained-in", explained)
        assert status == 0, said
    finally:  # the teardown's verify has no explanation
        await stripe.api(f"payment_intents/{lost.id}", {"metadata[quicksand_order_id]": ""})
