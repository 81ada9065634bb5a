"""`decide` as a table: the payment's status against its charge's."""

from typing import get_args

import pytest

from chassis.testing import uuid7
from quicksand_payment.core.calls import CheckCharge
from quicksand_payment.core.decision import decide
from quicksand_payment.core.inputs import CallRejected
from quicksand_payment.core.polling import Waiting
from quicksand_payment.gateways.interface import Charge, ChargeStatus
from quicksand_payment.models import Payment, Records, Status

# For each status of a payment: the charge's statuses -> the payment's next status, and its call. `stay` moves nothing.
# The statuses under `impossible` are dead-lettered.
TABLE = {
    "pending": {
        "created processing": "stay",
        "requires_action": "requires_action",
        "captured": "captured",
        "authorized": "authorized",
        "saved": "saved",
        "declined expired": "declined",
        "voided refund_pending refund_failed refunded": "impossible",
    },
    "requires_action": {
        "created processing requires_action": "stay",
        "captured": "captured",
        "authorized": "authorized",
        "saved": "saved",
        "declined expired voided": "declined",
        "refund_pending refund_failed refunded": "voiding, void",
    },
    "authorized": {
        "authorized processing": "stay",
        "captured": "captured",
        "refund_pending refund_failed refunded": "captured, check",
        "expired": "expired",
        "voided declined": "voided",
        "created requires_action saved": "impossible",
    },
    "captured": {
        "captured refund_pending refund_failed": "stay",
        "refunded voided": "refunded",
        "created processing requires_action authorized saved declined expired": "impossible",
    },
    "voiding": {
        "created processing requires_action authorized": "stay, void",
        "captured refund_failed": "refunding, refund",
        "refund_pending": "refund_pending",
        "voided declined expired saved refunded": "voided",
    },
    "voided": {
        "captured refund_failed": "refunding, refund",
        "refund_pending": "refund_pending",
        "voided declined expired saved refunded created processing requires_action authorized": "stay",
    },
    "refunding": {
        "captured refund_failed": "stay, refund",
        "refund_pending": "refund_pending",
        "refunded voided": "refunded",
        "created processing requires_action authorized saved declined expired": "impossible",
    },
    "refund_pending": {
        "captured refund_failed": "refunding, refund",
        "refund_pending": "stay",
        "refunded voided": "refunded",
        "created processing requires_action authorized saved declined expired": "impossible",
    },
    "refunded": {
        "captured refund_failed": "refunding, refund",
        "refund_pending": "refund_pending",
        "refunded voided": "stay",
        "created processing requires_action authorized saved declined expired": "impossible",
    },
    "declined": {
        "declined voided expired saved created processing requires_action": "stay",
        "authorized captured refund_pending refund_failed refunded": "impossible",
    },
    "expired": {
        "expired voided": "stay",
        "created processing requires_action authorized saved declined": "impossible",
        "captured refund_pending refund_failed refunded": "impossible",
    },
    "saved": {
        "saved": "stay",
        "created processing requires_action authorized declined expired voided": "impossible",
        "captured refund_pending refund_failed refunded": "impossible",
    },
}


def decided(ours, theirs, kind="charge"):
    defaults = {column.name: column.default.arg for column in Payment.__table__.c if column.default is not None}
    fields = {"status": ours, "kind": kind, "amount_cents": 900, "currency": "EUR", "held_until": "2030-01-01T00:00Z"}
    payment = Payment(**defaults | fields | {"id": uuid7()})
    decision = decide(payment, Records(), Charge(status=theirs, amount_cents=900), Waiting(), CheckCharge())
    if isinstance(decision.move, CallRejected):
        return "impossible"
    status = payment.transitions[ours, type(decision.move)] if decision.move else "stay"
    return ", ".join([status, *(call.effect.kind for call in decision.calls)])


@pytest.mark.parametrize("ours", get_args(Status))
def test_each_pair_of_statuses_has_its_move_or_is_impossible(ours):
    expected = {theirs: result for statuses, result in TABLE[ours].items() for theirs in statuses.split()}

    assert {theirs: decided(ours, theirs) for theirs in get_args(ChargeStatus)} == expected


@pytest.mark.parametrize("ours", ["pending", "requires_action"])
@pytest.mark.parametrize("theirs", ["captured", "refund_pending", "refund_failed", "refunded"])
def test_a_hold_is_authorized_before_it_is_anything_else(ours, theirs):
    assert decided(ours, theirs, "hold") == "authorized, check"
