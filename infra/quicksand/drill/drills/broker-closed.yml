title: The broker closes all connections
pattern: Transactional outbox
question: Is an event lost while the broker is unreachable?
button: Close RabbitMQ
seen: $Subjects are accepted, and wait at the $ENTRY service. Later ones may be shed.
fault: {closed: rabbitmq}
symptom:
  query: max(outbox_oldest_age_seconds) > 5
  panel: Outbox age
alerts: [OutboxStalled, BrokerConnectionDown]
recovery: 45
holds: >-
  An event is a row that is committed with its change. The services keep reconnecting, and the relay publishes the event
  when the broker accepts connections again.
without: A change would be committed and its event lost, so no other service would ever hear of it.
