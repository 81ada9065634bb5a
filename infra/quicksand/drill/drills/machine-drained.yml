title: One of three hosts is drained
pattern: Graceful shutdown
question: Do clients notice that a host is taken down for maintenance?
fault: {action: stop, targets: [node-2]}
symptom:
  query: sum(patroni_postgres_streaming) < 2
  panel: Standbys
alerts: [TargetDown or InstanceGone]
recovery: 90
stand_in: true
holds: Postgres switches over before anything is stopped, and the services finish their work in flight.
without: It would be a lost host, and no $SUBJECT could be accepted for twenty seconds.
