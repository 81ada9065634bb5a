"""What the saga relies on in every gateway."""

import asyncio
from contextlib import nullcontext
from datetime import UTC, datetime, timedelta
from functools import partial
from uuid import uuid4

import pytest

from chassis.effects import RateLimitedError, RetryableError
from gateways.proxy import error
from quicksand_payment.gateways.interface import ConflictError, RejectedError

ENDED_UNPAID = ("voided", "declined")
GIVEN_BACK = ("voided", "refunded")


async def at_once(call, count=4):
    """The results of concurrent attempts. One may be told to retry, but none may be rejected."""
    results = await asyncio.gather(*(call() for _ in range(count)), return_exceptions=True)
    assert [each for each in results if isinstance(each, Exception) and not isinstance(each, RetryableError)] == []
    return {each.status for each in results if not isinstance(each, RetryableError)}


async def test_a_card_pays_once_however_often_it_is_charged(order_with):
    order = await order_with("pays")
    charge = await order.charge()

    assert (charge.status, charge.amount_cents, charge.currency) == ("captured", 4500, "EUR")
    assert await order.charge() == await order.look_up() == charge
    assert await order.moves() == (1, 0)


async def test_a_decline_has_a_reason_and_is_final(order_with):
    order = await order_with("declined")
    charge = await order.charge()

    assert charge.status == "declined"
    assert "decline" in charge.decline_reason
    assert (await order.charge()).status == (await order.look_up()).status == "declined"
    assert (await order.void()).status in ENDED_UNPAID
    assert await order.moves() == (0, 0)


async def test_an_unknown_charge_is_not_found_and_can_be_voided(gateway):
    assert await gateway.look_up(uuid4()) is None
    assert (await gateway.void(uuid4())).status == "voided"


async def test_a_refund_is_made_once_however_often_it_is_requested(order_with):
    order = await order_with("pays")
    await order.charge()

    assert [(await call()).status for call in (order.refund, order.refund, order.look_up)] == ["refunded"] * 3
    assert (await order.void()).status in GIVEN_BACK
    assert await order.moves() == (1, 1)


async def disputes_of(order):
    """As the service reads them. `None` means unknown."""
    disputes = (await order.look_up()).disputes
    return await order.gateway.disputes(order.key, order.id) if disputes is None else disputes


async def test_an_undisputed_charge_shows_no_dispute(order_with):
    order = await order_with("pays")
    await order.charge()

    assert await disputes_of(order) in ([], None)


@pytest.mark.needs("disputes")
@pytest.mark.parametrize("result", ["won", "lost"])
async def test_a_dispute_is_shown_and_forbids_a_refund_until_it_is_won(order_with, party, result):
    order = await order_with("pays")
    await order.charge()
    await party.dispute(order.key, "open")

    [dispute] = await disputes_of(order)
    assert (dispute.status, dispute.amount_cents, dispute.blocks_refunds) == ("open", 4500, True)
    with pytest.raises(RejectedError):
        await order.refund()

    await party.dispute(order.key, result)
    assert [(each.id, each.status) for each in await disputes_of(order)] == [(dispute.id, result)]
    with nullcontext() if result == "won" else pytest.raises(RejectedError):
        await order.refund()
    assert await order.moves() == (1, int(result == "won"))


async def test_a_void_gives_captured_money_back(order_with):
    order = await order_with("pays")
    await order.charge()

    assert {(await call()).status for call in (order.void, order.void, order.look_up)} <= {*GIVEN_BACK}
    assert await order.moves() == (1, 1)


@pytest.mark.needs("slow_refund")
@pytest.mark.parametrize("command", ["refund", "void"])
async def test_a_pending_refund_is_not_started_again(order_with, command):
    order = await order_with("slow_refund")
    await order.charge()

    assert (await getattr(order, command)()).status == "refund_pending"
    await getattr(order, command)()
    assert await order.moves() == (1, 1)


async def test_3d_secure_tells_what_the_customer_must_do_and_can_be_voided(order_with):
    order = await order_with("challenged")
    charge = await order.charge()

    assert charge.status == "requires_action"
    assert charge.action.url or charge.action.client_secret
    assert await order.charge() == await order.look_up() == charge
    assert (await order.void()).status == "voided"
    assert (await order.charge()).status in ENDED_UNPAID
    assert await order.moves() == (0, 0)


@pytest.mark.needs("authentication")
@pytest.mark.parametrize(("passed", "status", "captures"), [(True, "captured", 1), (False, "declined", 0)])
async def test_the_customers_answer_decides(order_with, party, passed, status, captures):
    order = await order_with("challenged")
    assert await party.authenticate(await order.charge(), passed=passed)

    assert (await order.look_up()).status == status
    assert await order.moves() == (captures, 0)


@pytest.mark.needs("authentication")
async def test_the_customer_cannot_pay_after_a_void(order_with, party):
    order = await order_with("challenged")
    charge = await order.charge()
    await order.void()

    assert not await party.authenticate(charge, passed=True)
    assert await order.moves() == (0, 0)


