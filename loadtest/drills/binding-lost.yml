title: A queue has lost a binding
pattern: Transactional outbox
question: Is an event lost that no queue takes?
fault: {vhost: orders, queue: payment.p00, unbound: p00.order.placed.v1}
symptom:
  query: sum(rate(messages_published_total{result="returned"}[1m])) > 0
  panel: Published
alerts: [UnroutableMessages]
recovery: 60
measured: 1.4
holds: >-
  The service asks the broker to return what no queue takes. Such an event stays in the outbox, and is tried again later
  each time. Events of other orders are not held up.
without: The broker would confirm the event and throw it away.
