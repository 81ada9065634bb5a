"""`verify` knows every kind of mail, and each mail says what `verify` looks for."""

from datetime import UTC, datetime
from email import message_from_bytes, policy

import pytest

from chassis.testing import uuid7
from chassis.values import MINOR_UNITS, amount
from notification.handlers import emails
from notification.mapping import CANCELLATIONS
from quicksand_email.message import write
from quicksand_email.templates import Templates, compose
from shop.invariants import endings
from shop.invariants.amounts import format_amount
from shop.invariants.contents import content_of
from shop.invariants.mails import content_violations
from shop.invariants.rows import Mail

ORDER = uuid7()
TEMPLATES = Templates(emails.catalog)
CASES = [(kind, None) for kind in emails.catalog.names if kind not in ("order_cancelled", *CANCELLATIONS.values())]
CASES += [("order_cancelled", reason) for reason in endings.REASONS]


def received(source):
    text, html = content_of(source)
    subject = message_from_bytes(source, policy=policy.default)["Subject"]
    return Mail(frozenset(), subject, text, datetime.now(UTC), html)


def composed(kind, reason=None, **fields):
    kind = CANCELLATIONS.get(reason, kind)
    effect = emails.effect(
        template=kind, order_id=ORDER, email="a@b.example", amount_cents=2500, currency="EUR", reason=reason, **fields
    )
    return received(compose(uuid7(), templates=TEMPLATES, **effect.model_dump()).message)


@pytest.mark.parametrize(("kind", "reason"), CASES)
def test_a_mail_is_true_of_its_own_case_and_of_no_other(kind, reason):
    mail = composed(kind, reason)
    assert [
        case for case in CASES if not any(content_violations(mail, case[0], ORDER, "25.00 EUR", reason=case[1]))
    ] == [(kind, reason)]


@pytest.mark.parametrize("reason", ["customer_request", "staff_request", "expired", "provider_unavailable"])
@pytest.mark.parametrize(
    ("was_paid", "sentence"),
    [(True, "refund what you have paid"), (False, "nothing is charged"), (None, "refund anything that you have paid")],
)
def test_a_cancellation_says_only_what_the_order_knows_of_its_money(reason, was_paid, sentence):
    mail = composed("order_cancelled", reason, was_paid=was_paid)
    assert sentence in mail.text
    assert sentence in mail.html
    assert [*content_violations(mail, "order_cancelled", ORDER, "25.00 EUR", reason=reason)] == []


@pytest.mark.parametrize("amount", ["125.00 EUR", "-25.00 EUR", "1,025.00 EUR", "25.00 EUR and a fee of 5.00 EUR"])
def test_an_amount_that_only_contains_the_true_one_is_false(amount):
    mail = composed("order_confirmed")
    mail = mail._replace(text=mail.text.replace("25.00 EUR", amount))
    assert list(content_violations(mail, "order_confirmed", ORDER, "25.00 EUR")) == ["it names a wrong amount"]


@pytest.mark.parametrize(
    ("addition", "true"),
    [
        *((text, False) for text in ("Fee: €5.00", "Fee: EUR 5.00", "Fee: 5 €", "Fee: 5.00EUR", "That is $125.00.")),
        *((text, False) for text in ("You were NOT charged.", "Not charged.", f"See {str(uuid7()).upper()}.")),
        *((text, True) for text in ("That is €25.00.", "Doors open on 24.12.2026 at 19.00, ROW 5.")),
    ],
)
def test_a_statement_is_checked_in_any_spelling(addition, true):
    mail = composed("order_confirmed")
    mail = mail._replace(text=f"{mail.text} {addition}")
    assert any(content_violations(mail, "order_confirmed", ORDER, "25.00 EUR")) != true


@pytest.mark.parametrize(
    ("html", "findings"),
    [
        ("<p>{order}</p><p>25.00&nbsp;EUR</p>", []),
        ("<td>{order}</td><td>1</td><td><b>25.00</b> EUR</td>", []),
        ("<style>/* 5.00 EUR */</style><!-- not charged -->{order}: 25.00 EUR, sent to {other}@b.example", []),
        ("{order}: <b>1</b>25.00 EUR", ["it names a wrong amount"]),
        ("{order}: 25.00 EUR" + " and so on" * 100 + " &euro;5.00", ["it names a wrong amount"]),
        ("{order}: <!-- 25.00 EUR -->", ["its text does not name the amount"]),
        ("<head><title>{order}</title></head>25.00 EUR", ["its text does not name the order"]),
        ("{order}: 25.00 EUR, and {other}", ["it names another order"]),
        ("{order}: 25.00 EUR, <em>not</em>\ncharged", ['it says "not charged", which is false']),
        ("", ["its text does not name the order", "its text does not name the amount"]),
    ],
    ids=range(10),
)
def test_the_html_part_is_checked_as_a_recipient_reads_it(html, findings):
    true = composed("order_confirmed")
    mail = received(write(uuid7(), "a@b.example", true.subject, true.text, html.format(order=ORDER, other=uuid7())))
    assert list(content_violations(mail, "order_confirmed", ORDER, "25.00 EUR")) == [
        f"as HTML, {words}" for words in findings
    ]


def test_verify_writes_amounts_as_the_services_do() -> None:
    for currency in (*MINOR_UNITS, "BGN", "XXX"):
        for units in (0, 1, 12, 123, 5000, 10**11):
            assert format_amount(units, currency) == amount(units, currency)
