"""redis-py is imported only when a client is made, and then at once, so never during a request."""

import subprocess
import sys

PROGRAM = """
import sys
import chassis.__main__, chassis.testing
from chassis.cache import Redis, RedisSettings
print("redis" in sys.modules)
Redis(RedisSettings(host="127.0.0.1", user="ann", password="secret"))
print("redis.asyncio" in sys.modules)
"""


def test_the_constructor_imports_redis():
    assert subprocess.check_output([sys.executable, "-c", PROGRAM], text=True).split() == ["False", "True"]
