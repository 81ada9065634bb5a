"""What the saga relies on in a gateway that makes holds, and saves cards without a charge."""

from datetime import UTC, datetime, timedelta
from functools import partial
from uuid import uuid4

import pytest

from chassis.effects import RetryableError
from gateways.test_contract import ENDED_UNPAID, GIVEN_BACK, at_once
from outside.waiting import eventually
from quicksand_payment.gateways.interface import ConflictError, RejectedError
from quicksand_payment_ops.ledger import Ledger
from quicksand_payment_ops.providers import Providers


@pytest.fixture
async def held(order_with):
    order = await order_with("pays", call="hold")
    await order.charge()
    return order


@pytest.fixture
def card_with(order_with):
    return partial(order_with, amount_cents=0, currency="XXX", call="save_card", save_card=True)


async def books(order):
    """What `verify` finds the provider to hold, and to keep."""
    ledger = Ledger(await order.party.entries(order.key))
    return sum(ledger.held.values()), sum(ledger.kept.values())


async def test_a_hold_takes_nothing_and_says_how_long_it_lasts(held):
    charge = await held.charge()

    assert (charge.status, charge.amount_cents, charge.held_cents) == ("authorized", 4500, 4500)
    assert timedelta(days=4) < charge.held_until - datetime.now(UTC) < timedelta(days=31)
    assert (await held.look_up(), await books(held)) == (charge, (4500, 0))
    with pytest.raises(RejectedError):
        await held.refund()


@pytest.mark.parametrize("cents", [1600, 4500])
async def test_a_hold_is_captured_once_and_its_rest_is_released(held, cents):
    for call in (partial(held.capture, cents), partial(held.capture, 900), held.look_up, held.charge):
        charge = await call()
        assert (charge.status, charge.amount_cents, charge.held_cents) == ("captured", cents, 4500)
        assert charge.returned_cents == 0
    assert await books(held) == (0, cents)


async def test_no_more_than_the_hold_is_captured(held):
    with pytest.raises(RejectedError):
        await held.capture(4501)
    assert (await held.capture(4500)).status == "captured"


async def test_a_void_releases_a_hold_without_a_refund_and_a_late_capture_takes_nothing(held):
    assert (await held.void()).status == (await held.void()).status == "voided"
    assert (await held.capture(1600)).status in ENDED_UNPAID
    assert (await held.moves(), await books(held)) == ((0, 0), (0, 0))


@pytest.mark.parametrize("command", ["void", "refund"])
async def test_only_what_was_captured_is_refunded(held, command):
    await held.capture(1600)
    await held.refund_part(uuid4(), 600)
    with pytest.raises(RejectedError):
        await held.refund_part(uuid4(), 1001)

    assert (await getattr(held, command)()).status in GIVEN_BACK
    assert (await held.refunded(), await books(held)) == ([600, 1000], (0, 0))


async def test_a_capture_whose_response_is_lost_is_made_once(held, proxy):
    proxy.lose_response("/capture")
    with pytest.raises(RetryableError):
        await held.capture(1600)

    assert ((await held.capture(1600)).status, await books(held)) == ("captured", (0, 1600))


@pytest.mark.needs("stripe")
async def test_a_void_that_a_capture_overtakes_refunds(held, proxy):
    proxy.overtake("/cancel", partial(held.capture, 1600))

    assert ((await held.void()).status, await held.refunded()) == ("refunded", [1600])


@pytest.mark.needs("idempotency")
async def test_concurrent_attempts_capture_once(held):
    assert await at_once(partial(held.capture, 1600)) == {"captured"}
    assert await books(held) == (0, 1600)


@pytest.mark.needs("idempotency", "search")
async def test_after_a_restore_a_hold_is_adopted_but_not_as_a_charge(held):
    await held.capture(1600)

    held.id = None
    assert (await held.charge()).amount_cents == 1600
    held.id, held.call = None, "charge"
    with pytest.raises(ConflictError):
        await held.charge()


@pytest.mark.needs("http")
async def test_reconcile_releases_a_hold(held, party, session):
    account = getattr(party, "account", None)
    providers = Providers(session, "" if account else party.url, account)
    assert (await Ledger.read(providers)).held[str(held.key), "EUR"] == 4500

    await providers.release(held.key)

    assert (await held.moves(), await books(held)) == ((0, 0), (0, 0))


async def test_a_hold_can_be_declined(order_with):
    order = await order_with("declined", call="hold")

    assert ((await order.charge()).status, await books(order)) == ("declined", (0, 0))


@pytest.mark.needs("authentication")
async def test_a_hold_waits_for_3d_secure(order_with, party):
    order = await order_with("challenged", call="hold")

    assert await party.authenticate(await order.charge(), passed=True)
    assert ((await order.look_up()).status, await books(order)) == ("authorized", (4500, 0))


@pytest.mark.needs("expiry")
async def test_a_hold_that_nobody_captures_expires(order_with):
    order = await order_with("expiring", call="hold")
    assert (await order.charge()).status == "authorized"

    await eventually(order.look_up, lambda charge: charge.status == "expired")

    assert (await order.capture(1600)).status == (await order.void()).status == "expired"
    assert await books(order) == (0, 0)


async def test_a_hold_can_save_its_card(order_with):
    token = (await (await order_with("pays", call="hold", save_card=True)).charge()).saved_card

    assert (await (await order_with("pays", payment_token=token, off_session=True)).charge()).status == "captured"


async def test_a_card_is_saved_without_a_charge_and_takes_a_hold(card_with, order_with):
    card = await card_with("pays")
    saved = await card.charge()
    assert (saved.status, await card.charge(), await card.look_up()) == ("saved", saved, saved)
    assert ((await card.void()).status, await card.party.entries(card.key)) == ("saved", [])

    later = await order_with("pays", call="hold", payment_token=saved.saved_card, off_session=True)
    assert ((await later.charge()).status, (await later.capture(1600)).status) == ("authorized", "captured")


async def test_a_declined_card_is_not_saved(card_with):
    card = await card_with("unsavable")

    for charge in (await card.charge(), await card.look_up()):
        assert (charge.status, charge.saved_card) == ("declined", None)


async def test_saving_a_card_can_need_3d_secure_and_can_be_voided(card_with):
    card = await card_with("challenged")
    charge = await card.charge()

    assert (charge.status, charge.saved_card) == ("requires_action", None)
    assert charge.action.url or charge.action.client_secret
    assert (await card.void()).status == "voided"
