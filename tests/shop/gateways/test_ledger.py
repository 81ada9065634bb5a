"""What `verify` and `reconcile` count as a difference."""

import pytest

from quicksand_payment_ops.ledger import Ledger


class Payments(list):
    async def fetch(self, query, subjects):
        return self


@pytest.mark.parametrize(
    ("status", "kinds", "wrongly_kept"),
    [
        ("captured", ["capture"], []),
        ("captured", ["capture", "capture"], [1000]),
        ("captured", ["capture", "refund"], [0]),
        ("captured", [], [0]),
        ("refunded", ["capture", "refund"], []),
        ("declined", ["capture"], [500]),
        ("refund_pending", ["capture"], []),
        ("requires_action", [], []),
        (None, ["capture"], [500]),
        (None, ["capture", "refund"], []),
    ],
)
async def test_the_provider_keeps_the_amount_of_a_captured_payment_once(status, kinds, wrongly_kept):
    ledger = Ledger({"key": "a", "kind": kind, "amount_cents": 500, "currency": "EUR"} for kind in kinds)

    found = await ledger.differences(Payments([("a", "EUR", status, 500, 0)] if status else []))

    assert [each.kept_cents for each in found] == wrongly_kept


@pytest.mark.parametrize(
    ("refunded", "refunding", "theirs", "wrongly_kept"),
    [
        (200, 0, 200, []),
        (200, 0, 0, [500]),
        (0, 0, 200, [300]),
        (0, 200, 0, []),
        (0, 200, 200, []),
        (0, 200, 400, [100]),
    ],
)
async def test_a_partial_refund_counts_once_it_is_done(refunded, refunding, theirs, wrongly_kept):
    moves = {"capture": 500, "refund": theirs}
    ledger = Ledger({"key": "a", "kind": kind, "amount_cents": n, "currency": "EUR"} for kind, n in moves.items())

    found = await ledger.differences(Payments([("a", "EUR", "captured", 500 - refunded, refunding)]))

    assert [each.kept_cents for each in found] == wrongly_kept


@pytest.mark.parametrize(
    ("status", "kinds", "wrongly_held"),
    [
        ("authorized", ["hold"], []),
        ("authorized", ["hold", "void"], [0]),
        ("expiring", ["hold", "expiry"], []),
        ("voided", ["hold", "void"], []),
        ("voided", ["hold"], [500]),
        (None, ["hold"], [500]),
    ],
)
async def test_the_provider_holds_money_only_for_an_open_hold(status, kinds, wrongly_held):
    ledger = Ledger({"key": "a", "kind": kind, "amount_cents": 500, "currency": "EUR"} for kind in kinds)

    found = await ledger.differences(Payments([("a", "EUR", status, 0, 0)] if status else []))

    assert [each.held_cents for each in found] == wrongly_held
