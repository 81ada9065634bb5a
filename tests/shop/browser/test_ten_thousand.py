"""Ten thousand requests made from the API's documentation: none fails, and every answer is as documented."""

import os
import secrets
from pathlib import Path

import pytest

from outside.described import hold_to_documentation
from outside.shop import Shop, fresh
from outside.suites import LONG_TIMEOUT_SECONDS
from quicksand.clients.tokens import ADMIN, Tokens
from quicksand.runtimes.native import Stack

LEAST = 10_000
EXAMPLES = 800  # of each operation


@pytest.mark.timeout(LONG_TIMEOUT_SECONDS)
async def test_ten_thousand_answers_are_as_documented(stack: Stack, shop: Shop, tokens: Tokens, tmp_path: Path) -> None:
    seed = int(os.environ.get("SEED") or secrets.randbits(32))
    print(f"SEED={seed}")
    sku, token = await shop.stock_up(1_000_000_000), tokens.of(fresh("tester"), ADMIN)
    assert hold_to_documentation(stack.url("edge"), token, sku, tmp_path, seed=seed, examples=EXAMPLES) >= LEAST
