"""What is done about each way in which the outside world knows more than the databases."""

from uuid import uuid4

import pytest

from order_ops.reconcile.cases import compare
from order_ops.reconcile.witnesses import Observed, Stored
from quicksand.base.errors import StackError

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
