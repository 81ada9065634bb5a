title: The standby is lost
pattern: CAP and PACELC
question: Are $SUBJECTS accepted while no standby could take over?
fault: {action: lose, targets: [standby]}
symptom:
  query: min(replica_usable) == 0
  panel: Read routing
alerts: [NoSynchronousStandby, ReplicaNotStreaming, ReplicaUnusable]
recovery: 30
stand_in: true
one_standby: true
short: true
holds: Patroni lets the primary go on alone as soon as it knows that the standby is gone. Reads go to the primary.
without: With a fixed list of synchronous standbys every commit would wait until one is back.
