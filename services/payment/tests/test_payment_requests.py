"""Saved cards, partial refunds and duplicates: from a request to the fake provider, and back to the events."""

from datetime import timedelta

import pytest
from prometheus_client import REGISTRY
from structlog.testing import capture_logs

from chassis.data import ParkError
from chassis.effects import EffectSettings, effect_guard
from chassis.personal import ERASED
from chassis.testing import apply_outcome, emitted, fire, requests, uuid7
from chassis.webhooks import Delivery
from provider.cards import SlowRefund
from provider.charges import end_part
from quicksand_payment import metrics
from quicksand_payment.core.effects import ProviderCall
from quicksand_payment.core.handlers import check_charge, handle_request, timers
from quicksand_payment.core.inputs import CancelRequested, ChargeRequested, RefundRequested
from quicksand_payment.core.polling import Waiting
from quicksand_payment.fakes import FakeProvider
from quicksand_payment.gateways.interface import Gateway
from quicksand_payment.models import Payment

GUARD = effect_guard("provider", EffectSettings())


class Service:
    """Handles requests about one subject, and performs their effects at once."""

    def __init__(self, transaction):
        self.transaction, self.provider, self.subject = transaction, FakeProvider(), uuid7()
        self._performed = self._published = 0

    async def charge(self, card="tok_ok", **options):
        fields = {"amount_cents": 2900, "currency": "EUR", "payment_token": card, "customer": "ann"}
        return await self.handle(ChargeRequested(subject=self.subject, **fields | options))

    async def refund(self, key, cents):
        return await self.handle(RefundRequested(subject=self.subject, key=key, amount_cents=cents))

    async def cancel(self):
        return await self.handle(CancelRequested(subject=self.subject))

    async def webhook(self, type_="charge.updated"):
        await check_charge(Delivery("1", self.transaction.now, type_, self.subject, {}), self.transaction)
        return await self.handle(None)

    async def poll(self, **after):
        await fire(self.transaction, timers, after=timedelta(**after))
        return await self.handle(None)

    async def handle(self, wanted):
        """Returns the new events, by the middle of their type."""
        await handle_request(wanted, self.transaction)
        waiting = Waiting(void_unconfirmed=True)
        while self._performed < len(requests(self.transaction)):
            each = requests(self.transaction)[self._performed]
            self._performed += 1
            performer = ProviderCall(type(each.effect), self.provider, GUARD, waiting)
            outcome = await performer.perform(each.effect, each.attempt)
            await apply_outcome(self.transaction, performer, each.attempt, outcome)
        new, self._published = emitted(self.transaction)[self._published :], len(emitted(self.transaction))
        return {each.type.split(".")[1]: each.event for each in new}

    async def payment(self):
        return await self.transaction.locked(Payment, self.subject)

    def delay_refunds(self):
        self.provider.slow_refunds[str(self.subject)] = SlowRefund(seconds=3600)

    def refunds(self):
        return [entry.amount_cents for entry in self.provider.ledger if entry.kind == "refund"]


@pytest.fixture
def service(transaction):
    return Service(transaction)


@pytest.fixture
async def paid(service):
    assert [*await service.charge()] == ["captured"]
    return service


@pytest.mark.parametrize(("token", "later"), [("tok_ok", "captured"), ("tok_declined_later", "declined")])
async def test_a_saved_card_is_published_and_can_be_charged_off_session(service, token, later):
    first = await service.charge(token, save_card=True)
    service.subject = uuid7()

    assert [*first] == ["card_saved", "captured"]
    assert [*await service.charge(first["card_saved"].payment_token, off_session=True)] == [later]


async def test_a_card_is_saved_only_once_its_customer_has_confirmed(service):
    assert [*await service.charge("tok_3ds", save_card=True)] == ["action_required"]
    service.provider.confirm(service.subject)

    assert [*await service.webhook()] == ["card_saved", "captured"]


async def test_an_absent_customer_has_days_to_confirm(service):
    token = (await service.charge("tok_3ds_later", save_card=True))["card_saved"].payment_token
    service.subject = uuid7()

    assert (await service.charge(token, off_session=True))["action_required"].ttl_seconds == 3 * 24 * 3600
    for _ in range(40):  # about two days
        assert await service.poll(hours=2) == {}
    service.provider.confirm(service.subject)
    assert [*await service.poll(hours=2)] == ["captured"]


