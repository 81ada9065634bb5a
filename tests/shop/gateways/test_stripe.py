"""What only Stripe's API needs: two steps, replayed errors, its units. Also the ledger of `verify` and `reconcile`."""

import json
import logging
import traceback
from dataclasses import replace
from datetime import UTC, datetime
from types import SimpleNamespace
from unittest.mock import AsyncMock
from urllib.parse import parse_qs, parse_qsl
from uuid import UUID, uuid4

import pytest
from aiohttp import web

from chassis.data import uuid7
from chassis.effects import RetryableError
from chassis.runtime.settings import SecretFile
from gateways.proxy import error, search_result
from quicksand.base.errors import StackError
from quicksand_payment.gateways import stripe as stripe_gateway
from quicksand_payment.gateways.interface import ConflictError, Note, RejectedError
from quicksand_payment_ops import stripe_account
from quicksand_payment_ops.stripe_account import StripeAccount

pytestmark = pytest.mark.needs("stripe")

PERFORMED = pytest.mark.parametrize("performed", [False, True], ids=["not performed", "performed"])


async def status_at_stripe(order):
    return (await order.party.api(f"payment_intents/{order.id}"))["status"]


async def kinds(order):
    return [entry["kind"] for entry in await order.party.entries(order.key)]


async def test_no_money_moves_before_the_id_is_known(order_with):
    order = await order_with("pays")
    charge = await order.step()

    assert (charge.status, charge.action) == ("created", None)
    assert (await order.look_up()).status == "created"
    assert await kinds(order) == []


@PERFORMED
@pytest.mark.parametrize("request_", ["/payment_intents", "/confirm"])
async def test_a_charge_gets_past_a_replayed_500(order_with, proxy, request_, performed):
    order = await order_with("pays")
    proxy.fail(request_, performed=performed)
    with pytest.raises(RetryableError):
        await order.charge()

    assert (await order.charge()).status == "captured"
    assert await order.moves() == (1, 0)


@PERFORMED
async def test_a_refund_gets_past_a_replayed_500(order_with, proxy, performed):
    order = await order_with("pays")
    await order.charge()
    proxy.fail("/refunds", performed=performed)
    with pytest.raises(RetryableError):
        await order.refund()

    assert (await order.refund()).status == "refunded"
    assert await order.moves() == (1, 1)


@pytest.mark.parametrize("performed", ["at once", "later", "never"])
async def test_a_partial_refund_waits_for_the_outcome_of_a_500(order_with, party, proxy, performed):
    order, refund_id = await order_with("pays"), uuid4()
    await order.charge()
    proxy.fail("/refunds", performed=performed == "at once")
    for _ in range(1 if performed == "at once" else 2):
        with pytest.raises(RetryableError, match="500"):
            await order.refund_part(refund_id, 900)
    if performed == "later":
        await party.api("refunds", dict(parse_qsl(proxy.posts("/refunds")[0].body)))
    elif performed == "never":
        proxy.expire_keys()

    assert (await order.refund_part(refund_id, 900)).parts[refund_id].status == "succeeded"
    assert await order.refunded() == [900]


async def test_a_partial_refund_is_not_made_again_after_its_key_has_expired(order_with, proxy):
    order, refund_id = await order_with("pays"), uuid4()
    await order.charge()
    for _ in range(2):
        await order.refund_part(refund_id, 900)
        proxy.expire_keys()

    assert await order.refunded() == [900]


@pytest.mark.needs("editing")
async def test_a_partial_refund_that_fails_is_counted_and_made_again(order_with, party):
    order, refund_id = await order_with("pays"), uuid4()
    await order.charge()
    await order.refund_part(refund_id, 900)
    await party.api(f"refunds/{(await party.refunds(order.id))[0]['id']}", {"status": "failed"})

    for charge, status in ((await order.look_up(), "failed"), (await order.refund_part(refund_id, 900), "succeeded")):
        assert (charge.status, charge.parts[refund_id].status, charge.parts[refund_id].failures) == (
            "captured",
            status,
            1,
        )
    assert await order.refunded() == [900]


async def test_the_ledger_of_verify_has_more_refunds_than_an_expanded_list(order_with):
    order = await order_with("pays")
    await order.charge()
    for _ in range(12):
        await order.refund_part(uuid4(), 100)

    assert await order.refunded() == [100] * 12


