"""The shop's words, which the chassis and the tools must not know."""

import re
from collections.abc import Collection

SHOP = (
    *("order", "payment", "notification", "provider", "mail", "mailsink", "product", "stock", "sku", "shop"),
    *("ticket", "charge", "refund", "money"),
)
SEQUENCE = r"(?:(?:the|this|that|its|their|any|which|no|a) )?(?:(?:own|causal|particular|same|fixed|random) )?"
OTHER_SENSES = re.compile(
    "|".join(
        (
            # A sequence.
            rf"\b(?:in|out of) {SEQUENCE}order\b|\b(?:reverse|sorted|sort|byte|start|startup) order\b",
            r"\border[ _](?:by|of|in which)\b|\border=True\b|\"order\", \"orderby\"|\bkeeps the order\b",
            # Names in OpenTelemetry, redis-py, itertools, Prometheus, Swarm and PostgreSQL.
            r"\b_provider\b|(?:Tracer|Logger)Provider|credential_?provider|itertools import .*product|\bproduct\(",
            r"\"parallelism\": 1, \"order\"|\b(?:prometheus|alertmanager)_notifications?_|RENAME customer",
            r"^providers:$",  # a key of Grafana's provisioning
            r"^from email\.utils import",  # the standard library's parser of HTTP dates
            # An alert's severity.
            r"severity\W{1,5}ticket|\bpage\W{1,4}(?:or )?ticket|\b(?:a|the) ticket\b|[\"`]ticket[\"`]",
        )
    ),
    re.IGNORECASE,
)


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
