title: The broker closes all connections
pattern: Transactional outbox
question: Is an event lost while nobody can reach the broker?
button: Close RabbitMQ
seen: Orders are accepted, and wait at the order service.
fault: {closed: rabbitmq}
symptom:
  query: max(outbox_oldest_age_seconds) > 5
  panel: Oldest event in an outbox
alerts: [QueueWithoutConsumer, OutboxStalled, BrokerConnectionDown]
recovery: 45
holds: >-
  An event is a row that is committed with the order. The services go on trying to connect, and the relay publishes it
  when the broker lets them in again.
without: >-
  An order would be committed, and the event about it lost: nobody would charge for it or send a mail.
