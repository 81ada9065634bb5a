"""The SKUs of the products that the demo, the load tests and other tools create."""

PREFIX = "qs-test-"


def tool_sku(name: str) -> str:
    """Return the SKU for a tool's product. The prefix hides the product from the catalogue, and avoids clashes."""
    return PREFIX + name
