"""`compare` as worked examples: a charge of 100, of which the part `a` credits 30."""

from itertools import product
from uuid import UUID

import pytest

from quicksand_payment.core.balance import compare
from quicksand_payment.gateways.interface import Charge, Dispute, OtherRefunds, Part
from quicksand_payment.models import Debt, Payment, Records, Refund

PAYMENT, A = UUID(int=1), UUID(int=2)


def balance(*, cancelled=False, a=None, failures=0, by_hand=0, dispute=None, repaid=0, failed_refunds=0):
    """`a` is the status of that part's refund at the provider. `dispute` has a status and an amount."""
    sums = dict.fromkeys(("repaid_cents", "unresolved_cents", "external_cents"), 0)
    payment = Payment(id=PAYMENT, status="refunding" if cancelled else "captured", amount_cents=100, **sums)
    records = Records(
        [Refund(id=A, key="a", amount_cents=30)],
        [Debt.named(PAYMENT, f"{A}/{repaid}/1").stated("repaid")] if repaid else [],
    )
    status, cents = dispute or ("won", 100)
    charge = Charge(
        status="captured",
        amount_cents=100,
        failed_refunds=failed_refunds,
        parts={A: Part(status=a, amount_cents=30, failures=failures)} if a else {},
        other_refunds=OtherRefunds(succeeded_cents=by_hand),
        disputes=[Dispute(id="d", status=status, amount_cents=cents, allows_refund=status == "lost")],
    )
    return compare(payment, records, charge)


@pytest.mark.parametrize(
    ("given", "part", "rest", "owed", "excess"),
    [
        ({}, "due 30", "waiting 0", 0, 0),
        ({"a": "pending"}, "waiting 0", "waiting 0", 0, 0),
        ({"a": "succeeded"}, "succeeded 0", "waiting 0", 0, 0),
        ({"a": "failed", "failures": 2}, "due 30", "waiting 0", 0, 0),
        ({"a": "failed", "failures": 3}, "owed 30", "waiting 0", 30, 0),
        # An operator has paid outside the provider.
        ({"repaid": 30}, "included 0", "waiting 0", 0, 0),
        ({"repaid": 10}, "owed 20", "waiting 0", 20, 0),
        ({"repaid": 30, "a": "succeeded"}, "succeeded 0", "waiting 0", 0, 30),
        # Staff have refunded in the dashboard.
        ({"by_hand": 70}, "due 30", "waiting 0", 0, 0),
        ({"by_hand": 80}, "owed 20", "waiting 0", 20, 0),
        ({"by_hand": 100}, "included 0", "waiting 0", 0, 0),
        # The customer has disputed the charge.
        ({"dispute": ("open", 100)}, "waiting 0", "waiting 0", 0, 0),
        ({"dispute": ("lost", 30)}, "included 0", "waiting 0", 0, 0),
        ({"dispute": ("lost", 98)}, "included 0", "doubtful 2", 0, 0),
        ({"dispute": ("lost", 100), "a": "succeeded"}, "succeeded 0", "waiting 0", 0, 30),
        # A cancellation refunds the rest.
        ({"cancelled": True}, "due 30", "due 70", 0, 0),
        ({"cancelled": True, "a": "pending"}, "waiting 0", "due 70", 0, 0),
        ({"cancelled": True, "repaid": 30}, "included 0", "due 70", 0, 0),
        ({"cancelled": True, "a": "succeeded", "by_hand": 50}, "succeeded 0", "due 20", 0, 0),
        ({"cancelled": True, "failed_refunds": 3}, "waiting 0", "owed 100", 100, 0),
    ],
    ids=str,
)
def test_the_part_and_the_rest_take_what_is_free(given, part, rest, owed, excess):
    found = balance(**given)

    assert [f"{claim.standing} {claim.taken_cents}" for claim in (*found.parts, found.rest)] == [part, rest]
    assert (found.columns.owed_cents, found.columns.excess_cents) == (owed, excess)


def test_a_cancellation_claims_exactly_what_the_customer_lacks():
    statuses, amounts = (None, "pending", "succeeded", "failed"), (0, 10, 30, 60)
    for a, failures, by_hand, lost, repaid in product(statuses, (0, 3), amounts, amounts, amounts):
        given = {"a": a, "failures": failures, "by_hand": by_hand, "repaid": repaid, "failed_refunds": failures}
        found = balance(cancelled=True, dispute=("lost", lost), **given)

        gone = 30 * (a in ("pending", "succeeded")) + by_hand + lost + repaid
        assert sum(claim.taken_cents for claim in (*found.parts, found.rest)) == max(0, 100 - gone), (given, lost)
