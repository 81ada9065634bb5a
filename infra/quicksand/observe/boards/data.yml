# Prometheus scrapes the Postgres exporters every 30 s, so their rates need a fixed window.
title: Data
question: Is there a primary, does the replica keep up, and are queries waiting for connections, locks or Redis?
panels:
  - title: Postgres roles
    normal: One primary and one synchronous standby. After a failover they have changed places.
    unit: none
    kind: state-timeline
    queries:
      "{{instance}}": >-
        max by (instance) (3 * patroni_primary + patroni_sync_standby + patroni_replica)
        or 0 * max by (instance) (up{job="patroni"})
    states: {0: [down, bad], 1: [asynchronous standby, warning], 2: [synchronous standby, light-blue], 3: [primary, dark-blue]}
    size: [16, 6]
    needs: Patroni
  - title: Redis status
    normal: Up. Without Redis, reads are slower and still correct.
    unit: none
    kind: state-timeline
    queries:
      Redis: min(redis_up or up{job="redis"} == 0)
    states: {0: [down, bad], 1: [up, good]}
    size: [8, 6]
  - title: Pool utilisation
    normal: Well below 100 % of each pool. At 100 %, the next query waits.
    unit: percentunit
    queries: >-
      max by (service, pool) (database_pool_in_use_connections{service=~"$service",instance=~"$instance"}
      / database_pool_limit_connections)
    steps: {~: good, 1: bad}
    maximum: 1
  - title: Pool wait time
    normal: The p95, below 5 ms. It includes the time to open a connection.
    unit: s
    queries: >-
      histogram_quantile(0.95, sum by (service, le)
      (rate(database_pool_wait_seconds_bucket{service=~"$service",instance=~"$instance"}[$__rate_interval])))
  - title: Pool and lock timeouts
    normal: >-
      0. Each is a failed request, because a pool had no connection or a row stayed locked. Connections are abandoned when
      their node hangs and the services move to the new primary.
    unit: suffix:/s
    queries:
      "{{service}} pool {{pool}}": >-
        sum by (service, pool) (rate(database_pool_timeouts_total{service=~"$service",instance=~"$instance"}[$__rate_interval]))
      "{{service}} lock on {{table}}": >-
        sum by (service, table) (rate(database_row_locked_total{service=~"$service",instance=~"$instance"}[$__rate_interval]))
      abandoned: sum(rate(database_connections_left_total{service=~"$service",instance=~"$instance"}[$__rate_interval]))
    colours: {abandoned: warning}
  - title: Failed Redis calls
    normal: 0. Commands that failed or timed out. Meanwhile each process counts a customer's rate limit alone.
    unit: suffix:/s
    queries:
      "{{service}}": sum by (service) (rate(redis_away_total{service=~"$service",instance=~"$instance"}[$__rate_interval]))
      rate limit fallbacks: sum(rate(throttled_locally_total{service=~"$service",instance=~"$instance"}[$__rate_interval]))
    colours: {fallbacks: warning}
  - title: Replication lag
    normal: 0 s, by a heartbeat row. Above 5 s, the services read from the primary.
    unit: s
    queries: max by (service) (replica_lag_seconds{service=~"$service"})
    steps: {~: good, 3: bad}
  - title: Cache hit ratio
    normal: Above 80 % once the cache is warm.
    unit: percentunit
    queries:
      "{{cache}} hit": >-
        sum by (cache) (rate(cache_requests_total{service=~"$service",result=~"hit|negative|absent"}[$__rate_interval]))
        / (sum by (cache) (rate(cache_requests_total{service=~"$service"}[$__rate_interval])) > 0)
    steps: {~: bad, 0.5: good}
    maximum: 1
    needs: a service with a cache, and requests
