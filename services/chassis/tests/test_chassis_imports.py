"""A slow library is imported only by the object that needs it, and then at once, so never during a request."""

import subprocess
import sys

import pytest

PROGRAM = """
import sys
import chassis.__main__, chassis.testing
from chassis.cache import Redis, RedisSettings
from chassis.http import Peer
from chassis.http.issuer import Issuer, TokenSettings
print({library!r} in sys.modules)
{construction}
print({library!r} in sys.modules)
"""


@pytest.mark.parametrize(
    ("library", "construction"),
    [
        ("redis.asyncio", "Redis(RedisSettings(host='127.0.0.1', user='ann', password='secret'))"),
        ("aiohttp", "Peer('slot', 'http://127.0.0.1')"),
        ("aiohttp", "Issuer(TokenSettings.model_construct(issuer='http://127.0.0.1'), production=False)"),
    ],
)
def test_a_constructor_imports_its_library(library, construction):
    program = PROGRAM.format(library=library, construction=construction)
    assert subprocess.check_output([sys.executable, "-c", program], text=True).split() == ["False", "True"]
