title: The broker is down
pattern: Transactional outbox
question: Is an event lost that cannot be published?
button: Stop RabbitMQ
seen: $Subjects are accepted, and wait at the $ENTRY service. Later ones may be shed.
fault: {action: stop, targets: [rabbitmq]}
symptom:
  query: max(outbox_oldest_age_seconds) > 5
  panel: Outbox age
alerts: [OutboxStalled, BrokerConnectionDown]
recovery: 60
short: true
holds: An event is a row that is committed with its change. The relay publishes it when the broker is back.
without: A change would be committed and its event lost, so no other service would ever hear of it.
