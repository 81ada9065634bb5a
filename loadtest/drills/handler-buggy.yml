title: The handler of one event type has a bug
pattern: Dead letters and replay
question: Are new orders charged while no cancellation can be handled?
fault: {service: payment, bug: error, event: order.cancelled.v1}
symptom:
  query: sum(rate(messages_processed_total{service="payment",result="retry"}[1m])) > 0
  panel: Handled
alerts: [EventsFailing]
recovery: 30
holds: >-
  Each failing event is set aside at once. While retries fail, an instance makes only a few each second, however many
  orders wait. Refunds are late until the bug is gone.
without: Each failure would pause the consumer, and healthy orders would wait longer and longer.