async def test_a_card_is_saved_for_a_customer_and_charged_off_session(order_with, proxy):
    first = await order_with("pays", save_card=True)
    customer, card = (token := (await first.charge()).saved_card).split("/")
    await (await order_with("pays", payment_token=token, off_session=True)).charge()

    saving, later = [parse_qs(each.body) for each in proxy.posts("/payment_intents")]
    assert (saving["customer"], saving["setup_future_usage"]) == ([customer], ["off_session"])
    assert (later["customer"], later["payment_method"], later.get("setup_future_usage")) == ([customer], [card], None)
    assert [each.body.lower() for each in proxy.posts("/confirm")] == ["", "off_session=true"]


def subject_of(hours_ago):
    return UUID(int=uuid7().int - (hours_ago * 3_600_000 << 80))


def searches(proxy):
    return sum(each.path.endswith("/search") for each in proxy.seen)


@pytest.mark.parametrize(
    "key", [lambda: subject_of(13), lambda: subject_of(-13), uuid4], ids=["old", "future", "no time"]
)
@pytest.mark.parametrize(("card", "status", "captures"), [("pays", "captured", 1), ("declined", "declined", 0)])
@pytest.mark.needs("search")
async def test_a_restore_after_the_keys_have_expired_finds_the_earlier_charge(
    order_with, proxy, key, card, status, captures
):
    order = await order_with(card)
    order.key = key()
    await order.charge()
    earlier, order.id = order.id, None
    proxy.expire_keys()

    assert ((await order.charge()).status, order.id) == (status, earlier)
    assert await order.moves() == (captures, 0)


@pytest.mark.needs("search")
async def test_the_search_prefers_the_intent_that_has_taken_money(order_with, party, proxy):
    order = await order_with("pays")
    for is_paid in (False, True, False):
        order.id = None
        await (order.charge() if is_paid else order.step())
        proxy.expire_keys()
    order.id = None
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(stripe_gateway, "RECENT_SECONDS", 0)
        assert (await order.charge()).status == "captured"

    assert await order.moves() == (1, 0)


@pytest.mark.needs("search")
@pytest.mark.parametrize("hours_ago", [1, 13])
async def test_a_void_after_a_restore_refunds_the_earlier_charge(order_with, hours_ago):
    order = await order_with("pays")
    order.key = subject_of(hours_ago)
    await order.charge()
    order.id = None

    assert (await order.void()).status == "refunded"
    assert await order.moves() == (1, 1)


async def test_a_recent_subject_is_not_searched_for(order_with, proxy):
    order = await order_with("pays")
    order.key = subject_of(11)

    assert ((await order.charge()).status, searches(proxy)) == ("captured", 0)


@pytest.mark.needs("idempotency")
async def test_while_the_search_lags_the_idempotency_key_finds_the_charge(order_with, party, proxy):
    order, proxy.search = await order_with("pays"), lambda: search_result([])
    order.key = subject_of(13)
    proxy.fail("/payment_intents", performed=False)
    with pytest.raises(RetryableError):
        await order.charge()
    charge = await order.charge()

    order.id = None
    assert await order.charge() == charge
    order.id, order.body["payment_token"] = None, await party.token("pays")
    with pytest.raises(RetryableError, match="not searchable yet"):
        await order.charge()
    assert await order.moves() == (1, 0)


@pytest.mark.parametrize(
    ("status", "raised"), [(400, ConflictError), (403, RetryableError), (429, RetryableError), (500, RetryableError)]
)
async def test_a_failed_search_neither_charges_nor_voids(order_with, party, proxy, status, raised):
    order, proxy.search = await order_with("pays"), lambda: error(status)
    order.key = subject_of(13)

    for call in (order.charge, order.void):
        with pytest.raises(raised, match="QS_STRIPE_SEARCH=false" if status == 400 else str(status)):
            await call()
    assert proxy.posts("") == []
    async with party.gateway(proxy.url, search=False) as order.gateway:
        assert (await order.charge()).status == "captured"


