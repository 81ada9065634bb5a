title: The provider's responses are lost
pattern: Unknown outcome
question: Is a customer charged twice if the first charge's outcome is unknown?
fault: {simulator: provider, faults: {lost_answer_rate: 0.6}}
symptom:
  query: >-
    sum(rate(effect_calls_total{kind="charge",result="retry"}[1m]))
    > 0.5 * sum(rate(effect_calls_total{kind="charge",result="done"}[1m]))
  panel: Effect attempts
alerts: [RetryAmplification]
recovery: 45
holds: The charge is retried with the same idempotency key, and the provider returns the stored result.
without: The customer would pay twice, or pay for a purchase that counts as unpaid.
