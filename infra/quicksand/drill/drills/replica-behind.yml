title: The replica falls behind
pattern: Read-your-writes
question: Does a client see a stale state of its own $SUBJECT?
fault:
  server: standby
  begin:
    - -c
    - >-
      COPY (SELECT pid FROM pg_stat_activity WHERE backend_type = 'startup') TO PROGRAM 'read pid; kill -STOP $pid'
  end:
    - -c
    - >-
      COPY (SELECT pid FROM pg_stat_activity WHERE backend_type = 'startup') TO PROGRAM 'read pid; kill -CONT $pid'
symptom:
  query: max(replica_lag_seconds) > 3
  panel: Replication lag
alerts: [ReplicaLagHigh, ReplicaUnusable]
recovery: 30
stand_in: true
one_standby: true
holds: >-
  The response to each command has a consistency token: the database's LSN. Reads with this token do not go to a replica
  that is behind it. A replica that is more than 5 seconds behind is not used at all.
without: Clients would not find the $SUBJECT that they have just created, and create it again.
