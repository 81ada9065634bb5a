title: The card provider responds 500 to every refund
pattern: Circuit breaker
question: Are cards still charged while the same refunds keep failing?
fault:
  together:
    - {simulator: provider, faults: {refund_error_rate: 1}}
    - {customer: regretting, orders: 2, cancels: true}
symptom:
  query: max(effects_oldest_age_seconds{kind="refund"}) > 10
  panel: Oldest pending effect
alerts: [EffectsStalled]
recovery: 30
completes: 0.99
holds: >-
  The circuit breaker ignores effects that keep failing while other calls succeed, and probes with healthy work first. The
  refunds are retried within a budget, and succeed after the repair.
without: The oldest effects would be the probes, so twenty bad refunds would keep the breaker open for all charges.
