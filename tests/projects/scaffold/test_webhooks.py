"""The examples of docs/how-to/webhooks.md work, in a copy of the checkout."""

import json

from outside import examples
from outside.checkout import copied, python
from quicksand.base.checkout import CHECKOUT

PAGE = CHECKOUT / "docs" / "how-to" / "webhooks.md"


def test_the_service_passes_its_tests_and_documents_the_route(tmp_path):
    with copied(tmp_path) as copy:
        python(copy, "-m", *examples.command("quicksand new-service"))
        for example in examples.of_page(PAGE):
            example.follow(copy / "services" / "shipping")
        python(copy, "-m", "quicksand.dev.generate")
        assert "/shipments/webhooks" in json.loads((copy / "docs/openapi/shipping.json").read_text())["paths"]
        assert "test_shipping_webhooks.py ." in python(copy, "-m", "pytest", "services/shipping", "-k", "webhook")
        python(copy, "-m", "ruff", "check", "services/shipping")
        python(copy, "-m", "ruff", "format", "--check", "services/shipping")
