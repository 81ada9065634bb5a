title: The card provider limits its rate
pattern: Rate limiting
question: How many orders complete when one and a half times as many arrive as the provider permits?
rate: 3
fault:
  seconds: 90
  together:
    - {simulator: provider, faults: {requests_per_second: 8}}
    - {customer: eager, orders: 9}
symptom:
  query: sum(rate(effect_rate_limited_total{dependency="provider"}[30s])) > 0
  panel: Rate-limited calls
alerts: [DependencyRateLimited]
recovery: 30
minimum:
  shows: goodput as a share of the limit
  query: sum(rate(sagas_completed_total{outcome="confirmed"}[90s])) / 8
  value: 0.8
holds: >-
  Payment waits for Retry-After, and slows down to the rate that the provider accepts. Charges wait in order of arrival, so
  the order service sees the queue and sheds the excess.
without: The rejections would open the circuit breaker, and much of the permitted rate would stay unused.
