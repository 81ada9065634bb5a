"""Finds the shop's domain terms, which the chassis and the tools must not use."""

import re
from collections.abc import Collection

SHOP = (
    *("order", "payment", "notification", "provider", "mail", "mailsink", "product", "stock", "sku", "shop"),
    *("charge", "refund", "money"),
)
# Matches the word "order" where it means a sequence. It is the shop's term only in the plural, in quotes, or in a name.
SEQUENCE = r"(?<!\S)order(?![\w'/-]|\.\w)|\border[ _]by\b"
# Names in third-party software that happen to contain a term of the shop.
FOREIGN_NAMES = (
    r"\b_provider\b|(?:tracer|logger)[ _]?provider",  # OpenTelemetry
    r"credential_?provider",  # redis-py
    r"itertools import .*product|\bproduct\(|^from email\.utils import|\border=True|static_order",  # Python
    r"\b(?:prometheus|alertmanager)_notifications?_",
    r'"parallelism": 1, "order"',  # Swarm
    r'"order", "orderby"|RENAME customer',  # SQL
    r"^providers:$",  # Grafana
)
OTHER_SENSES = re.compile("|".join((SEQUENCE, *FOREIGN_NAMES)), re.IGNORECASE)


class Words:
    """Matches the given words, also as parts of names: `order_id`, `OrderPlaced`, `MAX_ORDERS`."""

    def __init__(self, words: Collection[str]) -> None:
        forms = (rf"(?:(?<![A-Za-z]){word}|{word.title()})s?|(?<![A-Z]){word.upper()}[sS]?(?![A-Z])" for word in words)
        self._exact = re.compile(rf"(?:{'|'.join(forms)})(?![a-z])")
        self._rough = re.compile("|".join(words))  # a fast prefilter that rules out most lines

    def first(self, line: str) -> str:
        """Return the first word that the line uses in the shop's sense, or an empty string."""
        match = self._rough.search(line.lower()) and self._exact.search(OTHER_SENSES.sub(" ", line))
        return match[0] if match else ""
