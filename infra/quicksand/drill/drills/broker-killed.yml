title: The broker is killed
pattern: Transactional outbox
question: Is a message lost with the broker that had just taken it?
fault: {action: kill, targets: [rabbitmq]}
symptom:
  query: sum(rate(broker_connection_failures_total[1m])) > 0
  panel: Broker reconnects
recovery: 60
holds: >-
  An event counts as published when the broker has confirmed that it is on disk. What was not confirmed is sent again.
without: Whatever the broker had in memory would be lost silently.
