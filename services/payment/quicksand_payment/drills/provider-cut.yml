title: The payment service is cut off from the card provider
pattern: Unknown outcome
question: Was a card charged when neither a response nor an error arrives?
fault: {cut: [$SERVICE*], servers: [provider]}
symptom:
  query: max(circuit_breaker_state{dependency="provider",state="open"}) > 0
  panel: Circuit breakers
alerts: [CircuitBreakerOpen, RetryAmplification]
recovery: 30
holds: >-
  The outcome is unknown, so the charge is retried with the same idempotency key. After its deadline it is voided, and
  the void is retried until the provider accepts it.
without: Some customers would pay for purchases that were cancelled.
