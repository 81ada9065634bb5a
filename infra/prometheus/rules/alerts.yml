# The alerts that every project has. Each has a runbook of its name, which Prometheus serves in runbooks.html beside this file.
# The severity `page` pages the on-call engineer; `ticket` can wait for the morning. The SLOs' alerts are in burn-rates.yml, and
# the services' own in services.yml. An alert whose series name no service, queue or job has the label `component`.
groups:
  - name: alerts
    rules:
      # Present during the first three minutes after Prometheus had no recent data. Meanwhile a component that has not
      # been ready yet raises no alert. One that was ready and fails does.
      - record: stack:starting
        expr: count(up) unless count(up offset 3m)
      - alert: InvariantViolated
        expr: max by (invariant) (verify_invariant_violations) > 0
        labels: {severity: page, component: system}
        annotations:
          summary: verify found {{ $value }} violations of invariant {{ $labels.invariant }}
          runbook_url: "{{ $externalURL }}/user/runbooks.html#InvariantViolated"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/overview"
      # Availability of the instances.
      - alert: LoadShed
        expr: sum by (service, reason) (rate(http_requests_refused_total{reason!="rate"}[1m])) > 1
        for: 15s
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.service }} sheds {{ $value | humanize }} requests/s ({{ $labels.reason }})"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#LoadShed"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/services"
      # An instance that `autoscale` starts or stops is scraped for a while, too. All others must respond.
      # An instance that waits to start responds to scrapes, but serves nothing.
      # On Kubernetes a pod may start and terminate. The window covers the slowest job's last failed scrape.
      # One failed scrape of the Postgres exporter stays for up to 50 s: the interval, and the next scrape's duration.
      - alert: TargetDown
        expr: >-
          (up{job!="load"} == 0
          unless max_over_time(up{job="postgres"}[70s]) == 1
          unless (max_over_time(up[5m]) == 0 and on () stack:starting)
          unless on (service) (sum by (service) (up{job="services"}) >= on (service) autoscale_wanted_instances
          and on (service) time() - autoscale_step_timestamp_seconds < 240)
          or (startup_waiting{dependency!="restore"} > 0 unless on () stack:starting))
          unless on (pod) max_over_time(workload_pod_in_transition[30s]) > 0
        for: 15s
        labels: {severity: page}
        annotations:
          summary: >-
            {{ $labels.instance }} ({{ $labels.job }})
            {{ with $labels.dependency }}cannot start: it waits for the {{ . }}{{ else }}is down: Prometheus cannot scrape it{{ end }}
          runbook_url: "{{ $externalURL }}/user/runbooks.html#TargetDown"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/services"
      # A target that has left Docker's DNS has no `up` that could be 0, so the count is compared with its recent maximum.
      # That maximum must have lasted 30 s: an instance that returns with a new address counts twice for a moment.
      # Replacing an instance may take 30 s, too. A scale-in by `autoscale` is exempt until the maximum has left the window.
      # On Kubernetes the ready pods of every workload are compared with the desired number instead, except during a rollout.
      # A scale-out has three minutes. The first rule still applies to a service that was scaled to zero.
      # If all samples are missing, the fault is Prometheus' own. The offset gives every target time to be scraped again.
      - alert: InstanceGone
        expr: >-
          max_over_time(min_over_time(service:up:count[30s])[10m:15s])
          - (service:up:count or 0 * max_over_time(service:up:count[10m])) > 0
          and on (service) service:declared
          unless on (service) (service:up:count >= on (service) autoscale_wanted_instances
          and on (service) time() - autoscale_step_timestamp_seconds < 720)
          unless on (service) label_replace(workload_wanted_instances > 0, "service", "$1", "workload", "(.+)")
          unless on () absent_over_time(up[1m] offset 15s)
          or max by (service) (label_replace(
          min by (workload) (min_over_time(workload_wanted_instances[3m])) - max by (workload) (workload_ready_instances) > 0
          unless on (workload) workload_updating > 0, "service", "$1", "workload", "(.+)"))
        for: 30s
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.service }} is missing {{ $value }} of its instances"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#InstanceGone"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/services"
      # A rolling update has instances with both values, too, but not for this long.
      - alert: SettingsDiffer
        expr: >-
          max by (service, setting) (setting_value) != min by (service, setting) (setting_value)
          unless on (service) label_replace(workload_updating > 0, "service", "$1", "workload", "(.+)")
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: the instances of {{ $labels.service }} have different values of {{ $labels.setting }}
          runbook_url: "{{ $externalURL }}/user/runbooks.html#SettingsDiffer"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/services"
      # On Kubernetes, the backup server leads to the ready pods that the cluster's DNS does not list yet.
      - alert: BackendWithoutServer
        # generated: backends, those of services only
        expr: >-
          haproxy_backend_active_servers{proxy=~"order|payment|notification"} == 0 unless haproxy_backend_backup_servers > 0
          unless (sum_over_time(haproxy_backend_active_servers[5m])
          == max_over_time(haproxy_backend_active_servers[5m]) and on () stack:starting)
        # end of generated
        for: 10s
        labels: {severity: page}
        annotations:
          summary: the edge has no ready instance of {{ $labels.proxy }}
          runbook_url: "{{ $externalURL }}/user/runbooks.html#BackendWithoutServer"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/services"
      # The gauge drops while the edge tries the instance again. One burst of errors holds it for 15 s, and does not page.
      - alert: InstanceFailing
        expr: max by (service, instance, route, method) (max_over_time(http_route_failing[15s])) > 0
        for: 40s
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} responds 500 to {{ $labels.method }} {{ $labels.route }}"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#InstanceFailing"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/services"
      - alert: EventLoopLagHigh
        expr: >-
          histogram_quantile(0.9, sum by (service, instance, le) (rate(event_loop_lag_seconds_bucket[1m])))
          > 0.25
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: the p90 event loop lag of {{ $labels.instance }} is {{ $value | humanizeDuration }}
          runbook_url: "{{ $externalURL }}/user/runbooks.html#EventLoopLagHigh"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/services"
      - alert: CertificateExpiring
        expr: min(edge_certificate_expiry_timestamp_seconds) - time() < 21 * 86400
        labels: {severity: ticket, component: edge}
        annotations: &certificate
          summary: >-
            the edge's certificate {{ if gt $value 0.0 }}expires in {{ $value | humanizeDuration }}{{ else }}has expired{{ end }}
          runbook_url: "{{ $externalURL }}/user/runbooks.html#CertificateExpiring"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/services"
      - alert: CertificateExpiring
        expr: min(edge_certificate_expiry_timestamp_seconds) - time() < 2 * 86400
        labels: {severity: page, component: edge}
        annotations: *certificate
      # Delivery and latency of events.
      - alert: OutboxStalled
        expr: max by (service) (outbox_backlog_age_seconds) > 15
        for: 15s
        labels: {severity: page}
        annotations:
          summary: the oldest unpublished event in the outbox of {{ $labels.service }} is {{ $value | humanizeDuration }} old
          runbook_url: "{{ $externalURL }}/user/runbooks.html#OutboxStalled"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      - alert: OutboxBlocked
        expr: max by (service) (outbox_blocked_subjects) > 0
        for: 30s
        labels: {severity: page}
        annotations:
          summary: the broker rejects events of {{ $labels.service }}, and {{ $value }} subjects are blocked in its outbox
          runbook_url: "{{ $externalURL }}/user/runbooks.html#OutboxBlocked"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      - alert: SidecarRestored
        expr: max by (service) (startup_waiting{dependency="restore"}) > 0
        for: 15s
        labels: {severity: page}
        annotations:
          summary: the sidecar {{ $labels.service }} has stopped, because its database was restored from a dump
          runbook_url: "{{ $externalURL }}/user/runbooks.html#SidecarRestored"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/services"
      - alert: BrokerConnectionDown
        expr: min by (service, instance, vhost, purpose) (broker_connected) == 0
        for: 30s
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has had no {{ $labels.purpose }} connection to vhost {{ $labels.vhost }} for 30 s"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#BrokerConnectionDown"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      - alert: RelayHung
        expr: max by (service, instance) (relay_pass_age_seconds) > 60
        labels: {severity: page}
        annotations:
          summary: the outbox relay of {{ $labels.instance }} has not completed an iteration for {{ $value | humanizeDuration }}
          runbook_url: "{{ $externalURL }}/user/runbooks.html#RelayHung"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      - alert: EffectsStalled
        expr: max by (service, kind) (effects_oldest_age_seconds) > 30
        for: 15s
        labels: {severity: ticket}
        annotations:
          summary: an external call of {{ $labels.service }} ({{ $labels.kind }}) has been pending for {{ $value | humanizeDuration }}
          runbook_url: "{{ $externalURL }}/user/runbooks.html#EffectsStalled"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/resilience"
      # The first line is for a rejection before an instance's first scrape, which `increase` does not see.
      - alert: RepeatRejected
        expr: >-
          sum by (service) (
          (repeats_rejected_total and on (instance) time() - process_start_time_seconds < 120)
          or increase(repeats_rejected_total[2m])) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.service }} has rejected a request that differs from an earlier one with the same key"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#RepeatRejected"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      # After downtime, an instance gives effects up before its first scrape, which `increase` does not see.
      - alert: EffectsGivenUp
        expr: >-
          sum by (service, kind) (
          (effects_given_up_total and on (instance) time() - process_start_time_seconds < 120)
          or increase(effects_given_up_total[2m])) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.service }} has given up external calls ({{ $labels.kind }}) that had no outcome in time"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#EffectsGivenUp"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/resilience"
      - alert: TimersOverdue
        expr: max by (service) (timers_overdue_seconds) > 30
        for: 15s
        labels: {severity: ticket}
        annotations:
          summary: a timer of {{ $labels.service }} is overdue by {{ $value | humanizeDuration }}
          runbook_url: "{{ $externalURL }}/user/runbooks.html#TimersOverdue"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/services"
      - alert: ErasurePending
        expr: max by (service) (erasures_oldest_age_seconds) > 24 * 3600
        for: 15s
        labels: {severity: ticket}
        annotations:
          summary: an erasure of personal data has been pending in {{ $labels.service }} for {{ $value | humanizeDuration }}
          runbook_url: "{{ $externalURL }}/user/runbooks.html#ErasurePending"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/services"
      - alert: MessageAgeHigh
        expr: histogram_quantile(0.9, sum by (service, vhost, le) (rate(message_age_seconds_bucket[1m]))) > 5
        for: 30s
        labels: {severity: ticket}
        annotations:
          summary: the p90 consumer lag of {{ $labels.service }} in {{ $labels.vhost }} is {{ $value | humanizeDuration }}
          runbook_url: "{{ $externalURL }}/user/runbooks.html#MessageAgeHigh"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      - alert: PartitionSkew
        expr: >-
          max by (vhost, consumer) (queue:messages_ready:partition)
          > 2.5 * avg by (vhost, consumer) (queue:messages_ready:partition)
          and max by (vhost, consumer) (queue:messages_ready:partition) > 100
        for: 30s
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.consumer }} ({{ $labels.vhost }}) has a hot partition with a queue depth of {{ $value }}"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#PartitionSkew"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      - alert: EventsFailing
        expr: max by (service) (retrying_subjects) > 0
        for: 30s
        labels: {severity: ticket}
        annotations:
          # generated: subjects, from quicksand.toml by `quicksand generate`
          summary: "{{ $labels.service }} retries failing events of {{ $value }} orders"
          # end of generated
          runbook_url: "{{ $externalURL }}/user/runbooks.html#EventsFailing"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      - alert: ParkedMessages
        expr: max by (service) (parked_messages) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.service }} has {{ $value }} parked (dead-lettered) events or external calls"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#ParkedMessages"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      - alert: DeadLetters
        expr: max by (vhost, queue) (rabbitmq_detailed_queue_messages{queue=~".+[.]dead"}) > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} messages remain in the dead-letter queue {{ $labels.queue }} of {{ $labels.vhost }}"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#DeadLetters"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      - alert: QueueWithoutConsumer
        expr: >-
          max by (vhost, queue) (rabbitmq_detailed_queue_consumers{queue!~".+[.](marker|dead)"}) == 0
          unless (max by (vhost, queue) (max_over_time(rabbitmq_detailed_queue_consumers[5m])) == 0 and on () stack:starting)
        for: 15s
        labels: {severity: page}
        annotations:
          summary: queue {{ $labels.queue }} in {{ $labels.vhost }} has no consumer
          runbook_url: "{{ $externalURL }}/user/runbooks.html#QueueWithoutConsumer"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      - alert: PartitionWithoutHolder
        expr: max by (service, partition) (partition_held) == 0
        for: 30s
        labels: {severity: page}
        annotations:
          summary: no instance of {{ $labels.service }} consumes partition {{ $labels.partition }}
          runbook_url: "{{ $externalURL }}/user/runbooks.html#PartitionWithoutHolder"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      - alert: UnroutableMessages
        expr: sum by (service, type) (increase(messages_published_total{result="returned"}[5m])) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.type }} of {{ $labels.service }} is unroutable and stays in the outbox: a subscriber has no binding"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#UnroutableMessages"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      - alert: BrokerDataLost
        expr: sum by (service) (increase(outbox_republished_total[5m])) > 0
        labels: {severity: ticket}
        annotations:
          summary: RabbitMQ has lost data, and {{ $labels.service }} republishes its outbox
          runbook_url: "{{ $externalURL }}/user/runbooks.html#BrokerDataLost"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      # The Pushgateway keeps the last count for ever, even after the comparison has stopped.
      - alert: BrokerDrift
        expr: max(broker_differences) > 0 and time() - max(broker_compared_timestamp_seconds) < 120
        for: 20s
        labels: {severity: ticket, component: RabbitMQ}
        annotations:
          summary: "RabbitMQ's topology has drifted from its definition in {{ $value }} places: quicksand doctor lists them"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#BrokerDrift"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      - alert: BrokerAlarm
        expr: max(rabbitmq_alarms_memory_used_watermark) > 0 or max(rabbitmq_alarms_free_disk_space_watermark) > 0
        labels: {severity: page, component: RabbitMQ}
        annotations:
          summary: RabbitMQ has a memory or disk alarm, and blocks all publishers
          runbook_url: "{{ $externalURL }}/user/runbooks.html#BrokerAlarm"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      - alert: BrokerMemoryHigh
        expr: max(rabbitmq_process_resident_memory_bytes / rabbitmq_resident_memory_limit_bytes) > 0.8
        for: 1m
        labels: {severity: ticket, component: RabbitMQ}
        annotations:
          summary: RabbitMQ's memory is at {{ $value | humanizePercentage }} of the high watermark, at which it blocks publishers
          runbook_url: "{{ $externalURL }}/user/runbooks.html#BrokerMemoryHigh"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/messaging"
      # Failing dependencies, circuit breakers and bulkheads.
      # Requests report the fault only while they come, so the last half minute counts.
      - alert: SystemicFault
        expr: max by (service, cause) (max_over_time(systemic_fault[30s])) > 0
        for: 35s
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.service }} has paused because of a failure of its environment ({{ $labels.cause }})"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#SystemicFault"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/resilience"
      - alert: TokenIssuerDown
        expr: sum by (service) (rate(token_key_fetches_total{outcome="failed"}[1m])) > 0
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.service }} cannot fetch the keys of the OpenID Connect issuer"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#TokenIssuerDown"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/services"
      - alert: CircuitBreakerOpen
        expr: >-
          max by (service, dependency) (circuit_breaker_state{state!="closed"}) > 0
          and sum by (service, dependency) (rate(guarded_calls_total[1m])) > 0
        for: 5s
        labels: {severity: ticket}
        annotations:
          summary: "the circuit breaker of {{ $labels.service }} for {{ $labels.dependency }} is open: calls fail or are slow"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#CircuitBreakerOpen"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/resilience"
      - alert: RetryAmplification
        expr: >-
          sum by (service, kind) (rate(effect_calls_total{result=~"done|retry"}[1m]))
          / sum by (service, kind) (rate(effect_calls_total{result="done"}[1m])) > 2
        for: 30s
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.service }} needs more than two attempts per successful {{ $labels.kind }}"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#RetryAmplification"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/resilience"
      - alert: DependencyRateLimited
        expr: sum by (service, dependency) (rate(effect_rate_limited_total[40s])) > 0
        for: 45s
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.service }} keeps reaching the rate limit of {{ $labels.dependency }}"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#DependencyRateLimited"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/resilience"
      - alert: BulkheadSaturated
        expr: max by (service, dependency) (bulkhead_in_use / bulkhead_limit) >= 1
        for: 15s
        labels: {severity: ticket}
        annotations:
          summary: the bulkhead of {{ $labels.service }} for {{ $labels.dependency }} is at its concurrency limit
          runbook_url: "{{ $externalURL }}/user/runbooks.html#BulkheadSaturated"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/resilience"
      # Postgres, replication and Redis.
      # A rollout of Postgres on Kubernetes includes a switchover, which may take half a minute.
      # As in InstanceGone, a Prometheus without any samples knows nothing.
      - alert: NoPrimary
        expr: >-
          (sum(patroni_primary) or 0 * count(max_over_time(patroni_primary[15m]))) == 0
          unless (max(workload_updating{workload="postgres"}) > 0 and max(max_over_time(patroni_primary[30s])) > 0)
          unless on () (max(max_over_time(patroni_primary[5m])) == 0 and on () stack:starting)
          unless on () absent_over_time(up[1m] offset 15s)
        for: 5s
        labels: {severity: page, component: Postgres}
        annotations:
          summary: "Postgres has no primary: all writes fail"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#NoPrimary"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      # Counted until the scrape, not until now: a late scrape is no fault of etcd.
      - alert: EtcdAway
        expr: >-
          min(timestamp(patroni_dcs_last_seen) - patroni_dcs_last_seen) > 10
          unless on () (max(max_over_time(patroni_dcs_last_seen[5m])) == 0 and on () stack:starting)
        for: 5s
        labels: {severity: page, component: etcd}
        annotations:
          summary: "no Postgres node reaches Patroni's DCS (etcd, or the Kubernetes API): restore it, and restart no node"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#EtcdAway"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      - alert: EtcdSpaceLow
        expr: max(etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes) > 0.8
        labels: {severity: ticket, component: etcd}
        annotations:
          summary: etcd uses {{ $value | humanizePercentage }} of its quota, beyond which no failover is possible
          runbook_url: "{{ $externalURL }}/user/runbooks.html#EtcdSpaceLow"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      - alert: EtcdSpaceLow
        expr: max(etcd_nospace_alarm) > 0
        labels: {severity: page, component: etcd}
        annotations:
          summary: "etcd is out of space, so no failover is possible: reclaim its space, and restart no Postgres node"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#EtcdSpaceLow"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      # Without etcd no node knows that it is synchronous. That is EtcdAway, whose runbook says the opposite.
      # A rollout on Kubernetes restarts each standby.
      - alert: NoSynchronousStandby
        expr: >-
          sum(patroni_sync_standby) == 0 unless min(timestamp(patroni_dcs_last_seen) - patroni_dcs_last_seen) > 5
          unless max(max_over_time(workload_updating{workload="postgres"}[30s])) > 0
          unless on () (max(max_over_time(patroni_sync_standby[5m])) == 0 and on () stack:starting)
        for: 10s
        labels: {severity: page, component: Postgres}
        annotations:
          summary: "Postgres has no synchronous standby: if the primary fails now, there is no automatic failover"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#NoSynchronousStandby"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      # A share alone would page for a large disk that has room for months. The forecast needs an hour of samples. A node
      # with a full disk may keep crashing, and miss most scrapes.
      - alert: DatabaseDiskLow
        expr: >-
          last_over_time(postgres_disk_free_bytes[10m]) < 0.2 * last_over_time(postgres_disk_size_bytes[10m])
          and (last_over_time(postgres_disk_free_bytes[10m]) < 2 * 1024 * 1024 * 1024
          or (predict_linear(postgres_disk_free_bytes[1h], 4 * 3600) < 0 and postgres_disk_free_bytes offset 1h))
        for: 30s
        labels: {severity: page, component: Postgres}
        annotations:
          summary: "the disk of {{ $labels.instance }} has only {{ $value | humanize1024 }}B free: Postgres stops when it is full"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#DatabaseDiskLow"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      # A base backup is due each day, and the WAL is archived within a second.
      - alert: BackupBehind
        expr: max(backup_age_seconds) > 26 * 3600 or max(backup_log_waiting_seconds) > 120
        for: 2m
        labels: {severity: ticket, component: Postgres}
        annotations:
          summary: "backups or WAL archiving are {{ $value | humanizeDuration }} behind: newer data may not be recoverable"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#BackupBehind"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      - alert: ReplicaNotStreaming
        expr: >-
          sum(patroni_postgres_streaming) == 0
          unless on () (max(max_over_time(patroni_postgres_streaming[5m])) == 0 and on () stack:starting)
        for: 10s
        labels: {severity: ticket, component: Postgres}
        annotations:
          summary: "no standby is streaming WAL: reads go to the primary, and the standbys become stale"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#ReplicaNotStreaming"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      - alert: ReplicaLagHigh
        expr: max(replica_lag_seconds) > 3
        for: 15s
        labels: {severity: ticket, component: Postgres}
        annotations:
          summary: the replication lag is {{ $value | humanizeDuration }}
          runbook_url: "{{ $externalURL }}/user/runbooks.html#ReplicaLagHigh"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      - alert: ReplicaUnusable
        expr: >-
          min by (service) (replica_usable) == 0
          unless (max by (service) (max_over_time(replica_usable[5m])) == 0 and on () stack:starting)
        for: 15s
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.service }} reads from the primary, because the replica is down, failing or lagging"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#ReplicaUnusable"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      - alert: RowLocked
        expr: sum by (service, table) (increase(database_row_locked_total[30s])) > 0
        for: 15s
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.service }} rejects requests after lock timeouts on a row of {{ $labels.table }}"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#RowLocked"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      - alert: SnapshotHeld
        expr: max(database_snapshot_age_seconds) > 300
        labels: {severity: ticket, component: Postgres}
        annotations:
          summary: "a Postgres snapshot has been open for {{ $value | humanizeDuration }}: quicksand doctor names its session"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#SnapshotHeld"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      - alert: PoolExhausted
        expr: >-
          max by (service, instance, pool) (
          database_pool_in_use_connections / database_pool_limit_connections) >= 1
          or max by (service, instance, pool) (increase(database_pool_timeouts_total[1m])) > 0
        for: 15s
        labels: {severity: ticket}
        annotations:
          summary: the connection pool {{ $labels.pool }} of {{ $labels.instance }} is exhausted
          runbook_url: "{{ $externalURL }}/user/runbooks.html#PoolExhausted"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      # Without a replica all three pools are on the primary. Each instance has one more connection, to watch the node.
      - alert: ConnectionLimitLow
        expr: >-
          min by (service) (database_connection_limit)
          < sum by (service) (database_pool_limit_connections) + count by (service) (database_connection_limit)
        for: 15s
        labels: {severity: ticket}
        annotations:
          summary: the database connection limit of {{ $labels.service }} is {{ $value }}, less than its pools need
          runbook_url: "{{ $externalURL }}/user/runbooks.html#ConnectionLimitLow"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      - alert: IndexMissing
        expr: max by (service, index) (database_index_missing) > 0
        for: 15s
        labels: {severity: ticket}
        annotations:
          summary: the index {{ $labels.index }} is missing in the database of {{ $labels.service }}
          runbook_url: "{{ $externalURL }}/user/runbooks.html#IndexMissing"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      - alert: CacheHitRatioLow
        expr: >-
          sum by (cache) (rate(cache_requests_total{result=~"hit|negative|absent"}[2m]))
          / sum by (cache) (rate(cache_requests_total[2m])) < 0.5
          and sum by (cache) (rate(cache_requests_total[2m])) > 1
        for: 1m
        labels: {severity: ticket, component: Redis}
        annotations:
          summary: the hit ratio of the cache {{ $labels.cache }} is only {{ $value | humanizePercentage }}
          runbook_url: "{{ $externalURL }}/user/runbooks.html#CacheHitRatioLow"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      - alert: RedisEvictions
        expr: increase(redis_evicted_keys_total[5m]) > 0
        labels: {severity: ticket, component: Redis}
        annotations:
          summary: "Redis evicted {{ $value | humanize }} keys in five minutes: its memory limit is too low for the working set"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#RedisEvictions"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
      # On a busy host a short stall opens the breaker, and every call of that second counts. A minute's rate would
      # outlast `for`, so an instance's failures must continue, and be more than a tenth of its successes.
      - alert: RedisAway
        expr: >-
          sum by (service) (rate(redis_away_total[1m])
          and rate(redis_away_total[15s]) > 0 and rate(redis_away_total[15s] offset 10s) > 0
          unless 10 * rate(redis_away_total[15s])
          < ignoring (dependency, result) rate(guarded_calls_total{dependency="redis",result="ok"}[15s])) > 0.1
          or min(redis_up) == 0
        for: 15s
        labels: {severity: ticket}
        annotations:
          summary: "Redis is unreachable: reads bypass the cache, and are slower but correct"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#RedisAway"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/data"
  - name: self-monitoring
    rules:
      # A dead man's switch: a service outside the stack pages when this alert stops arriving.
      - alert: Watchdog
        expr: vector(1)
        labels: {severity: none}
        annotations:
          summary: This alert always fires, to show that alerting works
          runbook_url: "{{ $externalURL }}/user/runbooks.html#Watchdog"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/overview"
      # With a full disk Prometheus stores nothing, not even its error counters or a recording rule's result. It still
      # evaluates alerting rules, and sends their alerts. This one inhibits no other: Alertmanager would keep doing that
      # for four minutes after Prometheus has restarted.
      - alert: PrometheusNotIngestingSamples
        expr: absent_over_time(up[20s])
        for: 30s
        labels: {severity: page, component: Prometheus}
        annotations:
          summary: "Prometheus stores no samples, so no other alert works: its disk is probably full"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#PrometheusNotIngestingSamples"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/overview"
      # These writes need more room than a scrape, so they fail first. The windows cover the time until the next attempt.
      - alert: MonitoringWritesFailing
        expr: >-
          increase(prometheus_tsdb_compactions_failed_total[15m]) > 0
          or increase(alertmanager_nflog_maintenance_errors_total[20m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.job }} cannot save its data: its disk is probably almost full"
          runbook_url: "{{ $externalURL }}/user/runbooks.html#MonitoringWritesFailing"
          dashboard_url: "{{ $externalLabels.grafana_url }}/d/overview"
