# Who is asked for metrics. The targets are in targets/*.json beside this file, written by whoever starts the stack.

global:
  scrape_interval: 5s       # fast enough to see a failover of some seconds; slower hides what the drills show
  scrape_timeout: 4s
  evaluation_interval: 5s

rule_files: [rules/*.yml]

alerting:
  alertmanagers:
    - file_sd_configs: [{files: [targets/alertmanager.json]}]

scrape_configs:
  # The services, on their internal ports. Labels: service = NAME, instance = NAME-2.
  - job_name: services
    file_sd_configs: [{files: [targets/services.json]}]

  # The broker as a whole: memory, alarms, the Raft log, what could not be routed.
  - job_name: rabbitmq
    file_sd_configs: [{files: [targets/rabbitmq.json]}]

  # Its queues one by one: a stuck partition must not hide in a sum. Only these two families, because every other one
  # has a series for each connection and channel. The same on 3.10 and 4.x.
  - job_name: rabbitmq-queues
    metrics_path: /metrics/detailed
    params: {family: [queue_coarse_metrics, queue_consumer_count]}
    file_sd_configs: [{files: [targets/rabbitmq.json]}]

  - job_name: edge
    params: {no-maint: [empty]}  # without the unused slots for instances
    file_sd_configs: [{files: [targets/edge.json]}]

  - job_name: redis
    file_sd_configs: [{files: [targets/redis.json]}]

  # Who leads, who follows, how far behind. Nobody, where the two nodes are a plain pair.
  - job_name: patroni
    file_sd_configs: [{files: [targets/patroni.json]}]

  # How old the backups are, from the primary; and each Postgres node's free disk space.
  - job_name: backups
    file_sd_configs: [{files: [targets/backups.json]}]

  # Simulators with metrics, such as the faults that they inject.
  # generated: simulators, from services/*/simulator.toml by `quicksand generate`
  - job_name: provider
    file_sd_configs: [{files: [targets/provider.json]}]
  # end of generated

  # What programs that end have left behind: the last verify's result, the faults of a drill.
  - job_name: pushgateway
    honor_labels: true
    file_sd_configs: [{files: [targets/pushgateway.json]}]

  # The load generator, while one runs; its absence is no fault.
  - job_name: load
    scrape_interval: 2s
    scrape_timeout: 1s
    file_sd_configs: [{files: [targets/load.json]}]

  # Less often, because no alert could report the failure of one of these two.
  - job_name: prometheus
    scrape_interval: 15s
    file_sd_configs: [{files: [targets/prometheus.json]}]

  - job_name: alertmanager
    scrape_interval: 15s
    file_sd_configs: [{files: [targets/alertmanager.json]}]

  # generated: own, from config/scrape.yml by `quicksand generate`
  # end of generated
