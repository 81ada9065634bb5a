title: One event reaches SQL that fails
pattern: Dead letters and replay
question: Does one poison message stop the payments of all customers?
fault: {service: payment, bug: sql, event: order.placed.v1, single: true}
symptom:
  query: sum(rate(messages_processed_total{service="payment",result="retry"}[1m])) > 0
  panel: Handled
alerts: [EventsFailing]
recovery: 30
holds: >-
  The event is set aside with the later events of its order, and retried from the database with backoff. The consumer
  continues with all other orders. After the repair a retry succeeds, and nothing has to be replayed.
without: The consumer would retry this event in place, and all events behind it would wait.