@pytest.mark.needs("idempotency")
@pytest.mark.parametrize(
    "message",
    ["The search feature is temporarily unavailable in your region.", "search feature unavailable for merchant"],
)
async def test_an_account_without_search_charges_an_old_subject_only_with_the_setting(
    order_with, party, proxy, message
):
    order, proxy.search = await order_with("pays"), lambda: error(400, message)
    order.key = subject_of(13)
    with pytest.raises(ConflictError, match="QS_STRIPE_SEARCH=false that a restore can charge twice"):
        await order.charge()

    order.gateway._settings = order.gateway._settings.model_copy(update={"search": False})
    assert (await order.void()).status == "voided"
    assert (await order.charge()).status == "captured"
    order.id, order.body["payment_token"] = None, await party.token("pays")
    with pytest.raises(ConflictError, match="other parameters"):
        await order.charge()
    assert await order.moves() == (1, 0)


@pytest.mark.needs("idempotency")
async def test_two_refunds_under_different_keys_give_the_money_back_once(order_with, proxy):
    order = await order_with("pays")
    await order.charge()
    proxy.overtake("/refunds", lambda: order.party.api("refunds", {"payment_intent": order.id}))

    assert (await order.refund()).status == "refunded"
    assert await order.moves() == (1, 1)


@PERFORMED
async def test_a_decline_is_reported_only_once_the_intent_is_cancelled(order_with, proxy, performed):
    order = await order_with("declined")
    proxy.fail("/cancel", performed=performed)
    with pytest.raises(RetryableError):
        await order.charge()

    assert (await order.charge()).status == "declined"
    assert await status_at_stripe(order) == "canceled"


async def test_a_rejected_confirmation_cancels_the_intent(order_with, proxy):
    order = await order_with("pays")
    proxy.reject("/confirm")

    with pytest.raises(RejectedError):
        await order.charge()
    assert await status_at_stripe(order) == "canceled"


@pytest.mark.needs("authentication")
async def test_a_failed_authentication_cancels_the_intent(order_with, party):
    order = await order_with("challenged")
    await party.authenticate(await order.charge(), passed=False)
    assert await kinds(order) == ["open"]

    assert (await order.look_up()).decline_reason == "payment_intent_authentication_failure"
    assert await status_at_stripe(order) == "canceled"
    assert await kinds(order) == ["decline"]


@pytest.mark.needs("idempotency")
async def test_a_declined_intent_that_is_paid_with_another_card_first_is_captured(order_with, party, proxy):
    order, other_card = await order_with("declined"), {"payment_method": await party.token("pays")}
    proxy.overtake("/cancel", lambda: party.api(f"payment_intents/{order.id}/confirm", other_card))

    assert (await order.charge()).status == "captured"


async def test_a_confirmation_that_a_void_overtakes_takes_nothing(order_with, proxy):
    order = await order_with("pays")
    proxy.overtake("/confirm", order.void)

    assert (await order.charge()).status == "declined"
    assert await order.moves() == (0, 0)


async def test_a_void_that_a_confirmation_overtakes_refunds(order_with, proxy):
    order = await order_with("pays")
    await order.step()
    proxy.overtake("/cancel", order.step)

    assert (await order.void()).status == "refunded"
    assert await order.moves() == (1, 1)


@pytest.mark.needs("editing")
async def test_a_void_waits_for_the_outcome_of_processing(order_with, party):
    order = await order_with("pays")
    await order.charge()
    charge = f"charges/{(await party.api(f'payment_intents/{order.id}'))['latest_charge']['id']}"
    await party.api(charge, {"status": "pending"})

    assert (await order.charge()).status == (await order.look_up()).status == "processing"
    with pytest.raises(RetryableError, match="while it is processing") as raised:
        await order.void()
    assert raised.value.alive
    await party.api(charge, {"status": "succeeded"})
    assert (await order.void()).status == "refunded"


@pytest.mark.needs("editing")
async def test_a_refund_that_fails_later_is_counted_and_made_again(order_with, party, proxy):
    order = await order_with("pays")
    await order.charge()
    await order.refund()
    (refund,) = await party.refunds(order.id)

    await party.api(f"refunds/{refund['id']}", {"status": "pending"})
    assert (await order.refund()).status == "refund_pending"
    assert (await kinds(order), await party.account.keeps(party.session, order.id)) == (["capture"], False)

    await party.api(f"refunds/{refund['id']}", {"status": "failed"})
    failed = await order.look_up()
    assert (failed.status, failed.failed_refunds) == ("refund_failed", 1)
    assert (await kinds(order), await party.account.keeps(party.session, order.id)) == (["capture"], True)

    again = await order.refund()
    assert (again.status, again.failed_refunds) == ("refunded", 1)
    assert await kinds(order) == ["capture", "refund"]
    assert len({each.headers["Idempotency-Key"] for each in proxy.posts("/refunds")}) == 2


