"""What people type is taken as they mean it, or what does not fit is named; amounts have their decimals."""

from datetime import UTC, date, datetime, timedelta
from typing import Annotated, Any
from uuid import UUID
from zoneinfo import ZoneInfo

import pytest
from pydantic import TypeAdapter, ValidationError

from chassis.values import MINOR_UNITS, Code, Currency, amount, derived_id, line, plain

CODE: TypeAdapter[str] = TypeAdapter(Annotated[str, Code("._-")])
CURRENCY: TypeAdapter[str] = TypeAdapter(Currency)


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("concert ", "concert"),
        ("\tconcert\r\n", "concert"),
        ("\u00a0concert\u3000", "concert"),
        ("con\u200bcert\ufeff", "concert"),
        ("\u202aconcert\u202c", "concert"),
        ("con\u00adcert", "concert"),
        ("con\u200dcert", "concert"),
        ("\uff43oncert\uff0d\uff11", "concert-1"),
        ("concert\u20111", "concert-1"),
        ("Concert_1.a", "Concert_1.a"),
    ],
)
def test_a_code_is_taken_as_it_is_meant(typed: str, meant: str) -> None:
    assert CODE.validate_python(typed) == meant


@pytest.mark.parametrize(
    ("typed", "reason"),
    [
        ("", "is empty"),
        (" \u200b ", "is empty"),
        (" con cert", "SPACE (U+0020) at character 5"),
        ("con\u00a0cert", "NO-BREAK SPACE (U+00A0) at character 4"),
        ("caf\u00e9", '"\u00e9" (LATIN SMALL LETTER E WITH ACUTE) at character 4'),
        ("a\u20131", '"\u2013" (EN DASH) at character 2'),
        ("\u0441oncert", "(CYRILLIC SMALL LETTER ES) at character 1"),
        ("a\0b", "has U+0000 at character 2"),
        ("\ud800", "has U+D800 at character 1"),
        ("-a", 'begins with "-"'),
        ("a" * 65, "has 65 characters: at most 64"),
        (1, "valid string"),
    ],
)
def test_what_is_no_code_is_refused_by_a_sentence_that_names_the_character(typed: Any, reason: str) -> None:
    with pytest.raises(ValidationError) as caught:
        CODE.validate_python(typed)
    assert reason in caught.value.errors()[0]["msg"]


def test_text_in_other_scripts_keeps_what_belongs_to_it() -> None:
    persian, family = "\u0646\u0627\u0645\u0647\u200c\u0627\u06cc", "\U0001f469\u200d\U0001f467 \u2764\ufe0f"
    assert plain(f" {persian}\u200b") == persian
    assert line(f"\u00a0{family} ") == family
    assert line("Zoe\u0308 ") == "Zo\u00eb"


@pytest.mark.parametrize(
    ("units", "currency", "text"),
    [
        (5000, "EUR", "50.00 EUR"),
        (5000, "JPY", "5000 JPY"),
        (5000, "KWD", "5.000 KWD"),
        (5000, "CLF", "0.5000 CLF"),
        (5, "EUR", "0.05 EUR"),
        (0, "JPY", "0 JPY"),
        (-1205, "EUR", "-12.05 EUR"),
        (10**11, "HUF", "1000000000.00 HUF"),
        (5000, "BGN", "50.00 BGN"),  # withdrawn, and still in old books
    ],
)
def test_an_amount_has_the_decimals_of_its_currency(units: int, currency: str, text: str) -> None:
    assert amount(units, currency) == text


def test_only_currencies_that_exist_are_taken() -> None:
    assert len(MINOR_UNITS) == 165  # list one has 178 codes, 13 of them without a minor unit
    assert CURRENCY.validate_python("eur ") == "EUR"
    assert CURRENCY.validate_python("\uff2a\uff30\uff39") == "JPY"
    for wrong in ("EURO", "EUE", "XXX", "XAU", "\u20ac", ""):
        with pytest.raises(ValidationError, match="is no currency"):
            CURRENCY.validate_python(wrong)


def test_a_derived_id_never_changes_and_has_the_time_of_its_start() -> None:
    member = UUID(int=1)
    in_berlin = datetime(2026, 3, 1, 1, tzinfo=ZoneInfo("Europe/Berlin"))

    id_ = derived_id(date(2026, 3, 1), "fee", member)

    assert id_ == derived_id(in_berlin, "fee", str(member)) == UUID("019ca6b1-dc00-7946-9eef-3863cb601177")
    assert (id_.version, id_.int >> 80) == (7, 1000 * in_berlin.timestamp())


def test_other_periods_and_parts_give_other_ids() -> None:
    parts = [(), ("ab",), ("a", "b"), ("b", "a"), ("a", "b", 2)]
    assert len({derived_id(date(2026, month, 1), *each) for month in (3, 4) for each in parts}) == 10


@pytest.mark.parametrize(
    ("start", "part", "message"),
    [
        (datetime(2026, 3, 1, tzinfo=UTC).replace(tzinfo=None), "fee", "has no time zone"),
        (datetime.now(UTC) + timedelta(days=1), "fee", "is in the future"),
        (date(1969, 12, 31), "fee", "before 1970"),
        (date(2026, 3, 1), object(), "cannot be derived from"),
    ],
    ids=range(4),
)
def test_no_id_is_derived_from_what_could_lead_to_a_second_charge(start: date, part: Any, message: str) -> None:
    with pytest.raises((TypeError, ValueError), match=message):
        derived_id(start, part)
