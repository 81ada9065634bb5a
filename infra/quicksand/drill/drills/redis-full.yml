title: Redis is too small
pattern: TTL and eviction
question: What happens if the cache cannot hold what is read?
fault:
  server: redis
  begin: [CONFIG, SET, maxmemory, "1"]
  end: [CONFIG, SET, maxmemory, 64mb]
  current: [CONFIG, GET, maxmemory]
symptom:
  query: sum(rate(redis_evicted_keys_total[1m])) > 0
  panel: Expired and evicted keys
alerts: [RedisEvictions]
recovery: 30
stand_in: true
holds: Redis evicts the least used keys. Whatever is missing is read from the database.
without: Redis would reject writes or be killed, and old entries could never be replaced.
