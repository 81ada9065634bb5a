"""What `openapi.json` says of the API is so. EXAMPLES=800 makes ten thousand requests, and SEED= other ones."""

import os
from pathlib import Path

import pytest

from outside.described import hold_to_documentation
from outside.shop import Shop, fresh
from quicksand.clients.tokens import ADMIN, Tokens
from quicksand.runtimes.native import NativeStack

pytestmark = pytest.mark.long

SEED = int(os.environ.get("SEED") or 1)
EXAMPLES = int(os.environ.get("EXAMPLES") or 50)  # of each operation


async def test_every_answer_is_as_documented(stack: NativeStack, shop: Shop, tokens: Tokens, tmp_path: Path) -> None:
    sku, token = await shop.stock_up(1_000_000_000), tokens.of(fresh("tester"), ADMIN)
    assert hold_to_documentation(stack.url("edge"), token, sku, tmp_path, seed=SEED, examples=EXAMPLES) > 10 * EXAMPLES
