"""What a service's caches tell the other parts about themselves."""


class CacheLifetimes(dict[str, float]):
    """By a cache's name: how many seconds after a change the cache may still hold the old row.

    It is in `Database.shared`, and empty in a service without a cache.
    """
