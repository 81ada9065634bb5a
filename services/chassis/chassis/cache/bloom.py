"""A Bloom filter in Redis, which rules out keys that do not exist, and so saves a database query.

The filter can wrongly exclude a new key between the row's commit and the moment when `part.Announcer` adds the key.
Readers with a consistency token therefore skip the filter. An unfilled filter excludes nothing. With 100,000 keys, 1 in
120 unknown keys is a false positive (128 KiB, seven bits per key; Bloom, *Space/time trade-offs in hash coding*, 1970).

Redis may lose the bits while `fill` runs (a restart, an eviction). To detect that, `fill` first sets a random mark bit,
and continues only while that bit is set. So an incomplete filter is never flagged as filled.

The filter expires, and is then filled again. Otherwise it would permanently exclude a key that was inserted without
`invalidate()`, or that Redis has lost in a failover to an older copy.
"""

import hashlib
import random
from collections.abc import Awaitable, Callable, Iterable
from itertools import batched

from chassis.cache.redis import Redis, Script

BITS = 2**20
HASHES = 7
FILLED = BITS  # the position of the bit that marks the filter as filled
MARKS = 2**16  # the number of bits after `FILLED`, from which `fill` picks its mark bit
KEYS_PER_STEP = 500
TTL_SECONDS = 600

# Sets the bits ARGV[2..]. If ARGV[1] names a mark bit that is not set, it sets nothing and returns 0.
SET = Script("""
    if ARGV[1] ~= '' and redis.call('GETBIT', KEYS[1], ARGV[1]) == 0 then return 0 end
    for i = 2, #ARGV do redis.call('SETBIT', KEYS[1], ARGV[i], 1) end
    return 1
""")


class Bloom:
    """The filter of one cache. All methods may raise `RedisAwayError`."""

    def __init__(self, redis: Redis, name: str) -> None:
        self._redis = redis
        self._bits = f"{redis.prefix}:{name}!bloom"
        self._expires = False

    async def may_contain(self, key: str) -> bool | None:
        """Return whether the key may exist, or `None` if the filter is not filled."""
        bits: list[tuple[str, int | str]] = [("u1", bit) for bit in (FILLED, *_bits(key))]
        filled, *found = await self._redis.call(lambda client: client.bitfield_ro(self._bits, *bits[0], items=bits[1:]))
        if filled and not self._expires:  # an earlier release may have filled the filter without setting an expiry
            self._expires = True
            await self._redis.call(lambda client: client.expire(self._bits, TTL_SECONDS, nx=True))
        return all(found) if filled else None

    async def add(self, key: str) -> None:
        await self._set(_bits(key))

    async def fill(self, read_keys: Callable[[], Awaitable[list[str]]]) -> bool:
        """Fill the filter with all keys. Returns `False` if Redis lost the bits meanwhile."""
        mark = FILLED + 1 + random.randrange(MARKS)  # noqa: S311  not a secret
        await self._set([mark])
        await self._redis.call(lambda client: client.expire(self._bits, TTL_SECONDS))
        for keys in batched(await read_keys(), KEYS_PER_STEP, strict=False):
            if not await self._set((bit for key in keys for bit in _bits(key)), mark):
                return False
        return await self._set([FILLED], mark)

    async def _set(self, bits: Iterable[int], mark: int | None = None) -> bool:
        return bool(await self._redis.run(SET, [self._bits], ["" if mark is None else mark, *bits]))


def _bits(key: str) -> list[int]:
    digest = hashlib.blake2b(key.encode(), digest_size=4 * HASHES).digest()
    return [int.from_bytes(digest[at : at + 4]) % BITS for at in range(0, 4 * HASHES, 4)]
