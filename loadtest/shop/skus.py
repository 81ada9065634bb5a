"""The SKUs of the tools' products."""

PREFIX = "qs-test-"


def tool_sku(name: str) -> str:
    """A SKU with the reserved prefix: the catalogue omits it, and it cannot be that of a real product."""
    return PREFIX + name
