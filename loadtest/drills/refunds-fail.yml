title: Refunds are slow, and fail
pattern: Webhooks with polling
question: Does a customer get the money back when the refund that the provider accepted fails later?
fault:
  seconds: 20
  together:
    - {simulator: provider, faults: {refund_delay_ms: 3000, refund_failure_rate: 1}}
    - {customer: regretting, orders: 1, cancels: true}
symptom:
  query: >-
    sum(rate(effect_calls_total{kind="refund",result="done"}[30s]))
    > 0.2 + 1.5 * sum(rate(saga_compensations_total{step="refund_payment"}[30s]))
  panel: Effect attempts
recovery: 30
holds: >-
  A refund that is pending is not taken as done. When it fails, payment requests another one, and the customer gets the
  email only when the money is back. After three failures the call is parked for an operator.
without: The shop would announce a refund and keep the money.