@pytest.mark.needs("idempotency")
async def test_after_a_partial_refund_by_a_person_the_rest_is_refunded(order_with, party):
    order = await order_with("pays")
    await order.charge()
    await party.api("refunds", {"payment_intent": order.id, "amount": "500"})
    assert ((await order.look_up()).status, await kinds(order)) == ("captured", ["capture", "other_refund"])

    assert (await order.refund()).status == "refunded"
    assert sorted(refund["amount"] for refund in await party.refunds(order.id)) == [500, 4000]
    assert await kinds(order) == ["capture", "refund"]


async def test_a_persons_refund_gets_the_orders_id_so_that_its_webhooks_are_read(order_with, party, proxy):
    order = await order_with("pays")
    await order.charge()
    path = f"refunds/{(await party.api('refunds', {'payment_intent': order.id}))['id']}"
    proxy.fail(path, performed=False)
    with pytest.raises(RetryableError):
        await order.refund()

    for _ in range(2):
        assert (await order.refund()).status == "refunded"

    event = {"id": "evt_1", "created": 1, "type": "refund.failed", "data": {"object": await party.api(path)}}
    assert order.gateway.sender.read({}, json.dumps(event).encode()).subject == order.key
    assert len(proxy.posts(path)) == 2
    assert await order.moves() == (1, 1)


async def test_a_payment_that_was_paid_back_outside_of_stripe_counts_as_refunded(order_with, party, proxy):
    order = await order_with("pays")
    await order.charge()
    proxy.reject("/refunds")  # as for a disputed charge
    with pytest.raises(RejectedError):
        await order.refund()

    await party.api(f"payment_intents/{order.id}", {"metadata[quicksand_paid_back]": "lost dispute"})

    assert (await order.refund()).status == (await order.void()).status == (await order.look_up()).status == "refunded"
    await party.account.refund(party.session, order.id)
    assert (await kinds(order), await party.refunds(order.id)) == (["capture", "refund"], [])


async def test_a_note_of_a_repayment_stops_every_refund_of_the_whole_charge(order_with, gateway, party):
    order = await order_with("pays")
    await order.charge()
    notes = {uuid4(): Note(how="repaid", part_cents=900, repaid_cents=900), uuid4(): Note(how="retry", part_cents=1)}
    for id_, note in notes.items():
        await gateway.add_notes(order.key, order.id, {id_: note})

    assert (await order.refund()).notes == (await order.void()).notes == (await order.look_up()).notes == notes
    with pytest.raises(StackError, match="repaid"):
        await party.account.refund(party.session, order.id)
    assert await party.refunds(order.id) == []


@pytest.mark.parametrize(
    ("code", "reason"),
    [
        ("insufficient_funds", "insufficient_funds"),
        *((code, "generic_decline") for code in ("fraudulent", "lost_card", "merchant_blacklist", "stolen_card")),
    ],
)
async def test_a_customer_is_not_told_that_a_card_is_flagged(gateway, proxy, code, reason):
    intent = {"id": "pi_1", "object": "payment_intent", "status": "canceled", "amount": 100, "currency": "eur"}
    proxy.outage = lambda: web.json_response(intent | {"last_payment_error": {"decline_code": code}})

    assert (await gateway.look_up(uuid4(), "pi_1")).decline_reason == reason


async def test_without_a_return_url_the_client_gets_the_secret(order_with, proxy):
    order = await order_with("challenged")
    action = (await order.charge()).action

    assert action.url is None
    assert action.client_secret.startswith(f"{order.id}_secret_")
    assert parse_qs(proxy.posts("/payment_intents")[0].body)["automatic_payment_methods[allow_redirects]"] == ["never"]


