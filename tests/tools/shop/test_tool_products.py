"""The tools write only products with the reserved prefix, so they can overwrite no real one."""

from quicksand.base.checkout import CHECKOUT
from shop.bench import reads, shop
from shop.control_room import customer as room
from shop.demo import stories
from shop.faults import customer as drill
from shop.journeys.options import Shelf


def test_every_tool_uses_the_prefix() -> None:
    skus = [product.sku for product in (*stories.PRODUCTS, *room.PRODUCTS)]
    skus += [*Shelf().stock("run", 1), *Shelf(on_sale=True).stock("run", 1), *shop.STOCK, reads.SKU, drill.SKU]
    assert [sku for sku in skus if not sku.startswith("qs-test-")] == []
    assert "const sku = `qs-test-" in (CHECKOUT / "loadtest/k6/orders.js").read_text()
