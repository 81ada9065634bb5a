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
from quicksand.verify.amounts import written
from quicksand.verify.mails import untold
from quicksand.verify.rows import Mail


@pytest.mark.parametrize("kind", get_args(Kind))
def test_a_mail_names_its_order_its_amount_and_what_happened(kind: Kind) -> None:
    order_id, email = uuid7(), "ann@shop.example"
    effect = SendMail(template=kind, order_id=order_id, email=email, amount_cents=4500, currency="EUR")
    message = message_from_bytes(compose(uuid7(), **effect.model_dump()).message, policy=policy.default)
    mail = Mail(frozenset({email}), message["Subject"], message.get_content(), datetime.now(UTC))
    assert list(untold(mail, kind, order_id, "45.00 EUR")) == []


def test_verify_writes_amounts_as_the_services_do() -> None:
    for currency in (*MINOR_UNITS, "BGN", "XXX"):
        for units in (0, 1, 12, 123, 5000, 10**11):
            assert written(units, currency) == amount(units, currency)
