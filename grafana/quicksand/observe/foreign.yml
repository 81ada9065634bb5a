# Metrics of the servers that panels and rules read. They are their makers'; what they mean to us is said here.
Prometheus:
  up: 1 where the last scrape of a target succeeded.
  ALERTS: 1 for every alert that is pending or firing.
the services:
  process_cpu_seconds_total: CPU time a service has used.
  process_resident_memory_bytes: Memory a service holds.
  process_start_time_seconds: When a process was started.
edge:
  haproxy_frontend_http_requests_total: Requests that came to the edge.
  haproxy_frontend_http_responses_total: Answers of the edge, by class of status.
  haproxy_backend_active_servers: Instances of a service that the edge sends requests to.
  haproxy_backend_retry_warnings_total: Requests that the edge has sent a second time.
RabbitMQ:
  rabbitmq_detailed_queue_messages: Messages in a queue, delivered ones included.
  rabbitmq_detailed_queue_messages_ready: Messages in a queue that nobody has yet.
  rabbitmq_detailed_queue_messages_unacked: Messages that a consumer has not acknowledged.
  rabbitmq_detailed_queue_consumers: Consumers of a queue, active and waiting.
  rabbitmq_process_resident_memory_bytes: Memory the broker holds.
  rabbitmq_resident_memory_limit_bytes: Memory above which it blocks publishers.
  rabbitmq_disk_space_available_bytes: Free disk.
  rabbitmq_disk_space_available_limit_bytes: Free disk below which it blocks publishers.
  rabbitmq_alarms_memory_used_watermark: 1 while publishers are blocked for memory.
  rabbitmq_alarms_free_disk_space_watermark: 1 while publishers are blocked for disk.
RabbitMQ up to 4.1:
  rabbitmq_raft_entry_commit_latency_seconds: Time until a quorum queue's entry is on disk.
RabbitMQ from 4.2:
  rabbitmq_raft_max_commit_latency_seconds: The same, of the queue that takes longest.
Redis:
  redis_memory_used_bytes: Memory that keys and clients take.
  redis_memory_max_bytes: Memory above which keys are evicted.
  redis_evicted_keys_total: Keys thrown out because memory was short.
  redis_expired_keys_total: Keys whose time was over.
  redis_up: 1 while Redis answers its exporter.
the leading Postgres node:
  backup_age_seconds: Since the last base backup ended; since the cluster was made, where it has none.
  backup_log_waiting_seconds: How long the oldest finished file of the log has waited to be archived.
Patroni:
  patroni_primary: 1 for the node that leads.
  patroni_replica: 1 for a node that follows.
  patroni_sync_standby: 1 for the standby that commits wait for.
  patroni_postgres_streaming: 1 for a standby that gets the log as it is written.
  patroni_postgres_timeline: How often the lead has changed, plus one.
  patroni_dcs_last_seen: When etcd last answered a node.
