"""A payment that waits for its customer or a refund: webhooks and polls lead to a check, and the check moves it."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import get_args

import pytest
from prometheus_client import REGISTRY
from sqlalchemy import text

from chassis.data import ParkError
from chassis.effects import EffectSettings, RetryableError, effect_guard, request
from chassis.testing import apply_outcome, attempt_at, emitted, fire, requests, uuid7
from chassis.webhooks import Delivery
from quicksand_payment import api, metrics
from quicksand_payment.core.calls import ChargeCard, CheckCharge, RefundCharge, VoidCharge
from quicksand_payment.core.effects import ProviderCall
from quicksand_payment.core.handlers import check_charge, handle_request, timers
from quicksand_payment.core.inputs import ActionRequired, CancelRequested, ChargeVoided
from quicksand_payment.core.polling import Waiting
from quicksand_payment.gateways.interface import Charge, Dispute, RejectedError
from quicksand_payment.gateways.simulator import Provider
from quicksand_payment.models import Payment, Status

GUARD = effect_guard("provider", EffectSettings())
CARD = ChargeCard(amount_cents=9, currency="EUR", payment_token="tok_ok")


class Responding(Provider):
    """Responds to every call with this charge, and notes the id that it was given."""

    def __init__(self, **charge):
        self.response, self.ids = Charge(**charge), []

    async def charge(self, key, body, id_=None):
        return await self.void(key, id_)

    async def void(self, key, id_=None):
        self.ids.append(id_)
        return self.response

    refund = void


CHECKER = ProviderCall(CheckCharge, Responding(status="processing"), GUARD)


async def given(transaction, status, provider_id="ch_1"):
    payment = Payment(id=uuid7(), partition=1, status=status, provider_id=provider_id, customer="ann", amount_cents=9)
    payment.currency = "EUR"
    transaction.create(payment)
    await transaction.prepare()
    return payment


async def checked(transaction, payment, charge, check=None, checker=CHECKER):
    attempt = replace(attempt_at(payment.id), payload=(check or CheckCharge()).model_dump_json())
    await apply_outcome(transaction, checker, attempt, charge)


def effects(transaction):
    return [each.effect for each in requests(transaction)]


async def test_an_impossible_status_of_the_charge_is_parked(transaction):
    with pytest.raises(ParkError, match="impossible in state captured: the provider shows the charge as declined"):
        await checked(transaction, await given(transaction, "captured"), Charge(status="declined"))


async def test_polls_back_off_until_the_customer_has_confirmed(transaction):
    payment = await given(transaction, "pending", provider_id=None)
    await apply_outcome(
        transaction, ProviderCall(ChargeCard, None, GUARD), attempt_at(payment.id), ActionRequired("ch_2", None)
    )

    for seconds in (5, 10, 20, 20):
        assert await fire(transaction, timers, after=timedelta(seconds=seconds - 1)) == []
        assert await fire(transaction, timers, after=timedelta(seconds=1)) == ["poll"]
        check = effects(transaction)[-1]
        assert (check.provider_id, check.trigger) == ("ch_2", "poll")
        await checked(transaction, payment, Charge(status="requires_action"), check)
    await checked(transaction, payment, Charge(status="captured"), CheckCharge(trigger="webhook"))
    await fire(transaction, timers, after=timedelta(days=1))

    assert len(effects(transaction)) == 4
    assert [event.type for event in emitted(transaction)] == ["payment.action_required.v1", "payment.captured.v1"]


async def test_an_unconfirmed_charge_is_declined_only_after_its_void(transaction):
    payment, waiting = await given(transaction, "requires_action"), Charge(status="requires_action")
    checker = ProviderCall(CheckCharge, None, GUARD, Waiting(action_ttl_seconds=30, void_unconfirmed=True))

    await checked(transaction, payment, waiting, CheckCharge(polls=1000))  # by default it waits for a cancellation
    await checked(transaction, payment, waiting, CheckCharge(polls=2), checker)  # after 15 s
    assert payment.status == "requires_action"
    await checked(transaction, payment, waiting, CheckCharge(polls=3), checker)  # after 35 s
    assert (effects(transaction), emitted(transaction)) == ([VoidCharge(provider_id="ch_1")], [])
    await apply_outcome(transaction, ProviderCall(VoidCharge, None, GUARD), attempt_at(payment.id), ChargeVoided())

    [declined] = emitted(transaction)
    assert (declined.type, declined.event.reason) == ("payment.declined.v1", "not_confirmed")


@pytest.mark.parametrize("theirs", [Charge(status="refund_pending"), None], ids=["pending", "unknown"])
async def test_a_refund_that_never_ends_is_parked_after_two_weeks_and_a_replay_can_end_it(transaction, theirs):
    payment = await given(transaction, "refund_pending")
    day_13, day_15 = CheckCharge(polls=230), CheckCharge(polls=262)

    await checked(transaction, payment, theirs, day_13)
    await checked(transaction, payment, theirs, day_15)
    [day_15] = effects(transaction)
    with pytest.raises(ParkError, match="has been refund_pending for 14 days"):
        await checked(transaction, payment, theirs, day_15)
    await checked(transaction, payment, Charge(status="refunded"), day_15)

    assert payment.status == "refunded"


async def test_a_dispute_is_polled_for_months(transaction):
    payment, dispute = await given(transaction, "refunding"), Dispute(id="dp_1", status="open", amount_cents=9)
    for _ in range(2):
        await checked(transaction, payment, Charge(status="captured", disputes=[dispute]), CheckCharge(polls=2000))

    assert await fire(transaction, timers, after=timedelta(hours=2)) == ["poll"]
    assert [effect.kind for effect in effects(transaction)] == ["check"]


async def test_a_rejected_check_ends_so_that_a_void_does_not_wait_behind_it(transaction):
    class Rejecting(Responding):
        async def look_up(self, key, id_=None):
            raise RejectedError("no")

    payment = await given(transaction, "requires_action")
    outcome = await ProviderCall(CheckCharge, Rejecting(status="processing"), GUARD).perform(
        CheckCharge(), attempt_at(payment.id)
    )
    await checked(transaction, payment, outcome)

    assert await fire(transaction, timers, after=timedelta(seconds=5)) == ["poll"]


@pytest.mark.parametrize("status", ["refunded", "voided"])
async def test_a_rejected_check_is_parked_if_its_webhook_may_be_the_only_notice_of_a_failed_refund(transaction, status):
    payment, check = await given(transaction, status), CheckCharge(provider_id="ch_1", trigger="webhook")
    await checked(transaction, payment, None, CheckCharge(trigger="webhook"))  # it was never charged
    await checked(transaction, payment, Charge(status=status), check)
    assert effects(transaction) == []
    await checked(transaction, payment, None, check)
    with pytest.raises(ParkError, match="ch_1 cannot be read"):
        await checked(transaction, payment, None, *effects(transaction))


async def test_an_update_is_counted_by_what_revealed_it(transaction):
    def counts():
        return [REGISTRY.get_sample_value("payment_updates_total", {"trigger": each}) for each in ("webhook", "poll")]

    payment, (webhooks, polls) = await given(transaction, "requires_action"), counts()
    await checked(transaction, payment, Charge(status="requires_action"))
    await checked(transaction, payment, Charge(status="captured"), CheckCharge(trigger="webhook"))
    metrics.count(transaction)
    assert counts() == [webhooks + 1, polls]


@pytest.mark.parametrize("status", [None, *get_args(Status)])
async def test_a_webhook_changes_nothing_but_requests_a_check(transaction, status):
    payment = status and await given(transaction, status)
    subject = payment.id if payment else uuid7()

    await check_charge(Delivery("1", datetime.now(UTC), "charge.updated", subject, {"status": "captured"}), transaction)

    nothing_to_learn = status in (None, "pending", "captured", "declined")
    check = CheckCharge(provider_id="ch_1", trigger="webhook", is_unpaid=status == "requires_action")
    assert effects(transaction) == ([] if nothing_to_learn else [check])
    assert (payment and payment.status, emitted(transaction)) == (status, [])


async def test_the_providers_id_is_stored_before_money_can_be_taken_and_is_used_for_the_void(transaction):
    payment, provider = await given(transaction, "pending", provider_id=None), Responding(status="created", id="pi_1")
    charger, attempt = ProviderCall(ChargeCard, provider, GUARD), attempt_at(payment.id)

    await apply_outcome(transaction, charger, attempt, await charger.perform(CARD, attempt))
    [confirm] = effects(transaction)
    with pytest.raises(RetryableError, match="still created"):
        await charger.perform(confirm, attempt)
    await handle_request(CancelRequested(subject=payment.id), transaction)

    assert provider.ids == [None, "pi_1"]
    assert effects(transaction)[-1] == VoidCharge(provider_id="pi_1")


@pytest.mark.parametrize("effect", [VoidCharge(), RefundCharge()])
@pytest.mark.parametrize("theirs", ["created", "processing", "requires_action", "captured"])
async def test_a_compensation_is_retried_while_the_provider_has_or_may_take_the_money(effect, theirs):
    with pytest.raises(RetryableError, match=f"still {theirs}"):
        await ProviderCall(type(effect), Responding(status=theirs), GUARD).perform(effect, attempt_at(uuid7()))


async def test_the_third_failed_refund_is_recorded_and_then_parked(transaction):
    payment, charge = await given(transaction, "refund_pending"), Charge(status="refund_failed", failed_refunds=3)
    await checked(transaction, payment, charge)
    assert (payment.status, payment.owed_cents) == ("refunding", 9)
    assert effects(transaction) == [CheckCharge(provider_id="ch_1", is_final=True)]

    with pytest.raises(ParkError, match=f"resolve-refund {payment.id} 9 HOW"):
        await checked(transaction, payment, charge, *effects(transaction))


@pytest.mark.parametrize(
    ("status", "shown"),
    [
        ("requires_action", ("pending", "customer")),
        ("refund_pending", ("refunding", "refund")),
        ("voided", ("voided", None)),
    ],
)
async def test_clients_see_only_the_statuses_that_they_know(transaction, status, shown):
    payment = await given(transaction, status)
    out = api.PaymentOut.model_validate(payment)
    assert (out.status, out.waiting_for) == shown


@pytest.mark.parametrize(("status", "kind"), [("requires_action", "void"), ("captured", "refund")])
async def test_a_check_that_keeps_failing_does_not_hold_up_a_cancellation(transaction, status, kind):
    payment = await given(transaction, status)
    request(transaction, payment, CheckCharge())
    await handle_request(CancelRequested(subject=payment.id), transaction)
    await transaction.prepare()
    pending = text("SELECT array_agg(kind) FROM effects WHERE subject = :id AND done_at IS NULL")
    assert await transaction.scalar(pending, {"id": payment.id}) == [kind]
