# The event has no fields, so its type must have one that the subscriber requires.
title: An event cannot be read
pattern: Dead letters and replay
question: Does one bad event hold up all others?
fault:
  server: leader
  begin:
    - -c
    - \connect $ENTRY_DATABASE
    - -c
    - >-
      INSERT INTO outbox (id, shard, type, subject, sequence, data, correlation_id)
      SELECT '00000000-0000-7000-8000-00000000bad0', 0, '$EVENT', '00000000-0000-7000-8000-00000000bad1', 1,
      '{}', '00000000-0000-7000-8000-00000000bad2'
  end:
    - -c
    - \connect $SUBSCRIBER_DATABASE
    - -c
    - DELETE FROM parked WHERE subject = '00000000-0000-7000-8000-00000000bad1'
    - -c
    - DELETE FROM quarantine WHERE subject = '00000000-0000-7000-8000-00000000bad1'
    - -c
    - \connect $ENTRY_DATABASE
    - -c
    - DELETE FROM outbox WHERE subject = '00000000-0000-7000-8000-00000000bad1'
symptom:
  query: max(parked_messages) > 0
  panel: Dead letters and retries
alerts: [ParkedMessages]
recovery: 30
stand_in: true
holds: >-
  The consumer parks the event, and an operator can inspect, replay or drop it. Only later events of the same $SUBJECT wait
  behind it.
without: The event would be redelivered at once, again and again, before all others.
