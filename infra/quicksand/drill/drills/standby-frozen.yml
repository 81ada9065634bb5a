title: The standby hangs
pattern: CAP and PACELC
question: For how long do commits wait for a standby that does not respond?
fault: {action: freeze, targets: [standby]}
symptom:
  query: min(replica_usable) == 0
  panel: Read routing
alerts: [ReplicaUnusable]
recovery: 45
stand_in: true
one_standby: true
holds: The replication connection times out after some seconds. Then Patroni lets the primary continue alone.
without: Commits would wait until somebody has noticed.
