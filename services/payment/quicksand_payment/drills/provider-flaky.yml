title: Most charges fail
pattern: Retry with backoff and jitter
question: How many calls does a charge cost when 60 % of them fail?
fault: {simulator: provider, faults: {error_rate: 0.6}}
symptom:
  query: >-
    sum(rate(effect_calls_total{kind="charge",result="retry"}[1m]))
    > 0.5 * sum(rate(effect_calls_total{kind="charge",result="done"}[1m]))
  panel: Retry amplification
alerts: [RetryAmplification]
recovery: 30
holds: >-
  The charge is retried with the same idempotency key and exponential backoff. The breaker opens when too many calls
  fail.
without: Immediate, synchronized retries (a retry storm) would keep the provider down.
