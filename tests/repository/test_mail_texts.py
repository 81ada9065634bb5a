"""`verify` knows every kind of mail, and each mail says what `verify` looks for."""

from datetime import UTC, datetime
from email import message_from_bytes, policy
from typing import get_args

import pytest

from chassis.testing import uuid7
from chassis.values import MINOR_UNITS, amount
from notification.effects import SendMail
from notification.models import Kind
from notification.templates import compose
from quicksand.verify import endings
from quicksand.verify.amounts import written
from quicksand.verify.mails import untold
from quicksand.verify.rows import Mail

ORDER = uuid7()
CASES = [(kind, None) for kind in get_args(Kind) if kind != "order_cancelled"]
CASES += [("order_cancelled", reason) for reason in endings.REASONS]


def composed(kind, reason=None):
    effect = SendMail(
        template=kind, order_id=ORDER, email="a@b.example", amount_cents=2500, currency="EUR", reason=reason
    )
    message = message_from_bytes(compose(uuid7(), **effect.model_dump()).message, policy=policy.default)
    return Mail(frozenset(), message["Subject"], message.get_content(), datetime.now(UTC))


@pytest.mark.parametrize(("kind", "reason"), CASES)
def test_a_mail_is_true_of_its_own_case_and_of_no_other(kind, reason):
    mail = composed(kind, reason)
    assert [case for case in CASES if not any(untold(mail, case[0], ORDER, "25.00 EUR", reason=case[1]))] == [
        (kind, reason)
    ]


@pytest.mark.parametrize("amount", ["125.00 EUR", "-25.00 EUR", "1,025.00 EUR", "25.00 EUR and a fee of 5.00 EUR"])
def test_an_amount_that_only_contains_the_true_one_is_false(amount):
    mail = composed("order_confirmed")
    mail = mail._replace(text=mail.text.replace("25.00 EUR", amount))
    assert list(untold(mail, "order_confirmed", ORDER, "25.00 EUR")) == ["it names a false amount"]


def test_verify_writes_amounts_as_the_services_do() -> None:
    for currency in (*MINOR_UNITS, "BGN", "XXX"):
        for units in (0, 1, 12, 123, 5000, 10**11):
            assert written(units, currency) == amount(units, currency)
