title: The card provider is slow
pattern: Circuit breaker
question: Is a slow response a failure?
fault: {simulator: provider, faults: {latency_ms: 1900}}
symptom:
  query: max(circuit_breaker_state{dependency="provider",state="open"}) > 0
  panel: Circuit breakers
alerts: [CircuitBreakerOpen]
recovery: 30
holds: >-
  A call that needs most of its timeout counts as a failure. So the breaker opens before slow calls take all bulkhead
  slots.
without: Slow calls would pile up, and the service would be as slow as the provider.
