# Amends infra/quicksand/drill/drills/redis-full.yml.
alerts: [RedisEvictions, CacheHitRatioLow]
