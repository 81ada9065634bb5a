"""The shop's entries in the client history: orders, cancellations, product updates, and reads."""

from shop.history.exchange import line
from shop.history.lines import LINES

__all__ = ["LINES", "line"]
