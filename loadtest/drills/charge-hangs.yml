title: The charges of one customer hang
pattern: Bulkhead
question: Are other cards charged while the provider never responds for one?
fault: {customer: hanging, orders: 8, card: tok_hangs, seconds: 45}
symptom:
  query: >-
    histogram_quantile(0.95, sum by (le) (rate(effect_call_duration_seconds_bucket{kind="charge"}[20s]))) > 1.5
  panel: Dependency latency
recovery: 30
completes: 0.99
holds: >-
  Each call has a timeout. A customer whose charges keep failing gets a quarter of the bulkhead's slots, and the circuit
  breaker ignores these failures. After 30 s the charge is given up and voided, and the order is cancelled.
without: Calls that hang would take one slot after the other, until no card could be charged.
