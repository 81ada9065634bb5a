"""Normalization of user input, currencies and derived ids. Amounts are integers in their currency's minor unit."""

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