@pytest.mark.needs("editing")
async def test_with_a_return_url_the_client_gets_the_banks_page(order_with, party, proxy):
    order, bank = await order_with("challenged"), "https://bank.example/challenge"
    async with party.gateway(proxy.url, return_url="https://shop.example/orders/{order_id}") as order.gateway:
        await order.charge()
        await party.api(f"payment_intents/{order.id}", {"next_action[redirect_to_url][url]": bank})
        assert (await order.look_up()).action.url == bank

    assert parse_qs(proxy.posts("/confirm")[0].body) == {"return_url": [f"https://shop.example/orders/{order.key}"]}


async def test_a_token_of_the_simulator_is_rejected(order_with):
    order = await order_with("pays")
    order.body["payment_token"] = "tok_ok"

    with pytest.raises(RejectedError):
        await order.charge()


@pytest.mark.parametrize("id_", [None, "ch_0123"])
async def test_a_payment_from_before_the_switch_is_not_called_refunded(gateway, proxy, id_):
    with pytest.raises(RejectedError, match="not made at Stripe"):
        await gateway.refund(uuid4(), id_)
    with pytest.raises(RejectedError, match="not made at Stripe"):
        await gateway.void(uuid4(), "ch_0123")
    assert await gateway.look_up(uuid4(), id_) is None
    assert [each for each in proxy.seen if not each.path.endswith("/search")] == []


@pytest.mark.needs("any_currency")
@pytest.mark.parametrize(
    ("currency", "at_stripe"),
    [("EUR", 500_000), ("JPY", 500_000), ("HUF", 500_000), ("ISK", 50_000_000), ("UGX", 50_000_000), ("MGA", 5000)],
)
async def test_amounts_are_sent_in_stripes_units(order_with, party, currency, at_stripe):
    order = await order_with("pays", 500_000, currency)
    await order.charge()

    assert (await party.api(f"payment_intents/{order.id}"))["amount"] == at_stripe
    assert [entry["amount_cents"] for entry in await party.entries(order.key)] == [500_000]


@pytest.mark.parametrize(
    ("units", "currency", "written"), [(500_050, "MGA", "5000.50 MGA"), (5000, "IQD", "5.000 IQD")]
)
async def test_an_amount_that_stripe_cannot_express_is_not_rounded(order_with, proxy, units, currency, written):
    order = await order_with("pays", units, currency)

    with pytest.raises(RejectedError, match=written):
        await order.charge()
    assert proxy.seen == []


@pytest.mark.parametrize("status", [401, 403])
async def test_a_wrong_key_is_no_decline_and_is_never_logged(order_with, party, proxy, caplog, status):
    order, key = await order_with("pays"), party.api_key()
    proxy.outage = lambda: error(status, f"Invalid API Key provided: {key}")
    caplog.set_level(logging.DEBUG)

    with pytest.raises(RetryableError, match="stripe_api_key") as of_gateway:
        await order.charge()
    account = StripeAccount(proxy.url, key, "order")
    with pytest.raises(StackError, match="STRIPE_LEDGER_KEY") as of_tools:
        await account.keeps(party.session, "pi_0123")
    tracebacks = [line for raised in (of_gateway, of_tools) for line in traceback.format_exception(raised.value)]
    assert key not in f"{tracebacks} {caplog.text} {account}"


async def test_reconciles_refund_waits_for_the_rate_limit(order_with, party, proxy):
    order = await order_with("pays")
    await order.charge()
    for _ in range(2):
        proxy.reject("/refunds", 429)

    await StripeAccount(proxy.url, party.api_key(), "order").refund(party.session, order.id)

    assert [each.body for each in proxy.posts("/refunds")] == [f"payment_intent={order.id}"] * 3
    assert await order.moves() == (1, 1)


@pytest.mark.parametrize("status", [200, 404, 502])
async def test_a_page_that_is_not_stripes_is_no_outcome(order_with, proxy, status):
    order = await order_with("pays")
    proxy.outage = lambda: web.Response(status=status, text="<h1>proxy</h1>")

    with pytest.raises(RetryableError):
        await order.charge()
    assert len(proxy.seen) == 1  # the library does not retry


async def test_a_replaced_key_file_is_used_at_once(order_with, party, proxy, tmp_path):
    (file := tmp_path / "stripe_api_key").write_text("sk_test_old\n")
    order = await order_with("pays")
    async with party.gateway(proxy.url, api_key=SecretFile(file)) as order.gateway:
        file.write_text(party.api_key())
        await order.charge()

    assert {each.headers["Authorization"] for each in proxy.seen} == {f"Bearer {party.api_key()}"}


