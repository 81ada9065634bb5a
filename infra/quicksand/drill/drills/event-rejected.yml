# No contract has the type, so the topic permission denies it.
title: The broker rejects 1,000 events
pattern: Transactional outbox
question: Do the events that a rolled-back release has left in the outbox hold up all others?
fault:
  server: leader
  seconds: 45  # longer than a backlog may last before commands are shed
  begin:
    - -c
    - \connect $ENTRY_DATABASE
    - -c
    - >-
      INSERT INTO outbox (id, shard, type, subject, sequence, data, correlation_id)
      SELECT id, n % 4, 'drill.withdrawn.v1', id, 1, '{}', id
      FROM generate_series(1000, 1999) AS n, CAST('00000000-0000-7000-8000-00000bad' || n AS uuid) AS id
  end:
    - -c
    - \connect $ENTRY_DATABASE
    - -c
    # The lock waits for a pass of the relay that would block these subjects again.
    - >-
      LOCK outbox_blocked IN EXCLUSIVE MODE;
      WITH dropped AS (DELETE FROM outbox WHERE type = 'drill.withdrawn.v1' AND published_at IS NULL RETURNING subject)
      DELETE FROM outbox_blocked WHERE subject IN (TABLE dropped)
symptom:
  query: max(outbox_blocked_subjects) > 0
  panel: Dead letters and retries
alerts: [OutboxBlocked]
recovery: 30
stand_in: true
completes: 0.99
holds: >-
  The relay finds out which message the broker has rejected, and retries only its $SUBJECTS with backoff. They do not
  count as backlog. An operator can list and drop such events.
without: Each rejection would look like a lost connection, and after 30 s all new $SUBJECTS would be shed.
