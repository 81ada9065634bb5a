"""The shop's words, which the chassis and the tools must not know."""

import re
from collections.abc import Collection

SHOP = (
    *("order", "payment", "notification", "provider", "mail", "mailsink", "product", "stock", "sku", "shop"),
    *("charge", "refund", "money"),
)
# By itself, "order" is mostly a sequence. It counts as a plural, as a quoted name and as a part of a name.
SEQUENCE = r"(?<!\S)order(?![\w'/-]|\.\w)|\border[ _]by\b"
FOREIGN_NAMES = (
    r"\b_provider\b|(?:tracer|logger)[ _]?provider",  # OpenTelemetry
    r"credential_?provider",  # redis-py
    r"itertools import .*product|\bproduct\(|^from email\.utils import|\border=True",  # the standard library
    r"\b(?:prometheus|alertmanager)_notifications?_",
    r'"parallelism": 1, "order"',  # Swarm
    r'"order", "orderby"|RENAME customer',  # SQL
    r"^providers:$",  # Grafana
)
OTHER_SENSES = re.compile("|".join((SEQUENCE, *FOREIGN_NAMES)), re.IGNORECASE)


class Words:
    """Finds each as a word, or as a part of a name: `order_id`, `OrderPlaced`, `MAX_ORDERS`."""

    def __init__(self, words: Collection[str]) -> None:
        forms = (rf"(?:(?<![A-Za-z]){word}|{word.title()})s?|(?<![A-Z]){word.upper()}[sS]?(?![A-Z])" for word in words)
        self._exact = re.compile(rf"(?:{'|'.join(forms)})(?![a-z])")
        self._rough = re.compile("|".join(words))  # many times faster, and rules out most lines

    def first(self, line: str) -> str:
        """The first one that the line has in the shop's sense; empty if none."""
        match = self._rough.search(line.lower()) and self._exact.search(OTHER_SENSES.sub(" ", line))
        return match[0] if match else ""