async def test_no_telemetry_is_sent(order_with, proxy):
    await (await order_with("pays")).charge()

    for each in proxy.seen:
        assert "X-Stripe-Client-Telemetry" not in each.headers
        assert json.loads(each.headers["X-Stripe-Client-User-Agent"]).keys().isdisjoint({"platform", "telemetry_id"})


@pytest.mark.needs("editing")
async def test_the_settlements_ledger_names_a_pending_refund(order_with, gateway, party):
    first_day, order = datetime.now(UTC).date(), await order_with("pays")
    await order.charge()
    await order.refund()
    await party.api(f"refunds/{(await party.refunds(order.id))[0]['id']}", {"status": "pending"})

    days = {first_day, datetime.now(UTC).date()}
    entries = [each for day in days async for page in gateway.pages(day) for each in page]
    assert sorted(each.kind for each in entries if each.key == str(order.key)) == ["capture", "refund_pending"]


async def test_the_settlements_ledger_names_a_hold_that_can_still_be_captured(order_with, gateway):
    first_day, holds = datetime.now(UTC).date(), [await order_with("pays", call="hold") for _ in range(3)]
    for hold in holds:
        await hold.charge()
    await holds[1].capture(1600)
    await holds[2].void()

    days = {first_day, datetime.now(UTC).date()}
    entries = [each for day in days async for page in gateway.pages(day) for each in page]
    kinds = [[each.kind for each in entries if each.key == str(hold.key)] for hold in holds]
    assert kinds == [["open"], ["capture"], []]


async def test_both_ledgers_read_all_pages_and_leave_other_payments_out(order_with, gateway, party, monkeypatch):
    for module in (stripe_gateway, stripe_account):
        monkeypatch.setattr(module, "PAGE", 2)
    first_day, orders = datetime.now(UTC).date(), [await order_with("pays") for _ in range(3)]
    for order in orders:
        await order.charge()
    foreign = {"amount": "777", "currency": "eur", "payment_method": await party.token("pays"), "confirm": "true"}
    no_redirects = {"automatic_payment_methods[enabled]": "true", "automatic_payment_methods[allow_redirects]": "never"}
    await party.api("refunds", {"payment_intent": (await party.api("payment_intents", foreign | no_redirects))["id"]})

    days = {first_day, datetime.now(UTC).date()}
    settled = [entry.model_dump() for day in days async for page in gateway.pages(day) for entry in page]
    verified = [entry async for page in party.account.ledger_pages(party.session) for entry in page]
    for entries in (settled, verified):
        assert [sum(entry["key"] == str(order.key) for entry in entries) for order in orders] == [1, 1, 1]
        assert 777 not in {entry["amount_cents"] for entry in entries}


async def test_another_stacks_account_is_not_reconciled(order_with, party, monkeypatch):
    await (order := await order_with("pays")).charge()
    monkeypatch.setenv("STRIPE_LEDGER_URL", party.url)
    monkeypatch.setenv("STRIPE_LEDGER_KEY", party.api_key())

    def account_with(latest):
        payments = SimpleNamespace(fetchval=AsyncMock(return_value=latest))
        return stripe_account.account_of(payments, party.session, to_refund=True)

    assert await account_with(order.id) == party.account
    for latest, advice in (("pi_3Unknown", "use this stack's key"), (None, "unset STRIPE_LEDGER_KEY")):
        with pytest.raises(StackError, match=advice):
            await account_with(latest)


@pytest.mark.parametrize("made_by", ["another", None])
@pytest.mark.parametrize(("call", "repair"), [("charge", "refund"), ("hold", "release")])
async def test_reconcile_leaves_an_intent_that_does_not_name_its_stack(order_with, party, made_by, call, repair):
    order = await order_with("pays", call=call)
    order.gateway.stack = made_by
    before = await order.charge()

    with pytest.raises(StackError, match="does not name this stack"):
        await getattr(replace(party.account, stack="ours"), repair)(party.session, order.id)
    assert (await order.look_up()).status == before.status


async def test_reconcile_refunds_once(order_with, party):
    order = await order_with("pays")
    await order.charge()
    for _ in range(2):
        await party.account.refund(party.session, order.id)

    assert await order.moves() == (1, 1)
