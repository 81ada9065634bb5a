"""The condition that hides the products of load tests, drills and the demo from the catalogue.

The tools mark their products with the SKU prefix `qs-test-`. A new shop can delete the legacy condition.
"""

from sqlalchemy import func, or_

from order.models import Product

# The tools of releases up to 1.1 used no prefix, and their products may still be stored.
_IS_LEGACY_TEST_PRODUCT = or_(
    Product.name == "Load test " + Product.sku,
    func.concat_ws(" ", Product.sku, Product.name, Product.price_cents).regexp_match(
        r"^((bench-(\d|reads)|contrast-\w+-\d+) Bench 1000|k6-\S+ Ticket from k6 1800"
        r"|room-(concert Concert 2500|festival Festival 4000|theatre Theatre 3500))$"
    ),
)

IS_TEST_PRODUCT = or_(Product.sku.startswith("qs-test-"), _IS_LEGACY_TEST_PRODUCT)