async def test_a_gateway_without_saved_cards_charges_nothing(service):
    service.provider.saves_cards = Gateway.saves_cards

    with pytest.raises(ParkError, match="the gateway saves no cards"):
        await service.charge(save_card=True)
    assert service.provider.charges == {}


async def test_an_earlier_charge_of_another_amount_is_parked_and_not_declined(service):
    await service.provider.charge(service.subject, {"amount_cents": 100, "currency": "EUR", "payment_token": "tok_ok"})

    with pytest.raises(ParkError, match=r"earlier charge .* of 1\.00 EUR"):
        await service.charge()


async def test_each_key_is_refunded_once_and_a_cancellation_refunds_the_rest(paid):
    first = await paid.refund("a", 900)
    assert ([*first], first["partially_refunded"].key) == (["partially_refunded"], "a")
    assert await paid.refund("a", 900) == {}
    assert (await paid.refund("b", 900))["partially_refunded"].amount_cents == 900
    assert ((await paid.payment()).status, (await paid.payment()).refunded_cents) == ("captured", 1800)

    assert (await paid.cancel())["refunded"].amount_cents == 2900
    assert paid.refunds() == [900, 900, 1100]


async def test_parts_that_add_up_to_the_charge_are_a_full_refund(paid):
    await paid.refund("a", 900)

    assert [*await paid.refund("b", 2000)] == ["partially_refunded", "refunded"]
    assert await paid.cancel() == {}
    assert paid.refunds() == [900, 2000]


@pytest.mark.parametrize("is_slow", [False, True])
async def test_a_refund_that_cannot_be_made_is_rejected_with_its_reason(paid, is_slow):
    if is_slow:
        paid.delay_refunds()
    await paid.refund("a", 900)
    paid.provider.slow_refunds.clear()

    assert (await paid.refund("b", 2001))["refund_rejected"].reason == "exceeds_charge"
    assert (await paid.refund("a", 901))["refund_rejected"].reason == "key_reused"
    await paid.cancel()
    assert (await paid.refund("c", 1))["refund_rejected"].reason == "not_captured"
    assert paid.refunds() == [900, 2000]


async def test_a_refund_of_an_unknown_subject_is_parked(service):
    with pytest.raises(ParkError, match="has no payment to refund"):
        await service.refund("a", 900)


@pytest.mark.parametrize(("key", "cents"), [("a", 0), ("a", 9.5), ("", 900), (1, 900)])
async def test_a_mistake_in_a_refunds_mapping_is_parked(key, cents):
    with pytest.raises(ParkError, match="cannot be refunded"):
        RefundRequested(subject=uuid7(), key=key, amount_cents=cents)


async def test_a_pending_part_is_polled_and_published_once_it_has_succeeded(paid):
    paid.delay_refunds()
    assert await paid.refund("a", 900) == await paid.poll(seconds=5) == {}
    assert (await paid.payment()).waiting_for == "refund"

    paid.provider._apply(paid.subject, lambda charge: end_part(charge, charge.parts[0].key))
    assert [*await paid.poll(seconds=10)] == ["partially_refunded"]
    assert (await paid.payment()).waiting_for is None


async def test_a_part_that_fails_later_is_made_again_until_its_third_failure(paid):
    await paid.refund("a", 900)
    for _ in range(2):
        paid.provider.fail_refund(paid.subject)
        assert [*await paid.webhook()] == ["partially_refunded"]
        assert (await paid.payment()).refunded_cents == 900

    paid.provider.fail_refund(paid.subject)
    with pytest.raises(ParkError, match=r"9\.00 EUR cannot be refunded"):
        await paid.webhook()


async def test_a_cancellation_does_not_wait_for_a_pending_part(paid):
    paid.delay_refunds()
    await paid.refund("a", 900)
    paid.provider.slow_refunds.clear()

    assert [*await paid.cancel()] == ["partially_refunded", "refunded"]
    assert "refund_part" in [each.supersedes for each in requests(paid.transaction)]
    assert (await paid.payment()).waiting_for is None


async def test_a_part_that_fails_after_the_full_refund_is_refunded_again(paid):
    await paid.refund("a", 2900)
    paid.provider.fail_refund(paid.subject)

    assert [*await paid.webhook()] == ["partially_refunded", "refunded"]
    assert paid.provider.charges[str(paid.subject)].status == "refunded"


async def test_a_part_of_a_charge_that_a_person_has_refunded_is_done(paid):
    await paid.provider.refund(paid.subject)

    assert [*await paid.refund("a", 900)] == ["externally_refunded", "partially_refunded", "refunded"]
    assert paid.refunds() == [2900]


