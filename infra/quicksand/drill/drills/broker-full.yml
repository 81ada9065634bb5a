title: The broker is out of memory
pattern: Back-pressure
question: Where do events wait while the broker takes none?
fault:
  server: rabbitmq
  begin: [set_vm_memory_high_watermark, "0.00001"]
  end: [set_vm_memory_high_watermark, absolute, 512MiB]
  current: [eval, "vm_memory_monitor:get_memory_limit()."]
symptom:
  query: max(rabbitmq_alarms_memory_used_watermark) > 0
  panel: Broker memory
alerts: [BrokerAlarm, BrokerMemoryHigh, OutboxStalled]
recovery: 30
holds: >-
  The broker blocks all publishers. Events wait in the outbox, and new $SUBJECTS are shed when the oldest event has
  waited for too long.
without: The broker would be killed by the system, with all messages that it held in memory.
