"""Requests made from the API's own documentation, sound and broken ones; Schemathesis holds each answer against it."""

import json
import os
import re
import subprocess
from pathlib import Path
from typing import Any

from quicksand.base.checkout import INFRA, PYTHON

PROGRAM = Path(PYTHON).with_name("schemathesis")
CASES = re.compile(r"(\d+) generated")
PER_SECOND = 90  # below a caller's limit: what is refused for its number says nothing


def hold_to_documentation(url: str, token: str, sku: str, directory: Path, *, seed: int, examples: int) -> int:
    """Returns how many cases were tried, of which `examples` of each operation at random.

    Raises `AssertionError` with the request for each answer of 5xx, and each that the documentation does not have.
    `sku` is a product that can be ordered.
    """
    file = directory / "openapi.json"
    file.write_text(json.dumps(_orderable(sku)))
    words = ["run", str(file), "--url", url, "--header", f"Authorization: Bearer {token}", "--continue-on-failure"]
    # This check sends the token above where it means to leave it out; `ignored_auth` does leave it out.
    words += ["--exclude-checks", "missing_required_header"]
    words += ["--seed", str(seed), "--max-examples", str(examples), "--rate-limit", f"{PER_SECOND}/s"]
    variables = {**os.environ, "SCHEMATHESIS_HOOKS": "outside.fresh_keys"}
    done = subprocess.run([PROGRAM, *words], cwd=directory, env=variables, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    found = CASES.search(done.stdout)
    assert found is not None, done.stdout
    return int(found[1])


def _orderable(sku: str) -> dict[str, Any]:
    """The documentation, with orders for this product alone: for any other, a sound one is refused, too."""
    document: dict[str, Any] = json.loads((INFRA / "edge" / "pages" / "openapi.json").read_text())
    schemas = document["components"]["schemas"]
    schemas["Line"]["properties"]["sku"] = {"const": sku}
    schemas["PlaceOrder"]["properties"]["items"]["maxItems"] = 1  # one line for each product
    del schemas["PlaceOrder"]["examples"], schemas["PlaceOrder"]["properties"]["expected"]
    return document