async def test_a_persons_refund_is_a_new_part_only_if_the_sum_rises_and_money_is_left(paid):
    async def published():
        event = (await paid.webhook("charge.refunded"))["externally_refunded"]
        return event.amount_cents, event.is_new_part

    paid.provider.refund_by_hand(paid.subject, 500)
    assert await published() == (500, True)
    paid.provider.fail_refund(paid.subject)
    assert await published() == (0, False)
    paid.provider.refund_by_hand(paid.subject, 2900)
    assert await published() == (2900, False)


async def test_a_persons_refund_is_published_and_counts_against_the_charge(paid):
    paid.provider.refund_by_hand(paid.subject, 2500)
    assert (await paid.webhook("charge.refunded"))["externally_refunded"].amount_cents == 2500
    assert (await paid.refund("a", 900))["refund_rejected"].reason == "exceeds_charge"

    paid.provider.fail_refund(paid.subject)
    assert (await paid.webhook())["externally_refunded"].amount_cents == 0
    assert [*await paid.refund("a", 900)] == ["partially_refunded"]


async def test_a_gateway_without_partial_refunds_parks_one(paid):
    paid.provider.refund_part = Gateway.refund_part.__get__(paid.provider)

    with pytest.raises(ParkError, match="makes no partial refunds"):
        await paid.refund("a", 900)


async def test_ignored_duplicates_are_logged_and_counted(paid):
    def counts():
        return [
            REGISTRY.get_sample_value("payment_duplicates_total", {"request": each}) for each in ("charge", "refund")
        ]

    charges, refunds = counts()
    await paid.refund("a", 900)
    assert await paid.charge() == await paid.refund("a", 900) == {}
    with capture_logs() as lines:
        metrics.count(paid.transaction)

    assert counts() == [charges + 1, refunds + 1]
    assert [(line["event"], line["subject"], line["key"]) for line in lines] == [
        ("ignored a duplicate request", paid.subject, key) for key in (None, "a")
    ]


@pytest.mark.parametrize(
    ("first", "second", "reason"),
    [
        ("tok_ok", {"amount_cents": 1600}, "16.00 EUR was requested after 29.00 EUR"),
        ("tok_ok", {"currency": "USD"}, "29.00 USD was requested after 29.00 EUR"),
        ("tok_ok", {"reference": "fare"}, "another reference"),
        ("tok_ok", {"customer": "bob"}, "another customer's"),
        ("tok_ok", {"save_card": True}, "saved another card, or none"),
        ("tok_declined", {}, "another card"),
        ("tok_3ds", {}, "another card"),
    ],
)
async def test_a_second_charge_that_differs_is_rejected(service, first, second, reason):
    await service.charge(first, reference="deposit")
    ledger, version = [*service.provider.ledger], (await service.payment()).version

    [(name, rejected)] = (await service.charge(**second)).items()

    assert (name, rejected.reference) == ("repeat_rejected", second.get("reference", ""))
    assert reason in rejected.reason
    assert (service.provider.ledger, (await service.payment()).version) == (ledger, version)


@pytest.mark.parametrize(
    ("first", "second"), [("tok_declined", "tok_declined"), ("tok_declined", ERASED), ("tok_ok", "tok_3ds")]
)
async def test_a_repeat_that_asks_for_nothing_new_is_a_duplicate(service, first, second):
    await service.charge(first)

    assert await service.charge(second, reference="new in the mapping") == {}


async def test_a_payment_without_a_digest_matches_any_card(service):
    await service.charge("tok_declined")
    (await service.payment()).card_digest = None

    assert await service.charge() == {}


async def test_every_event_returns_the_reference(service):
    events = await service.charge("tok_3ds", save_card=True, reference="fare")
    service.provider.confirm(service.subject)
    events |= await service.webhook() | await service.refund("a", 900) | await service.cancel()

    assert [each.reference for each in events.values()] == ["fare"] * 5
    with pytest.raises(ParkError, match="is no reference"):
        await service.charge(reference=7)


async def test_a_saved_card_is_declined_for_another_customer(service):
    token = (await service.charge(save_card=True))["card_saved"].payment_token
    service.subject = uuid7()

    assert (await service.charge(token, off_session=True, customer="bob"))["declined"].reason == "not_card_owner"
    assert str(service.subject) not in service.provider.charges


async def test_a_card_without_a_known_owner_is_not_charged(service):
    with pytest.raises(ParkError, match="has no known owner"):
        await service.charge("card_0.tok_ok", off_session=True)
