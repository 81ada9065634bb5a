title: The provider's webhooks are lost
pattern: Webhooks with polling
question: Is an order confirmed when payment is never told that its customer has confirmed at the bank?
fault:
  together:
    - {simulator: provider, faults: {webhook_loss_rate: 1}}
    - {customer: confirming, orders: 1, card: tok_3ds}
symptom:
  query: sum(rate(payment_updates_total{trigger="poll"}[30s])) > 0.2
  panel: Late payment updates
alerts: [WebhooksMissing]
recovery: 30
holds: >-
  A payment that waits has a timer, and asks the provider after 5 s, then with backoff. The order is confirmed some
  seconds later than with a webhook.
without: The customer would have paid, the order would expire ten minutes later, and the money would be refunded.
