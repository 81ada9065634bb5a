# Amends infra/quicksand/drill/drills/redis-frozen.yml.
switch:
  service: order
  setting: QS_REDIS_TIMEOUT_SECONDS
  value: "86400"
  query: sum(increase(orders_accepted_total[30s]))
  seconds: 30
  shows: orders accepted while Redis hangs
