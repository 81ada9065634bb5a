# prometheus.yml for Compose: the same jobs, discovered through Docker's DNS, because instances are added and removed.
# prometheus.yml explains the jobs and their intervals. tests/runtimes/docker_compose compares the two files.

global:
  scrape_interval: 5s
  scrape_timeout: 4s
  evaluation_interval: 5s
  external_labels: {grafana_url: "http://127.0.0.1:8094"}  # the base URL of the alerts' links to dashboards

rule_files: [rules/*.yml]

alerting:
  alert_relabel_configs: [{action: labeldrop, regex: grafana_url}]
  alertmanagers:
    - static_configs: [{targets: ["alertmanager:9093"]}]

scrape_configs:
  - job_name: services
    # generated: targets, from services/*/service.toml by `quicksand generate`
    dns_sd_configs: [{names: [order, payment, notification], type: A, port: 8081, refresh_interval: 5s}]
    # end of generated
    relabel_configs: [{source_labels: [__meta_dns_name], target_label: service}]

  - job_name: rabbitmq
    static_configs: [{targets: ["rabbitmq:15692"], labels: {instance: rabbitmq}}]

  - job_name: rabbitmq-queues
    metrics_path: /metrics/detailed
    params: {family: [queue_coarse_metrics, queue_consumer_count]}
    static_configs: [{targets: ["rabbitmq:15692"], labels: {instance: rabbitmq}}]

  - job_name: edge
    params: {no-maint: [empty]}  # omits unused server slots
    static_configs: [{targets: ["edge:8404"], labels: {instance: edge}}]

  - job_name: edge-certificate
    metrics_path: /certificate
    static_configs: [{targets: ["edge:8404"], labels: {instance: edge}}]

  - job_name: prometheus
    scrape_interval: 15s
    static_configs: [{targets: ["127.0.0.1:9090"], labels: {instance: prometheus}}]

  # generated: simulators, from services/*/simulator.toml by `quicksand generate`
  - job_name: provider
    static_configs: [{targets: ["provider:8080"], labels: {instance: provider}}]
  # end of generated

  - job_name: pushgateway
    honor_labels: true
    static_configs: [{targets: ["pushgateway:9091"], labels: {instance: pushgateway}}]

  # Discovered through DNS, so that it does not count as down between load tests.
  - job_name: load
    scrape_interval: 2s
    scrape_timeout: 1s
    dns_sd_configs: [{names: [loadtest-worker], type: A, port: 9646, refresh_interval: 5s}]
    file_sd_configs: [{files: [/loadtest/targets-*.json], refresh_interval: 5s}]  # from `docker compose run tools load`

  # The native runtime has no Postgres exporters.
  - job_name: postgres
    scrape_interval: 30s  # each scrape opens new connections; a node's failure shows in the job patroni
    scrape_timeout: 20s   # a busy host needs seconds; the window in TargetDown depends on both times
    static_configs:
      - {targets: ["postgres-exporter-1:9187"], labels: {instance: postgres-1}}
      - {targets: ["postgres-exporter-2:9187"], labels: {instance: postgres-2}}

  - job_name: patroni
    static_configs:
      - {targets: ["postgres-1:8008"], labels: {instance: postgres-1}}
      - {targets: ["postgres-2:8008"], labels: {instance: postgres-2}}

  - job_name: backups
    static_configs:
      - {targets: ["postgres-1:8009"], labels: {instance: postgres-1}}
      - {targets: ["postgres-2:8009"], labels: {instance: postgres-2}}

  - job_name: redis
    static_configs: [{targets: ["redis-exporter:9121"], labels: {instance: redis}}]

  - job_name: alertmanager
    scrape_interval: 15s
    static_configs: [{targets: ["alertmanager:9093"], labels: {instance: alertmanager}}]

  # generated: own, from config/scrape.yml by `quicksand generate`
  # end of generated
