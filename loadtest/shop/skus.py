"""The SKUs of the tools' products."""

PREFIX = "qs-test-"


def tool_sku(name: str) -> str:
    """Prefix a SKU, so that the catalogue omits it and it cannot collide with a real product's."""
    return PREFIX + name
