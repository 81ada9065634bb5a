"""What is done about each way in which the outside world knows more than the databases."""

from uuid import UUID, uuid4, uuid5

import pytest

from order_ops.reconcile import witnesses
from order_ops.reconcile.cases import compare
from order_ops.reconcile.witnesses import Observed, Stored
from quicksand.base.errors import StackError
from quicksand.verify.spool import spooling

ID = uuid4()
CONFIRMED = Stored("confirmed", "me", frozenset({"mail"}))


@pytest.mark.parametrize(
    ("heard", "stored", "remedy", "words"),
    [
        (
            Observed(kept_cents=5000, currency="JPY", email="me@shop.example"),
            None,
            "refund",
            "me@shop.example: 5000 JPY",
        ),
        (Observed(refunded=True), None, "", "paid back"),
        (Observed(), None, "", "nothing was taken"),
        (Observed(kept_cents=1250, currency="EUR"), CONFIRMED._replace(status="cancelled"), "refund", "12.50 EUR"),
        (Observed(refunded=True), CONFIRMED._replace(status="cancelled", may_be_charged=False), "", "paid back"),
        (Observed(kept_cents=1250), CONFIRMED._replace(status="pending"), "wait", "has had its charge"),
        (Observed(voided=True), CONFIRMED._replace(status="pending"), "wait", "has had its charge"),
        (Observed(voided=True), CONFIRMED, "cancel", "although its charge was voided or has gone back"),
        (Observed(cancelled=True), CONFIRMED._replace(status="pending"), "cancel", "although it was cancelled"),
        (Observed(mails={"other": {"a"}}), CONFIRMED, "", "an email that says otherwise"),
        (Observed(mails={"mail": {"a", "b"}}), CONFIRMED, "", "an email twice"),
    ],
)
def test_each_difference_has_its_remedy(heard: Observed, stored: Stored | None, remedy: str, words: str) -> None:
    (case,) = compare({ID: heard}, {ID: stored} if stored else {})
    assert case.remedy == remedy
    assert words in case.description


@pytest.mark.parametrize(
    ("heard", "status"),
    [
        (Observed(kept_cents=1250, mails={"mail": {"a"}}), "confirmed"),
        (Observed(voided=True, cancelled=True), "cancelled"),
        (Observed(), "pending"),
    ],
)
def test_an_order_that_is_as_others_know_it_is_left_alone(heard: Observed, status: str) -> None:
    assert compare({ID: heard}, {ID: CONFIRMED._replace(status=status)}) == []


def test_nothing_is_paid_back_for_orders_that_were_deleted_and_not_restored() -> None:
    with pytest.raises(StackError, match="restore them first"):
        compare({ID: Observed(kept_cents=1250)}, {ID: CONFIRMED._replace(status="")})


def observed_mails(*names: str) -> dict[UUID, Observed]:
    """The records of a mail server that has an email about the order under each of these Message-IDs."""
    mail = {"Subject": f"Your order {ID}", "To": ["me@shop.example"]}
    page = [mail | {"ID": str(number), "MessageID": f"{name}@shop.example"} for number, name in enumerate(names)]
    with spooling() as spool:
        spool.add(witnesses._mails(page))
        return {id_: one for observed in witnesses.slices(spool) for id_, one in observed.items()}


@pytest.mark.parametrize("kind", ["order_confirmed", "part_refunded/700", "refund_owed/3/900", "refund_settled/3/900"])
def test_an_email_of_any_kind_is_listed_if_a_restore_has_lost_or_repeated_it(kind: str) -> None:
    name = str(uuid5(ID, kind))
    recorded = {ID: CONFIRMED._replace(mails=frozenset({name}))}

    (lost,) = compare(observed_mails(name), {ID: CONFIRMED})
    (repeated,) = compare(observed_mails(name, name), recorded)

    assert "an email that says otherwise" in lost.description
    assert "an email twice" in repeated.description
    assert compare(observed_mails(name), recorded) == []


@pytest.mark.parametrize("name", ["1799458740.4711", str(uuid4()), ""])
def test_an_email_of_another_sender_is_no_witness(name: str) -> None:
    assert observed_mails(name) == {}


@pytest.mark.parametrize(
    ("recorded_cents", "lacking"), [(0, ["12.00 EUR"]), (1000, ["2.00 EUR"]), (1200, []), (1300, [])]
)
def test_a_partial_refund_by_hand_is_listed_if_the_payment_lacks_it(recorded_cents: int, lacking: list[str]) -> None:
    """Without any email: a real mail server cannot be read."""
    heard = Observed()
    for kind, cents in (("capture", 2500), ("other_refund", 1000), ("other_refund", 200)):
        heard.add_entry(kind, cents, "EUR")

    cases = compare({ID: heard}, {ID: CONFIRMED._replace(external_cents=recorded_cents)})

    for case, amount in zip(cases, lacking, strict=True):
        assert f"lacks a refund by hand of {amount}" in case.description
        assert not case.remedy
