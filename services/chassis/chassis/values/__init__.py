"""Helpers for three kinds of value: text, amounts and ids.

`plain`, `line`, `Code` and `typed` normalize user input, and `misfit` and `described` name an illegal character in it.
`printable` sanitizes text from external systems. `amount` formats an integer in its currency's minor
unit, and `digits` returns a currency's number of decimals. `derived_id` computes a deterministic id.
"""

from chassis.values.currencies import MINOR_UNIT, MINOR_UNITS, Currency, amount, digits
from chassis.values.foreign import printable
from chassis.values.ids import derived_id
from chassis.values.typed import Code, described, line, misfit, plain, typed

__all__ = [
    "MINOR_UNIT",
    "MINOR_UNITS",
    "Code",
    "Currency",
    "amount",
    "derived_id",
    "described",
    "digits",
    "line",
    "misfit",
    "plain",
    "printable",
    "typed",
]
