# Amends infra/quicksand/drill/drills/broker-cut.yml.
alerts: [OutboxStalled, BrokerConnectionDown, QueueWithoutConsumer]
