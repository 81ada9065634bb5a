"""Normalization of user input, and currencies. Amounts are integers in the minor unit of their currency."""

from chassis.values.currencies import MINOR_UNIT, MINOR_UNITS, Currency, amount, digits
from chassis.values.foreign import printable
from chassis.values.typed import Code, described, line, misfit, plain, typed

__all__ = [
    "MINOR_UNIT",
    "MINOR_UNITS",
    "Code",
    "Currency",
    "amount",
    "described",
    "digits",
    "line",
    "misfit",
    "plain",
    "printable",
    "typed",
]
