title: The card provider is down
pattern: Circuit breaker
question: What happens to payments while no card can be charged?
fault: {simulator: provider, faults: {down: true}}
symptom:
  query: max(circuit_breaker_state{dependency="provider",state="open"}) > 0
  panel: Circuit breakers
alerts: [CircuitBreakerOpen, EffectsStalled]
recovery: 30
holds: >-
  A charge is a row in the payment service's database. It is retried until its deadline. Then it is
  voided, and the payment is declined. The open breaker lets only a few probes through, so other calls fail fast.
without: Every call would wait for its timeout, and all retries would hit the provider at once when it recovers.