@pytest.mark.needs("authentication")
async def test_a_void_that_the_customer_overtakes_refunds(order_with, party, proxy):
    order = await order_with("challenged")
    charge = await order.charge()
    proxy.overtake("", lambda: party.authenticate(charge, passed=True))

    assert (await order.void()).status in GIVEN_BACK
    assert await order.moves() == (1, 1)


async def test_a_charge_whose_responses_are_lost_takes_the_money_once(order_with, proxy):
    order = await order_with("pays")
    for _ in range(2):  # the creation, then the confirmation
        proxy.lose_response("")
        with pytest.raises(RetryableError):
            await order.step()
        if (charge := await order.step()).status != "created":
            break

    assert charge.status == "captured"
    assert await order.moves() == (1, 0)


@pytest.mark.parametrize("command", ["refund", "void"])
async def test_a_refund_whose_response_is_lost_is_made_once(order_with, proxy, command):
    order = await order_with("pays")
    await order.charge()
    proxy.lose_response("")
    with pytest.raises(RetryableError):
        await getattr(order, command)()

    assert (await getattr(order, command)()).status in GIVEN_BACK
    assert await order.moves() == (1, 1)


@pytest.mark.parametrize(("then", "moves"), [("charge", (1, 0)), ("void", (0, 0))])
async def test_a_charge_that_arrives_after_its_timeout_takes_nothing_more(order_with, party, proxy, then, moves):
    order, arrived = await order_with("pays"), asyncio.get_running_loop().create_future()
    proxy.stall(party.taking, arrived)
    attempt = asyncio.create_task(order.charge())
    deliver = await arrived
    attempt.cancel()
    with pytest.raises(asyncio.CancelledError):
        await attempt

    await getattr(order, then)()
    await deliver()
    assert await order.moves() == moves


@pytest.mark.needs("idempotency")
async def test_concurrent_attempts_move_the_money_once(order_with):
    order = await order_with("pays")

    assert await at_once(order.charge) == {"captured"}
    assert await at_once(order.refund) == {"refunded"}
    assert await order.moves() == (1, 1)


@pytest.mark.needs("idempotency")
async def test_an_order_whose_id_a_restore_has_lost_is_not_charged_again(order_with):
    order = await order_with("pays")
    charge = await order.charge()
    order.id = None

    assert await order.charge() == charge
    assert await order.moves() == (1, 0)


@pytest.mark.needs("idempotency", "search")
async def test_after_a_restore_another_card_pays_nothing_and_another_amount_is_a_conflict(order_with, party):
    order = await order_with("pays")
    charge = await order.charge()

    order.id, order.body["payment_token"] = None, await party.token("challenged")
    assert await order.charge() == charge
    order.id, order.body["amount_cents"] = None, 4600
    with pytest.raises(ConflictError, match=r"earlier charge .* of 45\.00 EUR"):
        await order.charge()
    assert await order.moves() == (1, 0)


async def test_a_saved_card_pays_off_session_again_and_again(order_with):
    first = await order_with("pays", save_card=True)
    token = (await first.charge()).saved_card
    assert (await first.look_up()).saved_card == token

    for _ in range(2):
        later = await order_with("pays", payment_token=token, off_session=True)
        charge = await later.charge()
        assert (charge.status, charge.saved_card, await later.moves()) == ("captured", None, (1, 0))


@pytest.mark.parametrize(("card", "save_card"), [("pays", False), ("declined", True), ("challenged", True)])
async def test_a_card_is_saved_only_on_request_and_once_it_has_paid(order_with, card, save_card):
    order = await order_with(card, **({"save_card": True} if save_card else {}))

    assert (await order.charge()).saved_card is None


async def test_a_card_that_was_not_saved_does_not_pay_off_session(order_with):
    order = await order_with("pays", off_session=True)
    try:
        status = (await order.charge()).status
    except RejectedError:
        status = "declined"  # as the service takes it

    assert (status, await order.moves()) == ("declined", (0, 0))


@pytest.mark.needs("authentication")
@pytest.mark.parametrize(("answer", "status"), [(True, "captured"), (False, "declined"), (None, "voided")])
async def test_an_off_session_charge_waits_for_the_confirmation_that_the_bank_wants(order_with, party, answer, status):
    first = await order_with("challenged_later", save_card=True)
    if (charge := await first.charge()).action:
        await party.authenticate(charge, passed=True)
    later = await order_with("pays", payment_token=(await first.look_up()).saved_card, off_session=True)

    charge = await later.charge()
    assert charge.status == "requires_action"
    assert await later.charge() == await later.look_up() == charge
    if answer is not None:
        assert await party.authenticate(charge, passed=answer)
    assert (await (later.void() if answer is None else later.look_up())).status == status
    assert await later.moves() == (int(status == "captured"), 0)


