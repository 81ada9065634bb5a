"""Cache-aside in Redis. Without Redis, reads are slower but correct.

Declare `CachedRows`, add `Cache` to the service's parts, read with `cached()`, and call `invalidate()` for each change.
See docs/concepts/consistency.md.
"""

from chassis.cache.cache import CachedRows, CacheReader, Row
from chassis.cache.part import Cache, cached, invalidate
from chassis.cache.redis import Redis
from chassis.cache.settings import RedisSettings

__all__ = ["Cache", "CacheReader", "CachedRows", "Redis", "RedisSettings", "Row", "cached", "invalidate"]
