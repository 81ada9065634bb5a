"""Currencies, and the number of decimals of each, according to ISO 4217 (list one of 2026-01-01).

Amounts are integers in the minor unit of their currency: 5000 is 50.00 EUR, 5000 JPY or 5.000 KWD. Codes without a
minor unit (gold, special drawing rights, `XXX`) are not accepted. `babel` and browsers use Unicode's CLDR instead,
which differs from ISO 4217: for example, CLDR gives HUF no decimals.
"""

from decimal import Decimal
from typing import Annotated

from pydantic import Field

from chassis.values.typed import plain, typed

BY_DIGITS = {
    0: "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF",
    2: """
        AED AFN ALL AMD AOA ARS AUD AWG AZN BAM BBD BDT BMD BND BOB BOV BRL BSD BTN BWP BYN BZD CAD CDF CHE CHF CHW CNY
        COP COU CRC CUP CVE CZK DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GTQ GYD HKD HNL HTG HUF IDR ILS
        INR IRR JMD KES KGS KHR KPW KYD KZT LAK LBP LKR LRD LSL MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MXV MYR
        MZN NAD NGN NIO NOK NPR NZD PAB PEN PGK PHP PKR PLN QAR RON RSD RUB SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP
        STN SVC SYP SZL THB TJS TMT TOP TRY TTD TWD TZS UAH USD USN UYU UZS VED VES WST XAD XCD XCG YER ZAR ZMW ZWG
    """,
    3: "BHD IQD JOD KWD LYD OMR TND",
    4: "CLF UYW",
}
MINOR_UNITS = {code: digits for digits, codes in BY_DIGITS.items() for code in codes.split()}
"""The number of decimals of each ISO 4217 currency, by its code."""
USUAL_DIGITS = 2  # the default for a currency that is not in the list, such as a withdrawn one
MINOR_UNIT = "In the minor unit of its currency (ISO 4217): 5000 is 50.00 EUR, 5000 JPY or 5.000 KWD."
"""A description for the OpenAPI field of an amount."""


def digits(currency: str) -> int:
    """Return the number of decimals of a currency, by its upper-case code; 2 if the code is unknown."""
    return MINOR_UNITS.get(currency, USUAL_DIGITS)


def amount(units: int, currency: str, decimals: int | None = None) -> str:
    """Format minor `units`: 5000 is `50.00 EUR` or `5000 JPY`. `decimals` overrides the currency's default."""
    return f"{Decimal(units).scaleb(-(digits(currency) if decimals is None else decimals)):f} {currency}"


def _existing(text: str) -> str:
    code = plain(text).upper()
    if code not in MINOR_UNITS:
        raise ValueError("is no currency: write its code of three letters after ISO 4217, as in EUR")
    return code


Currency = Annotated[str, Field(json_schema_extra={"enum": sorted(MINOR_UNITS)}), typed(_existing)]
"""A pydantic type for an ISO 4217 code. It converts to upper case, and rejects unknown currencies."""