rows:
  Postgres server:
    - title: Transactions
      normal: Follows the load, averaged over two minutes. Deadlocks stay 0.
      unit: suffix:/s
      queries:
        commits: sum(rate(pg_stat_database_xact_commit{datname!~"postgres|template.|"}[2m]))
        rollbacks: sum(rate(pg_stat_database_xact_rollback{datname!~"postgres|template.|"}[2m]))
        deadlocks: sum(rate(pg_stat_database_deadlocks{datname!~"postgres|template.|"}[2m]))
      size: [6, 8]
      needs: &exporter the Postgres exporter (in containers)
    - title: Waiting sessions
      normal: >-
        Near 0. Active sessions by what they wait for. Lock: another transaction. IPC: usually the synchronous standby. IO:
        the disk.
      unit: none
      queries:
        active: sum(pg_stat_activity_count{state="active",datname!~"postgres|template."})
        "{{wait_event_type}}": >-
          sum by (wait_event_type) (pg_stat_activity_count{state="active",datname!~"postgres|template.",wait_event_type!=""})
      colours: {Lock: bad, IPC: warning, Client: neutral}
      size: [6, 8]
      needs: *exporter
    - title: Locks
      normal: Follows the load. An access exclusive lock blocks every query of its table, and is normal only for an instant.
      unit: none
      queries:
        all: sum(pg_locks_count{datname!~"postgres|template."})
        "{{datname}} access exclusive": sum by (datname) (pg_locks_count{mode="accessexclusivelock",datname!~"postgres|template."})
      colours: {exclusive: bad}
      size: [6, 8]
      needs: *exporter
    - title: Longest transaction
      normal: Below a second. A long one holds its locks, and keeps vacuum from removing dead rows.
      unit: s
      queries: max by (datname) (pg_stat_activity_max_tx_duration{datname!~"postgres|template."})
      steps: {~: good, 10: bad}
      size: [6, 8]
      needs: *exporter
    - title: Server connections
      normal: Flat, and below 80 % of `max_connections` on each node.
      unit: percentunit
      queries: sum by (instance) (pg_stat_database_numbackends) / max by (instance) (pg_settings_max_connections)
      colours: &nodes {postgres-1: "#2bb3a3", postgres-2: "#a57be8", postgres-3: "#e583b9"}
      steps: {~: good, 0.8: bad}
      maximum: 1
      size: [6, 8]
      needs: *exporter
    - title: Buffer cache hit ratio
      normal: Above 99 %, over two minutes. Below that, the working set no longer fits into `shared_buffers`.
      unit: percentunit
      queries: >-
        sum by (instance) (rate(pg_stat_database_blks_hit[2m]))
        / (sum by (instance) (rate(pg_stat_database_blks_hit[2m]) + rate(pg_stat_database_blks_read[2m])) > 0)
      colours: *nodes
      steps: {~: warning, 0.99: good}
      maximum: 1
      size: [6, 8]
      needs: *exporter
    - title: Database size
      normal: Grows with the data. Old events are dropped daily.
      unit: bytes
      queries: max by (datname) (pg_database_size_bytes{datname!~"postgres|template."})
      size: [6, 8]
      needs: *exporter
    # Despite its name, the metric counts transactions.
    - title: Vacuum age
      normal: >-
        Transactions since the oldest row that vacuum has not frozen. Autovacuum resets it at 200 million. If it keeps
        growing, vacuum is blocked, and near 2 billion Postgres stops writes.
      unit: short
      queries: max by (datname) (pg_database_wraparound_age_datfrozenxid_seconds{datname!~"postgres|template."})
      steps: {~: good, 400000000: bad}
      size: [6, 8]
      needs: *exporter
  Replication and backups:
    - title: Standbys
      normal: At least one is streaming, and one is synchronous. The timeline counts the promotions.
      unit: none
      queries:
        synchronous: sum(patroni_sync_standby)
        streaming: sum(patroni_postgres_streaming)
        timeline: max(patroni_postgres_timeline)
      needs: Patroni
    - title: Replication lag in bytes
      normal: The WAL that the replica has not replayed, below a few MiB.
      unit: bytes
      queries: max by (service) (replica_lag_bytes{service=~"$service"})
    - title: Last etcd contact
      normal: A second or two. Without etcd, the primary continues while it reaches its standby, and no failover is possible.
      unit: s
      # A sample has the time at which its scrape began, so a slow scrape can report a later contact.
      queries: clamp_min(max by (name) (timestamp(patroni_dcs_last_seen) - patroni_dcs_last_seen), 0)
      colours: *nodes
      steps: {~: good, 10: bad}
      needs: Patroni
    - title: Read routing
      normal: Replica. A service reads from the primary while the replica is down, failing or too far behind.
      unit: none
      kind: state-timeline
      queries: min by (service) (replica_usable{service=~"$service",instance=~"$instance"})
      states: {0: [primary, warning], 1: [replica, good]}
    - title: Reads by node
      normal: The replica. The primary serves only what must be fresh, and what was just written (behind).
      unit: suffix:/s
      queries:
        replica: sum(rate(database_queries_total{service=~"$service",role="replica"}[$__rate_interval]))
        "primary {{reason}}": >-
          sum by (reason) (rate(database_queries_total{service=~"$service",role="primary"}[$__rate_interval]))
      colours: {replica: good, fresh: neutral, token: neutral, behind: warning, lagging: warning, away: bad, failed: bad}
    - title: Backup age
      normal: The base backup is less than a day old, and no WAL waits to be archived.
      unit: s
      queries:
        base backup: max(backup_age_seconds)
        unarchived WAL: max(backup_log_waiting_seconds)
      needs: Patroni
    - title: Backup failures
      normal: 0. A failed base backup is retried every minute.
      unit: none
      queries:
        last backup failed: max(backup_failed)
        disk full: max(backup_disk_full)
      steps: {~: good, 1: bad}
      needs: Patroni
    - title: Free disk space
      normal: Several gigabytes on each node, falling slowly. Postgres stops when its disk is full.
      unit: bytes
      queries: min by (instance) (postgres_disk_free_bytes)
      needs: Patroni
    - title: Oldest snapshot
      normal: A few seconds at most. An open snapshot, also on a standby, slows down updates of popular rows.
      unit: s
      queries: max by (service) (database_snapshot_age_seconds{service=~"$service"})
      steps: {~: good, 300: bad}
  Connections and indexes:
    - title: Connection limits
      normal: The limit, which is the least of the role's, the database's and the server's, is above what the pools need.
      unit: none
      queries:
        "{{service}} needs": >-
          sum by (service) (database_pool_limit_connections{service=~"$service"})
          + count by (service) (database_connection_limit{service=~"$service"})
        "{{service}} limit": min by (service) (database_connection_limit{service=~"$service"})
      size: [12, 8]
    - title: Missing indexes
      normal: 0. Indexes of a migration that are gone or invalid. Queries slow down as their tables grow.
      unit: none
      queries: sum by (service) (max by (service, index) (database_index_missing{service=~"$service"}))
      steps: {~: good, 1: bad}
      size: [12, 8]
  Cache and Redis:
    - title: Cache reads
      normal: Mostly hit. behind means that the reader has written since, and away that Redis did not respond.
      unit: suffix:/s
      queries: sum by (result) (rate(cache_requests_total{service=~"$service"}[$__rate_interval]))
      colours: {negative: light-blue, absent: dark-blue, replaced: neutral}
      stacked: true
      size: [6, 8]
      needs: a service with a cache
    - title: Cache latency
      normal: The p95, below 50 ms. Entries change rarely, so that of invalidations is over five minutes.
      unit: s
      queries:
        load: histogram_quantile(0.95, sum by (le) (rate(cache_load_duration_seconds_bucket{service=~"$service"}[$__rate_interval])))
        invalidation: histogram_quantile(0.95, sum by (le) (rate(cache_invalidation_age_seconds_bucket{service=~"$service"}[5m])))
      size: [6, 8]
      needs: a service with a cache, and requests
    - title: Redis memory
      normal: Below the limit. At the limit, Redis evicts the least recently used keys.
      unit: bytes
      queries:
        used: max(redis_memory_used_bytes)
        limit: max(redis_memory_max_bytes)
      size: [6, 8]
    - title: Expired and evicted keys
      normal: Expired follows the load. Evicted stays 0, or Redis is too small.
      unit: suffix:/s
      queries:
        expired: sum(rate(redis_expired_keys_total[$__rate_interval]))
        evicted: sum(rate(redis_evicted_keys_total[$__rate_interval]))
      size: [6, 8]