@pytest.mark.parametrize("command", ["refund", "void"])
async def test_each_part_is_refunded_once_and_then_the_rest(order_with, command):
    order, first, second = await order_with("pays", 2900), uuid4(), uuid4()
    await order.charge()
    for refund_id in (first, first, second, first):
        charge = await order.refund_part(refund_id, 900)

    assert charge == await order.look_up()
    assert charge.status == "captured"
    assert {id_: (part.status, part.amount_cents) for id_, part in charge.parts.items()} == dict.fromkeys(
        (first, second), ("succeeded", 900)
    )
    assert await order.refunded() == [900, 900]
    assert (await getattr(order, command)()).status in GIVEN_BACK
    assert await order.refunded() == [900, 900, 1100]


async def test_no_more_than_the_charge_is_refunded(order_with):
    order, first = await order_with("pays", 2900), uuid4()
    await order.charge()
    await order.refund_part(first, 900)

    for refund_id, cents in ((uuid4(), 2001), (first, 901)):
        with pytest.raises(RejectedError):
            await order.refund_part(refund_id, cents)
    assert (await order.refund_part(uuid4(), 2000)).status == (await order.refund()).status == "refunded"
    with pytest.raises(RejectedError):
        await order.refund_part(uuid4(), 1)
    assert (await order.refund_part(first, 900)).status == "refunded"
    assert await order.refunded() == [900, 2000]


@pytest.mark.parametrize("card", ["declined", "challenged"])
async def test_no_part_of_an_unpaid_charge_is_refunded(order_with, card):
    order = await order_with(card)
    await order.charge()

    with pytest.raises(RejectedError):
        await order.refund_part(uuid4(), 900)


async def test_a_part_whose_response_is_lost_is_refunded_once(order_with, proxy):
    order, refund_id = await order_with("pays"), uuid4()
    await order.charge()
    proxy.lose_response("")
    with pytest.raises(RetryableError):
        await order.refund_part(refund_id, 900)

    assert (await order.refund_part(refund_id, 900)).parts[refund_id].status == "succeeded"
    assert await order.refunded() == [900]


@pytest.mark.needs("idempotency")
async def test_concurrent_attempts_refund_a_part_once(order_with):
    order = await order_with("pays")
    await order.charge()

    assert await at_once(partial(order.refund_part, uuid4(), 900)) == {"captured"}
    assert await order.refunded() == [900]


@pytest.mark.needs("slow_refund")
async def test_a_pending_part_is_not_started_again_and_counts_against_the_charge(order_with):
    order, refund_id = await order_with("slow_refund"), uuid4()
    await order.charge()

    assert (await order.refund_part(refund_id, 4000)).parts[refund_id].status == "pending"
    assert [*(await order.refund_part(refund_id, 4000)).parts] == [refund_id]
    with pytest.raises(RejectedError):
        await order.refund_part(uuid4(), 501)


async def test_the_ledger_names_each_partial_refund(order_with, gateway):
    first_day, order, refund_id = datetime.now(UTC).date(), await order_with("pays"), uuid4()
    await order.charge()
    await order.refund_part(refund_id, 900)
    await order.refund()

    days = {first_day, datetime.now(UTC).date()}
    entries = [entry for day in days async for page in gateway.pages(day) for entry in page]
    refunds = [entry for entry in entries if (entry.key, entry.kind) == (str(order.key), "refund")]
    assert sorted((entry.amount_cents, entry.part) for entry in refunds) == [(900, str(refund_id)), (3600, None)]


@pytest.mark.parametrize("status", [429, 500, 503])
async def test_an_outage_is_no_outcome(order_with, proxy, status):
    order = await order_with("pays")
    await order.step()
    proxy.outage = lambda: error(status)

    for call in (order.step, order.void, order.refund, order.look_up):
        with pytest.raises(RateLimitedError if status == 429 else RetryableError):
            await call()


@pytest.mark.needs("any_currency")
@pytest.mark.parametrize("currency", ["JPY", "ISK", "MGA", "KWD"])
async def test_amounts_come_back_in_the_units_of_iso_4217(order_with, currency):
    order = await order_with("pays", 500_000, currency)
    charge = await order.charge()

    assert (charge.status, charge.amount_cents, charge.currency) == ("captured", 500_000, currency)


async def test_the_ledger_has_each_move_on_one_day_oldest_first(order_with, gateway):
    first_day = datetime.now(UTC).date()
    kept, refunded, declined = [await order_with(card) for card in ("pays", "pays", "declined")]
    for order in (kept, refunded, declined):
        await order.charge()
    await refunded.refund()

    days = sorted({first_day - timedelta(days=1), first_day, datetime.now(UTC).date()})
    entries = [entry for day in days async for page in gateway.pages(day) for entry in page]
    ours = {str(order.key): name for name, order in {"kept": kept, "refunded": refunded, "declined": declined}.items()}
    moves = [entry for entry in entries if entry.key in ours and entry.kind in ("capture", "refund")]

    assert sorted((ours[entry.key], entry.kind) for entry in moves) == [
        ("kept", "capture"),
        ("refunded", "capture"),
        ("refunded", "refund"),
    ]
    assert {(entry.amount_cents, entry.currency) for entry in moves} == {(4500, "EUR")}
    assert [entry.at for entry in entries] == sorted(entry.at for entry in entries)
