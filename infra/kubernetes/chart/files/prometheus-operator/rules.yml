# Generated from infra/prometheus/rules by `quicksand generate`.
groups:
- name: alerts
  rules:
  - record: stack:starting
    expr: count(up{namespace="${NAMESPACE}"}) unless count(up{namespace="${NAMESPACE}"} offset 3m)
    labels: {namespace: '${NAMESPACE}'}
  - alert: InvariantViolated
    expr: max by (invariant) (verify_invariant_violations{namespace="${NAMESPACE}"}) > 0
    labels: {severity: page, component: system, namespace: '${NAMESPACE}'}
    annotations: {summary: 'verify found {{ $value }} violations of invariant {{ $labels.invariant }}', runbook_url: '{{ $externalURL
        }}/user/runbooks.html#InvariantViolated', dashboard_url: '{{ $externalLabels.grafana_url }}/d/overview'}
  - alert: LoadShed
    expr: sum by (service, reason) (rate(http_requests_refused_total{namespace="${NAMESPACE}",reason!="rate"}[1m])) > 1
    for: 15s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.service }} sheds {{ $value | humanize }} requests/s ({{ $labels.reason }})', runbook_url: '{{
        $externalURL }}/user/runbooks.html#LoadShed', dashboard_url: '{{ $externalLabels.grafana_url }}/d/services'}
  - alert: TargetDown
    expr: (up{namespace="${NAMESPACE}",job!="load"} == 0 unless max_over_time(up{namespace="${NAMESPACE}",job="postgres"}[70s])
      == 1 unless (max_over_time(up{namespace="${NAMESPACE}"}[5m]) == 0 and on () stack:starting{namespace="${NAMESPACE}"})
      unless on (service) (sum by (service) (up{namespace="${NAMESPACE}",job="services"}) >= on (service) autoscale_wanted_instances{namespace="${NAMESPACE}"}
      and on (service) time() - autoscale_step_timestamp_seconds{namespace="${NAMESPACE}"} < 240) or (startup_waiting{namespace="${NAMESPACE}",dependency!="restore"}
      > 0 unless on () stack:starting{namespace="${NAMESPACE}"})) unless on (pod) max_over_time(workload_pod_in_transition{namespace="${NAMESPACE}"}[30s])
      > 0
    for: 15s
    labels: {severity: page, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.instance }} ({{ $labels.job }}) {{ with $labels.dependency }}cannot start: it waits
        for the {{ . }}{{ else }}is down: Prometheus cannot scrape it{{ end }}', runbook_url: '{{ $externalURL }}/user/runbooks.html#TargetDown',
      dashboard_url: '{{ $externalLabels.grafana_url }}/d/services'}
  - alert: InstanceGone
    expr: max_over_time(min_over_time(service:up:count{namespace="${NAMESPACE}"}[30s])[10m:15s]) - (service:up:count{namespace="${NAMESPACE}"}
      or 0 * max_over_time(service:up:count{namespace="${NAMESPACE}"}[10m])) > 0 and on (service) service:declared{namespace="${NAMESPACE}"}
      unless on (service) (service:up:count{namespace="${NAMESPACE}"} >= on (service) autoscale_wanted_instances{namespace="${NAMESPACE}"}
      and on (service) time() - autoscale_step_timestamp_seconds{namespace="${NAMESPACE}"} < 720) unless on (service) label_replace(workload_wanted_instances{namespace="${NAMESPACE}"}
      > 0, "service", "$1", "workload", "(.+)") unless on () absent_over_time(up{namespace="${NAMESPACE}"}[1m] offset 15s)
      or max by (service) (label_replace( min by (workload) (min_over_time(workload_wanted_instances{namespace="${NAMESPACE}"}[3m]))
      - max by (workload) (workload_ready_instances{namespace="${NAMESPACE}"}) > 0 unless on (workload) workload_updating{namespace="${NAMESPACE}"}
      > 0, "service", "$1", "workload", "(.+)"))
    for: 30s
    labels: {severity: page, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.service }} is missing {{ $value }} of its instances', runbook_url: '{{ $externalURL
        }}/user/runbooks.html#InstanceGone', dashboard_url: '{{ $externalLabels.grafana_url }}/d/services'}
  - alert: SettingsDiffer
    expr: max by (service, setting) (setting_value{namespace="${NAMESPACE}"}) != min by (service, setting) (setting_value{namespace="${NAMESPACE}"})
      unless on (service) label_replace(workload_updating{namespace="${NAMESPACE}"} > 0, "service", "$1", "workload", "(.+)")
    for: 2m
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the instances of {{ $labels.service }} have different values of {{ $labels.setting }}', runbook_url: '{{
        $externalURL }}/user/runbooks.html#SettingsDiffer', dashboard_url: '{{ $externalLabels.grafana_url }}/d/services'}
  - alert: BackendWithoutServer
    expr: haproxy_backend_active_servers{namespace="${NAMESPACE}",proxy=~"order|payment|notification"} == 0 unless haproxy_backend_backup_servers{namespace="${NAMESPACE}"}
      > 0 unless (sum_over_time(haproxy_backend_active_servers{namespace="${NAMESPACE}"}[5m]) == max_over_time(haproxy_backend_active_servers{namespace="${NAMESPACE}"}[5m])
      and on () stack:starting{namespace="${NAMESPACE}"})
    for: 10s
    labels: {severity: page, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the edge has no ready instance of {{ $labels.proxy }}', runbook_url: '{{ $externalURL }}/user/runbooks.html#BackendWithoutServer',
      dashboard_url: '{{ $externalLabels.grafana_url }}/d/services'}
  - alert: InstanceFailing
    expr: max by (service, instance, route, method) (max_over_time(http_route_failing{namespace="${NAMESPACE}"}[15s])) > 0
    for: 40s
    labels: {severity: page, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.instance }} responds 500 to {{ $labels.method }} {{ $labels.route }}', runbook_url: '{{
        $externalURL }}/user/runbooks.html#InstanceFailing', dashboard_url: '{{ $externalLabels.grafana_url }}/d/services'}
  - alert: EventLoopLagHigh
    expr: histogram_quantile(0.9, sum by (service, instance, le) (rate(event_loop_lag_seconds_bucket{namespace="${NAMESPACE}"}[1m])))
      > 0.25
    for: 1m
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the p90 event loop lag of {{ $labels.instance }} is {{ $value | humanizeDuration }}', runbook_url: '{{
        $externalURL }}/user/runbooks.html#EventLoopLagHigh', dashboard_url: '{{ $externalLabels.grafana_url }}/d/services'}
  - alert: CertificateExpiring
    expr: min(edge_certificate_expiry_timestamp_seconds{namespace="${NAMESPACE}"}) - time() < 21 * 86400
    labels: {severity: ticket, component: edge, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the edge''s certificate {{ if gt $value 0.0 }}expires in {{ $value | humanizeDuration }}{{ else
        }}has expired{{ end }}', runbook_url: '{{ $externalURL }}/user/runbooks.html#CertificateExpiring', dashboard_url: '{{
        $externalLabels.grafana_url }}/d/services'}
  - alert: CertificateExpiring
    expr: min(edge_certificate_expiry_timestamp_seconds{namespace="${NAMESPACE}"}) - time() < 2 * 86400
    labels: {severity: page, component: edge, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the edge''s certificate {{ if gt $value 0.0 }}expires in {{ $value | humanizeDuration }}{{ else
        }}has expired{{ end }}', runbook_url: '{{ $externalURL }}/user/runbooks.html#CertificateExpiring', dashboard_url: '{{
        $externalLabels.grafana_url }}/d/services'}
  - alert: OutboxStalled
    expr: max by (service) (outbox_backlog_age_seconds{namespace="${NAMESPACE}"}) > 15
    for: 15s
    labels: {severity: page, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the oldest unpublished event in the outbox of {{ $labels.service }} is {{ $value | humanizeDuration
        }} old', runbook_url: '{{ $externalURL }}/user/runbooks.html#OutboxStalled', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/messaging'}
  - alert: OutboxBlocked
    expr: max by (service) (outbox_blocked_subjects{namespace="${NAMESPACE}"}) > 0
    for: 30s
    labels: {severity: page, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the broker rejects events of {{ $labels.service }}, and {{ $value }} subjects are blocked in its
        outbox', runbook_url: '{{ $externalURL }}/user/runbooks.html#OutboxBlocked', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/messaging'}
  - alert: SidecarRestored
    expr: max by (service) (startup_waiting{namespace="${NAMESPACE}",dependency="restore"}) > 0
    for: 15s
    labels: {severity: page, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the sidecar {{ $labels.service }} has stopped, because its database was restored from a dump',
      runbook_url: '{{ $externalURL }}/user/runbooks.html#SidecarRestored', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/services'}
  - alert: BrokerConnectionDown
    expr: min by (service, instance, vhost, purpose) (broker_connected{namespace="${NAMESPACE}"}) == 0
    for: 30s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.instance }} has had no {{ $labels.purpose }} connection to vhost {{ $labels.vhost }}
        for 30 s', runbook_url: '{{ $externalURL }}/user/runbooks.html#BrokerConnectionDown', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/messaging'}
  - alert: RelayHung
    expr: max by (service, instance) (relay_pass_age_seconds{namespace="${NAMESPACE}"}) > 60
    labels: {severity: page, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the outbox relay of {{ $labels.instance }} has not completed an iteration for {{ $value | humanizeDuration
        }}', runbook_url: '{{ $externalURL }}/user/runbooks.html#RelayHung', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/messaging'}
  - alert: EffectsStalled
    expr: max by (service, kind) (effects_oldest_age_seconds{namespace="${NAMESPACE}"}) > 30
    for: 15s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'an external call of {{ $labels.service }} ({{ $labels.kind }}) has been pending for {{ $value
        | humanizeDuration }}', runbook_url: '{{ $externalURL }}/user/runbooks.html#EffectsStalled', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/resilience'}
  - alert: RepeatRejected
    expr: sum by (service) ( (repeats_rejected_total{namespace="${NAMESPACE}"} and on (instance) time() - process_start_time_seconds{namespace="${NAMESPACE}"}
      < 120) or increase(repeats_rejected_total{namespace="${NAMESPACE}"}[2m])) > 0
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.service }} has rejected a request that differs from an earlier one with the same key',
      runbook_url: '{{ $externalURL }}/user/runbooks.html#RepeatRejected', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/messaging'}
  - alert: EffectsGivenUp
    expr: sum by (service, kind) ( (effects_given_up_total{namespace="${NAMESPACE}"} and on (instance) time() - process_start_time_seconds{namespace="${NAMESPACE}"}
      < 120) or increase(effects_given_up_total{namespace="${NAMESPACE}"}[2m])) > 0
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.service }} has given up external calls ({{ $labels.kind }}) that had no outcome in
        time', runbook_url: '{{ $externalURL }}/user/runbooks.html#EffectsGivenUp', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/resilience'}
  - alert: TimersOverdue
    expr: max by (service) (timers_overdue_seconds{namespace="${NAMESPACE}"}) > 30
    for: 15s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'a timer of {{ $labels.service }} is overdue by {{ $value | humanizeDuration }}', runbook_url: '{{
        $externalURL }}/user/runbooks.html#TimersOverdue', dashboard_url: '{{ $externalLabels.grafana_url }}/d/services'}
  - alert: ErasurePending
    expr: max by (service) (erasures_oldest_age_seconds{namespace="${NAMESPACE}"}) > 24 * 3600
    for: 15s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'an erasure of personal data has been pending in {{ $labels.service }} for {{ $value | humanizeDuration
        }}', runbook_url: '{{ $externalURL }}/user/runbooks.html#ErasurePending', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/services'}
  - alert: MessageAgeHigh
    expr: histogram_quantile(0.9, sum by (service, vhost, le) (rate(message_age_seconds_bucket{namespace="${NAMESPACE}"}[1m])))
      > 5
    for: 30s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the p90 consumer lag of {{ $labels.service }} in {{ $labels.vhost }} is {{ $value | humanizeDuration
        }}', runbook_url: '{{ $externalURL }}/user/runbooks.html#MessageAgeHigh', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/messaging'}
  - alert: PartitionSkew
    expr: max by (vhost, consumer) (queue:messages_ready:partition{namespace="${NAMESPACE}"}) > 2.5 * avg by (vhost, consumer)
      (queue:messages_ready:partition{namespace="${NAMESPACE}"}) and max by (vhost, consumer) (queue:messages_ready:partition{namespace="${NAMESPACE}"})
      > 100
    for: 30s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.consumer }} ({{ $labels.vhost }}) has a hot partition with a queue depth of {{ $value
        }}', runbook_url: '{{ $externalURL }}/user/runbooks.html#PartitionSkew', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/messaging'}
  - alert: EventsFailing
    expr: max by (service) (retrying_subjects{namespace="${NAMESPACE}"}) > 0
    for: 30s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.service }} retries failing events of {{ $value }} orders', runbook_url: '{{ $externalURL
        }}/user/runbooks.html#EventsFailing', dashboard_url: '{{ $externalLabels.grafana_url }}/d/messaging'}
  - alert: ParkedMessages
    expr: max by (service) (parked_messages{namespace="${NAMESPACE}"}) > 0
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.service }} has {{ $value }} parked (dead-lettered) events or external calls', runbook_url: '{{
        $externalURL }}/user/runbooks.html#ParkedMessages', dashboard_url: '{{ $externalLabels.grafana_url }}/d/messaging'}
  - alert: DeadLetters
    expr: max by (vhost, queue) (rabbitmq_detailed_queue_messages{namespace="${NAMESPACE}",queue=~".+[.]dead"}) > 0
    for: 1m
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $value }} messages remain in the dead-letter queue {{ $labels.queue }} of {{ $labels.vhost
        }}', runbook_url: '{{ $externalURL }}/user/runbooks.html#DeadLetters', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/messaging'}
  - alert: QueueWithoutConsumer
    expr: max by (vhost, queue) (rabbitmq_detailed_queue_consumers{namespace="${NAMESPACE}",queue!~".+[.](marker|dead)"})
      == 0 unless (max by (vhost, queue) (max_over_time(rabbitmq_detailed_queue_consumers{namespace="${NAMESPACE}"}[5m]))
      == 0 and on () stack:starting{namespace="${NAMESPACE}"})
    for: 15s
    labels: {severity: page, namespace: '${NAMESPACE}'}
    annotations: {summary: 'queue {{ $labels.queue }} in {{ $labels.vhost }} has no consumer', runbook_url: '{{ $externalURL
        }}/user/runbooks.html#QueueWithoutConsumer', dashboard_url: '{{ $externalLabels.grafana_url }}/d/messaging'}
  - alert: PartitionWithoutHolder
    expr: max by (service, partition) (partition_held{namespace="${NAMESPACE}"}) == 0
    for: 30s
    labels: {severity: page, namespace: '${NAMESPACE}'}
    annotations: {summary: 'no instance of {{ $labels.service }} consumes partition {{ $labels.partition }}', runbook_url: '{{
        $externalURL }}/user/runbooks.html#PartitionWithoutHolder', dashboard_url: '{{ $externalLabels.grafana_url }}/d/messaging'}
  - alert: UnroutableMessages
    expr: sum by (service, type) (increase(messages_published_total{namespace="${NAMESPACE}",result="returned"}[5m])) > 0
    labels: {severity: page, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.type }} of {{ $labels.service }} is unroutable and stays in the outbox: a subscriber
        has no binding', runbook_url: '{{ $externalURL }}/user/runbooks.html#UnroutableMessages', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/messaging'}
  - alert: BrokerDataLost
    expr: sum by (service) (increase(outbox_republished_total{namespace="${NAMESPACE}"}[5m])) > 0
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'RabbitMQ has lost data, and {{ $labels.service }} republishes its outbox', runbook_url: '{{ $externalURL
        }}/user/runbooks.html#BrokerDataLost', dashboard_url: '{{ $externalLabels.grafana_url }}/d/messaging'}
  - alert: BrokerDrift
    expr: max(broker_differences{namespace="${NAMESPACE}"}) > 0 and time() - max(broker_compared_timestamp_seconds{namespace="${NAMESPACE}"})
      < 120
    for: 20s
    labels: {severity: ticket, component: RabbitMQ, namespace: '${NAMESPACE}'}
    annotations: {summary: 'RabbitMQ''s topology has drifted from its definition in {{ $value }} places: quicksand doctor
        lists them', runbook_url: '{{ $externalURL }}/user/runbooks.html#BrokerDrift', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/messaging'}
  - alert: BrokerAlarm
    expr: max(rabbitmq_alarms_memory_used_watermark{namespace="${NAMESPACE}"}) > 0 or max(rabbitmq_alarms_free_disk_space_watermark{namespace="${NAMESPACE}"})
      > 0
    labels: {severity: page, component: RabbitMQ, namespace: '${NAMESPACE}'}
    annotations: {summary: 'RabbitMQ has a memory or disk alarm, and blocks all publishers', runbook_url: '{{ $externalURL
        }}/user/runbooks.html#BrokerAlarm', dashboard_url: '{{ $externalLabels.grafana_url }}/d/messaging'}
  - alert: BrokerMemoryHigh
    expr: max(rabbitmq_process_resident_memory_bytes{namespace="${NAMESPACE}"} / rabbitmq_resident_memory_limit_bytes{namespace="${NAMESPACE}"})
      > 0.8
    for: 1m
    labels: {severity: ticket, component: RabbitMQ, namespace: '${NAMESPACE}'}
    annotations: {summary: 'RabbitMQ''s memory is at {{ $value | humanizePercentage }} of the high watermark, at which it
        blocks publishers', runbook_url: '{{ $externalURL }}/user/runbooks.html#BrokerMemoryHigh', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/messaging'}
  - alert: SystemicFault
    expr: max by (service, cause) (max_over_time(systemic_fault{namespace="${NAMESPACE}"}[30s])) > 0
    for: 35s
    labels: {severity: page, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.service }} has paused because of a failure of its environment ({{ $labels.cause }})',
      runbook_url: '{{ $externalURL }}/user/runbooks.html#SystemicFault', dashboard_url: '{{ $externalLabels.grafana_url }}/d/resilience'}
  - alert: TokenIssuerDown
    expr: sum by (service) (rate(token_key_fetches_total{namespace="${NAMESPACE}",outcome="failed"}[1m])) > 0
    for: 2m
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.service }} cannot fetch the keys of the OpenID Connect issuer', runbook_url: '{{ $externalURL
        }}/user/runbooks.html#TokenIssuerDown', dashboard_url: '{{ $externalLabels.grafana_url }}/d/services'}
  - alert: CircuitBreakerOpen
    expr: max by (service, dependency) (circuit_breaker_state{namespace="${NAMESPACE}",state!="closed"}) > 0 and sum by (service,
      dependency) (rate(guarded_calls_total{namespace="${NAMESPACE}"}[1m])) > 0
    for: 5s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the circuit breaker of {{ $labels.service }} for {{ $labels.dependency }} is open: calls fail
        or are slow', runbook_url: '{{ $externalURL }}/user/runbooks.html#CircuitBreakerOpen', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/resilience'}
  - alert: RetryAmplification
    expr: sum by (service, kind) (rate(effect_calls_total{namespace="${NAMESPACE}",result=~"done|retry"}[1m])) / sum by (service,
      kind) (rate(effect_calls_total{namespace="${NAMESPACE}",result="done"}[1m])) > 2
    for: 30s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.service }} needs more than two attempts per successful {{ $labels.kind }}', runbook_url: '{{
        $externalURL }}/user/runbooks.html#RetryAmplification', dashboard_url: '{{ $externalLabels.grafana_url }}/d/resilience'}
  - alert: DependencyRateLimited
    expr: sum by (service, dependency) (rate(effect_rate_limited_total{namespace="${NAMESPACE}"}[40s])) > 0
    for: 45s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.service }} keeps reaching the rate limit of {{ $labels.dependency }}', runbook_url: '{{
        $externalURL }}/user/runbooks.html#DependencyRateLimited', dashboard_url: '{{ $externalLabels.grafana_url }}/d/resilience'}
  - alert: BulkheadSaturated
    expr: max by (service, dependency) (bulkhead_in_use{namespace="${NAMESPACE}"} / bulkhead_limit{namespace="${NAMESPACE}"})
      >= 1
    for: 15s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the bulkhead of {{ $labels.service }} for {{ $labels.dependency }} is at its concurrency limit',
      runbook_url: '{{ $externalURL }}/user/runbooks.html#BulkheadSaturated', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/resilience'}
  - alert: NoPrimary
    expr: (sum(patroni_primary{namespace="${NAMESPACE}"}) or 0 * count(max_over_time(patroni_primary{namespace="${NAMESPACE}"}[15m])))
      == 0 unless (max(workload_updating{namespace="${NAMESPACE}",workload="postgres"}) > 0 and max(max_over_time(patroni_primary{namespace="${NAMESPACE}"}[30s]))
      > 0) unless on () (max(max_over_time(patroni_primary{namespace="${NAMESPACE}"}[5m])) == 0 and on () stack:starting{namespace="${NAMESPACE}"})
      unless on () absent_over_time(up{namespace="${NAMESPACE}"}[1m] offset 15s)
    for: 5s
    labels: {severity: page, component: Postgres, namespace: '${NAMESPACE}'}
    annotations: {summary: 'Postgres has no primary: all writes fail', runbook_url: '{{ $externalURL }}/user/runbooks.html#NoPrimary',
      dashboard_url: '{{ $externalLabels.grafana_url }}/d/data'}
  - alert: EtcdAway
    expr: min(timestamp(patroni_dcs_last_seen{namespace="${NAMESPACE}"}) - patroni_dcs_last_seen{namespace="${NAMESPACE}"})
      > 10 unless on () (max(max_over_time(patroni_dcs_last_seen{namespace="${NAMESPACE}"}[5m])) == 0 and on () stack:starting{namespace="${NAMESPACE}"})
    for: 5s
    labels: {severity: page, component: etcd, namespace: '${NAMESPACE}'}
    annotations: {summary: 'no Postgres node reaches Patroni''s DCS (etcd, or the Kubernetes API): restore it, and restart
        no node', runbook_url: '{{ $externalURL }}/user/runbooks.html#EtcdAway', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/data'}
  - alert: EtcdSpaceLow
    expr: max(etcd_mvcc_db_total_size_in_bytes{namespace="${NAMESPACE}"} / etcd_server_quota_backend_bytes{namespace="${NAMESPACE}"})
      > 0.8
    labels: {severity: ticket, component: etcd, namespace: '${NAMESPACE}'}
    annotations: {summary: 'etcd uses {{ $value | humanizePercentage }} of its quota, beyond which no failover is possible',
      runbook_url: '{{ $externalURL }}/user/runbooks.html#EtcdSpaceLow', dashboard_url: '{{ $externalLabels.grafana_url }}/d/data'}
  - alert: EtcdSpaceLow
    expr: max(etcd_nospace_alarm{namespace="${NAMESPACE}"}) > 0
    labels: {severity: page, component: etcd, namespace: '${NAMESPACE}'}
    annotations: {summary: 'etcd is out of space, so no failover is possible: reclaim its space, and restart no Postgres node',
      runbook_url: '{{ $externalURL }}/user/runbooks.html#EtcdSpaceLow', dashboard_url: '{{ $externalLabels.grafana_url }}/d/data'}
  - alert: NoSynchronousStandby
    expr: sum(patroni_sync_standby{namespace="${NAMESPACE}"}) == 0 unless min(timestamp(patroni_dcs_last_seen{namespace="${NAMESPACE}"})
      - patroni_dcs_last_seen{namespace="${NAMESPACE}"}) > 5 unless max(max_over_time(workload_updating{namespace="${NAMESPACE}",workload="postgres"}[30s]))
      > 0 unless on () (max(max_over_time(patroni_sync_standby{namespace="${NAMESPACE}"}[5m])) == 0 and on () stack:starting{namespace="${NAMESPACE}"})
    for: 10s
    labels: {severity: page, component: Postgres, namespace: '${NAMESPACE}'}
    annotations: {summary: 'Postgres has no synchronous standby: if the primary fails now, there is no automatic failover',
      runbook_url: '{{ $externalURL }}/user/runbooks.html#NoSynchronousStandby', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/data'}
  - alert: DatabaseDiskLow
    expr: last_over_time(postgres_disk_free_bytes{namespace="${NAMESPACE}"}[10m]) < 0.2 * last_over_time(postgres_disk_size_bytes{namespace="${NAMESPACE}"}[10m])
      and (last_over_time(postgres_disk_free_bytes{namespace="${NAMESPACE}"}[10m]) < 2 * 1024 * 1024 * 1024 or (predict_linear(postgres_disk_free_bytes{namespace="${NAMESPACE}"}[1h],
      4 * 3600) < 0 and postgres_disk_free_bytes{namespace="${NAMESPACE}"} offset 1h))
    for: 30s
    labels: {severity: page, component: Postgres, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the disk of {{ $labels.instance }} has only {{ $value | humanize1024 }}B free: Postgres stops
        when it is full', runbook_url: '{{ $externalURL }}/user/runbooks.html#DatabaseDiskLow', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/data'}
  - alert: BackupBehind
    expr: max(backup_age_seconds{namespace="${NAMESPACE}"}) > 26 * 3600 or max(backup_log_waiting_seconds{namespace="${NAMESPACE}"})
      > 120
    for: 2m
    labels: {severity: ticket, component: Postgres, namespace: '${NAMESPACE}'}
    annotations: {summary: 'backups or WAL archiving are {{ $value | humanizeDuration }} behind: newer data may not be recoverable',
      runbook_url: '{{ $externalURL }}/user/runbooks.html#BackupBehind', dashboard_url: '{{ $externalLabels.grafana_url }}/d/data'}
  - alert: ReplicaNotStreaming
    expr: sum(patroni_postgres_streaming{namespace="${NAMESPACE}"}) == 0 unless on () (max(max_over_time(patroni_postgres_streaming{namespace="${NAMESPACE}"}[5m]))
      == 0 and on () stack:starting{namespace="${NAMESPACE}"})
    for: 10s
    labels: {severity: ticket, component: Postgres, namespace: '${NAMESPACE}'}
    annotations: {summary: 'no standby is streaming WAL: reads go to the primary, and the standbys become stale', runbook_url: '{{
        $externalURL }}/user/runbooks.html#ReplicaNotStreaming', dashboard_url: '{{ $externalLabels.grafana_url }}/d/data'}
  - alert: ReplicaLagHigh
    expr: max(replica_lag_seconds{namespace="${NAMESPACE}"}) > 3
    for: 15s
    labels: {severity: ticket, component: Postgres, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the replication lag is {{ $value | humanizeDuration }}', runbook_url: '{{ $externalURL }}/user/runbooks.html#ReplicaLagHigh',
      dashboard_url: '{{ $externalLabels.grafana_url }}/d/data'}
  - alert: ReplicaUnusable
    expr: min by (service) (replica_usable{namespace="${NAMESPACE}"}) == 0 unless (max by (service) (max_over_time(replica_usable{namespace="${NAMESPACE}"}[5m]))
      == 0 and on () stack:starting{namespace="${NAMESPACE}"})
    for: 15s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.service }} reads from the primary, because the replica is down, failing or lagging',
      runbook_url: '{{ $externalURL }}/user/runbooks.html#ReplicaUnusable', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/data'}
  - alert: RowLocked
    expr: sum by (service, table) (increase(database_row_locked_total{namespace="${NAMESPACE}"}[30s])) > 0
    for: 15s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $labels.service }} rejects requests after lock timeouts on a row of {{ $labels.table }}', runbook_url: '{{
        $externalURL }}/user/runbooks.html#RowLocked', dashboard_url: '{{ $externalLabels.grafana_url }}/d/data'}
  - alert: SnapshotHeld
    expr: max(database_snapshot_age_seconds{namespace="${NAMESPACE}"}) > 300
    labels: {severity: ticket, component: Postgres, namespace: '${NAMESPACE}'}
    annotations: {summary: 'a Postgres snapshot has been open for {{ $value | humanizeDuration }}: quicksand doctor names
        its session', runbook_url: '{{ $externalURL }}/user/runbooks.html#SnapshotHeld', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/data'}
  - alert: PoolExhausted
    expr: max by (service, instance, pool) ( database_pool_in_use_connections{namespace="${NAMESPACE}"} / database_pool_limit_connections{namespace="${NAMESPACE}"})
      >= 1 or max by (service, instance, pool) (increase(database_pool_timeouts_total{namespace="${NAMESPACE}"}[1m])) > 0
    for: 15s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the connection pool {{ $labels.pool }} of {{ $labels.instance }} is exhausted', runbook_url: '{{
        $externalURL }}/user/runbooks.html#PoolExhausted', dashboard_url: '{{ $externalLabels.grafana_url }}/d/data'}
  - alert: ConnectionLimitLow
    expr: min by (service) (database_connection_limit{namespace="${NAMESPACE}"}) < sum by (service) (database_pool_limit_connections{namespace="${NAMESPACE}"})
      + count by (service) (database_connection_limit{namespace="${NAMESPACE}"})
    for: 15s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the database connection limit of {{ $labels.service }} is {{ $value }}, less than its pools need',
      runbook_url: '{{ $externalURL }}/user/runbooks.html#ConnectionLimitLow', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/data'}
  - alert: IndexMissing
    expr: max by (service, index) (database_index_missing{namespace="${NAMESPACE}"}) > 0
    for: 15s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the index {{ $labels.index }} is missing in the database of {{ $labels.service }}', runbook_url: '{{
        $externalURL }}/user/runbooks.html#IndexMissing', dashboard_url: '{{ $externalLabels.grafana_url }}/d/data'}
  - alert: CacheHitRatioLow
    expr: sum by (cache) (rate(cache_requests_total{namespace="${NAMESPACE}",result=~"hit|negative|absent"}[2m])) / sum by
      (cache) (rate(cache_requests_total{namespace="${NAMESPACE}"}[2m])) < 0.5 and sum by (cache) (rate(cache_requests_total{namespace="${NAMESPACE}"}[2m]))
      > 1
    for: 1m
    labels: {severity: ticket, component: Redis, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the hit ratio of the cache {{ $labels.cache }} is only {{ $value | humanizePercentage }}', runbook_url: '{{
        $externalURL }}/user/runbooks.html#CacheHitRatioLow', dashboard_url: '{{ $externalLabels.grafana_url }}/d/data'}
  - alert: RedisEvictions
    expr: increase(redis_evicted_keys_total{namespace="${NAMESPACE}"}[5m]) > 0
    labels: {severity: ticket, component: Redis, namespace: '${NAMESPACE}'}
    annotations: {summary: 'Redis evicted {{ $value | humanize }} keys in five minutes: its memory limit is too low for the
        working set', runbook_url: '{{ $externalURL }}/user/runbooks.html#RedisEvictions', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/data'}
  - alert: RedisAway
    expr: sum by (service) (rate(redis_away_total{namespace="${NAMESPACE}"}[1m]) and rate(redis_away_total{namespace="${NAMESPACE}"}[15s])
      > 0 and rate(redis_away_total{namespace="${NAMESPACE}"}[15s] offset 10s) > 0 unless 10 * rate(redis_away_total{namespace="${NAMESPACE}"}[15s])
      < ignoring (dependency, result) rate(guarded_calls_total{namespace="${NAMESPACE}",dependency="redis",result="ok"}[15s]))
      > 0.1 or min(redis_up{namespace="${NAMESPACE}"}) == 0
    for: 15s
    labels: {severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'Redis is unreachable: reads bypass the cache, and are slower but correct', runbook_url: '{{ $externalURL
        }}/user/runbooks.html#RedisAway', dashboard_url: '{{ $externalLabels.grafana_url }}/d/data'}
- name: burn-rates
  rules:
  - alert: AvailabilityBurning
    expr: (max(slo:sli_error:ratio_rate5m{namespace="${NAMESPACE}",sloth_id="shop-availability"}) > 13.44 * 0.001 and max(slo:sli_error:ratio_rate1h{namespace="${NAMESPACE}",sloth_id="shop-availability"})
      * max(count_over_time(slo:objective:ratio{namespace="${NAMESPACE}",sloth_id="shop-availability"}[1h:1m])) / 60 > 13.44
      * 0.001) or (max(slo:sli_error:ratio_rate30m{namespace="${NAMESPACE}",sloth_id="shop-availability"}) > 3.5 * 0.001 and
      max(slo:sli_error:ratio_rate6h{namespace="${NAMESPACE}",sloth_id="shop-availability"}) * max(count_over_time(slo:objective:ratio{namespace="${NAMESPACE}",sloth_id="shop-availability"}[6h:1m]))
      / 360 > 3.5 * 0.001)
    labels: {severity: page, component: system, namespace: '${NAMESPACE}'}
    annotations: {summary: 'too few requests get a non-5xx response at the edge: {{ $value | humanizePercentage }} miss the
        SLO, which allows 0.1%', runbook_url: '{{ $externalURL }}/user/runbooks.html#AvailabilityBurning', dashboard_url: '{{
        $externalLabels.grafana_url }}/d/slo'}
  - alert: OrdersLatencyBurning
    expr: ((max(slo:sli_error:ratio_rate5m{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"}) > 13.44 * 0.01 and max(slo:sli_error:ratio_rate1h{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"})
      * max(count_over_time(slo:objective:ratio{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"}[1h:1m])) / 60 > 13.44
      * 0.01) or (max(slo:sli_error:ratio_rate30m{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"}) > 3.5 * 0.01 and
      max(slo:sli_error:ratio_rate6h{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"}) * max(count_over_time(slo:objective:ratio{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"}[6h:1m]))
      / 360 > 3.5 * 0.01)) unless (max(avg_over_time(machine_pressure_ratio{namespace="${NAMESPACE}",resource="cpu"}[5m]))
      > 0.5 and sum(rate(process_cpu_seconds_total{namespace="${NAMESPACE}",job="services"}[5m])) < 0.5)
    labels: {severity: page, component: system, namespace: '${NAMESPACE}'}
    annotations: {summary: 'too few orders are accepted within 300 ms: {{ $value | humanizePercentage }} miss the SLO, which
        allows 1%', runbook_url: '{{ $externalURL }}/user/runbooks.html#OrdersLatencyBurning', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/slo'}
  - alert: SagasInTimeBurning
    expr: (max(slo:sli_error:ratio_rate5m{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"}) > 13.44 * 0.01 and max(slo:sli_error:ratio_rate1h{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"})
      * max(count_over_time(slo:objective:ratio{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"}[1h:1m])) / 60 > 13.44
      * 0.01) or (max(slo:sli_error:ratio_rate30m{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"}) > 3.5 * 0.01 and
      max(slo:sli_error:ratio_rate6h{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"}) * max(count_over_time(slo:objective:ratio{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"}[6h:1m]))
      / 360 > 3.5 * 0.01)
    labels: {severity: page, component: system, namespace: '${NAMESPACE}'}
    annotations: {summary: 'too few orders have their outcome within 10 s: {{ $value | humanizePercentage }} miss the SLO,
        which allows 1%', runbook_url: '{{ $externalURL }}/user/runbooks.html#SagasInTimeBurning', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/slo'}
- name: burn-rates-long
  interval: 30s
  rules:
  - alert: AvailabilityBurning
    expr: (max(slo:sli_error:ratio_rate2h{namespace="${NAMESPACE}",sloth_id="shop-availability"}) > 1.4 * 0.001 and max(slo:sli_error:ratio_rate1d{namespace="${NAMESPACE}",sloth_id="shop-availability"})
      * max(count_over_time(slo:objective:ratio{namespace="${NAMESPACE}",sloth_id="shop-availability"}[1d:1m])) / 1440 > 1.4
      * 0.001) or (max(slo:sli_error:ratio_rate6h{namespace="${NAMESPACE}",sloth_id="shop-availability"}) > 0.98 * 0.001 and
      max(slo:sli_error:ratio_rate3d{namespace="${NAMESPACE}",sloth_id="shop-availability"}) * max(count_over_time(slo:objective:ratio{namespace="${NAMESPACE}",sloth_id="shop-availability"}[3d:1m]))
      / 4320 > 0.98 * 0.001)
    labels: {severity: ticket, component: system, namespace: '${NAMESPACE}'}
    annotations: {summary: 'too few requests get a non-5xx response at the edge: {{ $value | humanizePercentage }} miss the
        SLO, which allows 0.1%', runbook_url: '{{ $externalURL }}/user/runbooks.html#AvailabilityBurning', dashboard_url: '{{
        $externalLabels.grafana_url }}/d/slo'}
  - alert: OrdersLatencyBurning
    expr: (max(slo:sli_error:ratio_rate2h{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"}) > 1.4 * 0.01 and max(slo:sli_error:ratio_rate1d{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"})
      * max(count_over_time(slo:objective:ratio{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"}[1d:1m])) / 1440 >
      1.4 * 0.01) or (max(slo:sli_error:ratio_rate6h{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"}) > 0.98 * 0.01
      and max(slo:sli_error:ratio_rate3d{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"}) * max(count_over_time(slo:objective:ratio{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"}[3d:1m]))
      / 4320 > 0.98 * 0.01)
    labels: {severity: ticket, component: system, namespace: '${NAMESPACE}'}
    annotations: {summary: 'too few orders are accepted within 300 ms: {{ $value | humanizePercentage }} miss the SLO, which
        allows 1%', runbook_url: '{{ $externalURL }}/user/runbooks.html#OrdersLatencyBurning', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/slo'}
  - alert: SagasInTimeBurning
    expr: (max(slo:sli_error:ratio_rate2h{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"}) > 1.4 * 0.01 and max(slo:sli_error:ratio_rate1d{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"})
      * max(count_over_time(slo:objective:ratio{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"}[1d:1m])) / 1440 >
      1.4 * 0.01) or (max(slo:sli_error:ratio_rate6h{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"}) > 0.98 * 0.01
      and max(slo:sli_error:ratio_rate3d{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"}) * max(count_over_time(slo:objective:ratio{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"}[3d:1m]))
      / 4320 > 0.98 * 0.01)
    labels: {severity: ticket, component: system, namespace: '${NAMESPACE}'}
    annotations: {summary: 'too few orders have their outcome within 10 s: {{ $value | humanizePercentage }} miss the SLO,
        which allows 1%', runbook_url: '{{ $externalURL }}/user/runbooks.html#SagasInTimeBurning', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/slo'}
- name: instances
  rules:
  - record: service:up:count
    expr: count by (service) (up{namespace="${NAMESPACE}",job="services"})
    labels: {namespace: '${NAMESPACE}'}
  - record: service:declared
    expr: vector(1)
    labels: {service: order, namespace: '${NAMESPACE}'}
  - record: service:declared
    expr: vector(1)
    labels: {service: payment, namespace: '${NAMESPACE}'}
  - record: service:declared
    expr: vector(1)
    labels: {service: notification, namespace: '${NAMESPACE}'}
- name: lab
  rules:
  - alert: AvailabilityBurning
    expr: (max(slo:sli_error:ratio_rate1m{namespace="${NAMESPACE}",sloth_id="shop-availability"}) > 13.44 * 0.001 and max(slo:sli_error:ratio_rate5m{namespace="${NAMESPACE}",sloth_id="shop-availability"})
      > 13.44 * 0.001)
    labels: {severity: ticket, set: lab, component: system, namespace: '${NAMESPACE}'}
    annotations: {summary: 'too few requests get a non-5xx response at the edge: {{ $value | humanizePercentage }} miss the
        SLO, which allows 0.1%', runbook_url: '{{ $externalURL }}/user/runbooks.html#AvailabilityBurning', dashboard_url: '{{
        $externalLabels.grafana_url }}/d/slo'}
  - alert: OrdersLatencyBurning
    expr: (max(slo:sli_error:ratio_rate1m{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"}) > 13.44 * 0.01 and max(slo:sli_error:ratio_rate5m{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"})
      > 13.44 * 0.01)
    labels: {severity: ticket, set: lab, component: system, namespace: '${NAMESPACE}'}
    annotations: {summary: 'too few orders are accepted within 300 ms: {{ $value | humanizePercentage }} miss the SLO, which
        allows 1%', runbook_url: '{{ $externalURL }}/user/runbooks.html#OrdersLatencyBurning', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/slo'}
  - alert: SagasInTimeBurning
    expr: (max(slo:sli_error:ratio_rate1m{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"}) > 13.44 * 0.01 and max(slo:sli_error:ratio_rate5m{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"})
      > 13.44 * 0.01)
    labels: {severity: ticket, set: lab, component: system, namespace: '${NAMESPACE}'}
    annotations: {summary: 'too few orders have their outcome within 10 s: {{ $value | humanizePercentage }} miss the SLO,
        which allows 1%', runbook_url: '{{ $externalURL }}/user/runbooks.html#SagasInTimeBurning', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/slo'}
- name: queues
  rules:
  - record: queue:messages_ready:partition
    expr: label_replace(rabbitmq_detailed_queue_messages_ready{namespace="${NAMESPACE}",queue=~".+[.]p[0-9]+"}, "consumer",
      "$1", "queue", "(.+)[.]p[0-9]+")
    labels: {namespace: '${NAMESPACE}'}
- name: order
  rules:
  - alert: SagaStuck
    expr: max(sagas_in_flight{namespace="${NAMESPACE}",state="overdue"}) > 0
    for: 1m
    labels: {component: order, severity: page, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $value }} orders are still pending after their expiry', runbook_url: '{{ $externalURL }}/user/runbooks.html#SagaStuck',
      dashboard_url: '{{ $externalLabels.grafana_url }}/d/overview'}
  - alert: CompensationRatioHigh
    expr: sum(rate(sagas_completed_total{namespace="${NAMESPACE}",outcome!="confirmed"}[2m])) / sum(rate(sagas_completed_total{namespace="${NAMESPACE}"}[2m]))
      > 0.3 and sum(rate(sagas_completed_total{namespace="${NAMESPACE}"}[2m])) > 0.2
    for: 1m
    labels: {component: order, severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $value | humanizePercentage }} of the completed orders were cancelled', runbook_url: '{{ $externalURL
        }}/user/runbooks.html#CompensationRatioHigh', dashboard_url: '{{ $externalLabels.grafana_url }}/d/overview'}
- name: payment
  rules:
  - alert: SettlementDiffers
    expr: max(settlement_differences{namespace="${NAMESPACE}"}) > 0
    labels: {component: payment, severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $value }} recently settled payments do not match the provider''s ledger', runbook_url: '{{
        $externalURL }}/user/runbooks.html#SettlementDiffers', dashboard_url: '{{ $externalLabels.grafana_url }}/d/overview'}
  - alert: SettlementMissed
    expr: max(settlement_due_seconds{namespace="${NAMESPACE}"}) > 3600
    for: 1m
    labels: {component: payment, severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the daily reconciliation with the provider''s ledger is overdue by {{ $value | humanizeDuration
        }}', runbook_url: '{{ $externalURL }}/user/runbooks.html#SettlementMissed', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/overview'}
  - alert: WebhooksMissing
    expr: sum(increase(payment_updates_total{namespace="${NAMESPACE}",trigger="poll"}[2m])) > 5 and sum(rate(payment_updates_total{namespace="${NAMESPACE}",trigger="poll"}[2m]))
      > sum(rate(payment_updates_total{namespace="${NAMESPACE}",trigger="webhook"}[2m]))
    for: 30s
    labels: {component: payment, severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'most confirmations and refunds are detected by polling, because the provider''s webhooks are lost
        or late', runbook_url: '{{ $externalURL }}/user/runbooks.html#WebhooksMissing', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/overview'}
  - alert: ChargesRejected
    expr: sum(increase(payment_rejections_total{namespace="${NAMESPACE}"}[1h])) > 4.5
    labels: {component: payment, severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'the provider has rejected {{ $value | humanize }} requests for a charge within an hour, and tried
        no card', runbook_url: '{{ $externalURL }}/user/runbooks.html#ChargesRejected', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/overview'}
  - alert: ChargeDisputed
    expr: sum(increase(payment_disputes_total{namespace="${NAMESPACE}",event="opened"}[1d])) > 0 and max(payment_disputed{namespace="${NAMESPACE}"})
      > 0
    labels: {component: payment, severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'a customer has disputed a charge within the last day, and the provider awaits an answer', runbook_url: '{{
        $externalURL }}/user/runbooks.html#ChargeDisputed', dashboard_url: '{{ $externalLabels.grafana_url }}/d/overview'}
  - alert: ChargeOverRefunded
    expr: sum(increase(payment_excesses_total{namespace="${NAMESPACE}"}[1d])) > 0
    labels: {component: payment, severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: 'a customer has got back more than was due, within the last day', runbook_url: '{{ $externalURL
        }}/user/runbooks.html#ChargeOverRefunded', dashboard_url: '{{ $externalLabels.grafana_url }}/d/overview'}
  - alert: DisputesUnknown
    expr: sum by (missing) (increase(payment_disputes_unknown_total{namespace="${NAMESPACE}"}[1h])) > 0
    labels: {component: payment, severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ if eq $labels.missing "webhook" }}a dispute was found late: the webhook endpoint may lack the
        dispute events{{ else }}disputes go unnoticed: the API key may not read them, or the gateway does not report them{{
        end }}', runbook_url: '{{ $externalURL }}/user/runbooks.html#DisputesUnknown', dashboard_url: '{{ $externalLabels.grafana_url
        }}/d/overview'}
- name: notification
  rules:
  - alert: EmailsFailing
    expr: sum(rate(emails_total{namespace="${NAMESPACE}",result="failed"}[5m])) / sum(rate(emails_total{namespace="${NAMESPACE}"}[5m]))
      > 0.2 and sum(increase(emails_total{namespace="${NAMESPACE}",result="failed"}[5m])) > 5 or sum(rate(emails_total{namespace="${NAMESPACE}",result="failed"}[6h]))
      / sum(rate(emails_total{namespace="${NAMESPACE}"}[6h])) > 0.5 and sum(increase(emails_total{namespace="${NAMESPACE}",result="failed"}[6h]))
      > 5
    for: 30s
    labels: {component: notification, severity: ticket, namespace: '${NAMESPACE}'}
    annotations: {summary: '{{ $value | humanizePercentage }} of the emails fail permanently', runbook_url: '{{ $externalURL
        }}/user/runbooks.html#EmailsFailing', dashboard_url: '{{ $externalLabels.grafana_url }}/d/overview'}
- name: slo-availability
  rules:
  - record: slo:sli_error:ratio_rate1m
    expr: (sum(rate(haproxy_frontend_http_responses_total{namespace="${NAMESPACE}",proxy="edge",code="5xx"}[1m]))) / ((sum(rate(haproxy_frontend_http_responses_total{namespace="${NAMESPACE}",proxy="edge",code!="other"}[1m]))
      - (sum(rate(haproxy_backend_http_responses_total{namespace="${NAMESPACE}",proxy="edge.health",code="2xx"}[1m])) or vector(0)))
      > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: availability, sloth_id: shop-availability, sloth_window: 1m, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate5m
    expr: (sum(rate(haproxy_frontend_http_responses_total{namespace="${NAMESPACE}",proxy="edge",code="5xx"}[5m]))) / ((sum(rate(haproxy_frontend_http_responses_total{namespace="${NAMESPACE}",proxy="edge",code!="other"}[5m]))
      - (sum(rate(haproxy_backend_http_responses_total{namespace="${NAMESPACE}",proxy="edge.health",code="2xx"}[5m])) or vector(0)))
      > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: availability, sloth_id: shop-availability, sloth_window: 5m, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate30m
    expr: (sum(rate(haproxy_frontend_http_responses_total{namespace="${NAMESPACE}",proxy="edge",code="5xx"}[30m]))) / ((sum(rate(haproxy_frontend_http_responses_total{namespace="${NAMESPACE}",proxy="edge",code!="other"}[30m]))
      - (sum(rate(haproxy_backend_http_responses_total{namespace="${NAMESPACE}",proxy="edge.health",code="2xx"}[30m])) or
      vector(0))) > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: availability, sloth_id: shop-availability, sloth_window: 30m, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate1h
    expr: (sum(rate(haproxy_frontend_http_responses_total{namespace="${NAMESPACE}",proxy="edge",code="5xx"}[1h]))) / ((sum(rate(haproxy_frontend_http_responses_total{namespace="${NAMESPACE}",proxy="edge",code!="other"}[1h]))
      - (sum(rate(haproxy_backend_http_responses_total{namespace="${NAMESPACE}",proxy="edge.health",code="2xx"}[1h])) or vector(0)))
      > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: availability, sloth_id: shop-availability, sloth_window: 1h, namespace: '${NAMESPACE}'}
  - record: slo:objective:ratio
    expr: vector(0.999)
    labels: {sloth_service: shop, sloth_slo: availability, sloth_id: shop-availability, namespace: '${NAMESPACE}'}
  - record: slo:error_budget:ratio
    expr: vector(1 - 0.999)
    labels: {sloth_service: shop, sloth_slo: availability, sloth_id: shop-availability, namespace: '${NAMESPACE}'}
  - record: slo:time_period:days
    expr: vector(7)
    labels: {sloth_service: shop, sloth_slo: availability, sloth_id: shop-availability, namespace: '${NAMESPACE}'}
  - record: slo:current_burn_rate:ratio
    expr: sum by (sloth_service, sloth_slo, sloth_id) (slo:sli_error:ratio_rate5m{namespace="${NAMESPACE}",sloth_id="shop-availability"})
      / on (sloth_id) group_left () slo:error_budget:ratio{namespace="${NAMESPACE}",sloth_id="shop-availability"}
    labels: {sloth_service: shop, sloth_slo: availability, sloth_id: shop-availability, namespace: '${NAMESPACE}'}
- name: slo-availability-long
  interval: 30s
  rules:
  - record: slo:sli_error:ratio_rate2h
    expr: (sum(rate(haproxy_frontend_http_responses_total{namespace="${NAMESPACE}",proxy="edge",code="5xx"}[2h]))) / ((sum(rate(haproxy_frontend_http_responses_total{namespace="${NAMESPACE}",proxy="edge",code!="other"}[2h]))
      - (sum(rate(haproxy_backend_http_responses_total{namespace="${NAMESPACE}",proxy="edge.health",code="2xx"}[2h])) or vector(0)))
      > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: availability, sloth_id: shop-availability, sloth_window: 2h, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate6h
    expr: (sum(rate(haproxy_frontend_http_responses_total{namespace="${NAMESPACE}",proxy="edge",code="5xx"}[6h]))) / ((sum(rate(haproxy_frontend_http_responses_total{namespace="${NAMESPACE}",proxy="edge",code!="other"}[6h]))
      - (sum(rate(haproxy_backend_http_responses_total{namespace="${NAMESPACE}",proxy="edge.health",code="2xx"}[6h])) or vector(0)))
      > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: availability, sloth_id: shop-availability, sloth_window: 6h, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate1d
    expr: (sum(rate(haproxy_frontend_http_responses_total{namespace="${NAMESPACE}",proxy="edge",code="5xx"}[1d]))) / ((sum(rate(haproxy_frontend_http_responses_total{namespace="${NAMESPACE}",proxy="edge",code!="other"}[1d]))
      - (sum(rate(haproxy_backend_http_responses_total{namespace="${NAMESPACE}",proxy="edge.health",code="2xx"}[1d])) or vector(0)))
      > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: availability, sloth_id: shop-availability, sloth_window: 1d, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate3d
    expr: (sum(rate(haproxy_frontend_http_responses_total{namespace="${NAMESPACE}",proxy="edge",code="5xx"}[3d]))) / ((sum(rate(haproxy_frontend_http_responses_total{namespace="${NAMESPACE}",proxy="edge",code!="other"}[3d]))
      - (sum(rate(haproxy_backend_http_responses_total{namespace="${NAMESPACE}",proxy="edge.health",code="2xx"}[3d])) or vector(0)))
      > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: availability, sloth_id: shop-availability, sloth_window: 3d, namespace: '${NAMESPACE}'}
  - record: slo:period_burn_rate:ratio
    expr: sum by (sloth_service, sloth_slo, sloth_id) (avg_over_time(slo:sli_error:ratio_rate5m{namespace="${NAMESPACE}",sloth_id="shop-availability"}[7d]))
      / on (sloth_id) group_left () slo:error_budget:ratio{namespace="${NAMESPACE}",sloth_id="shop-availability"}
    labels: {sloth_service: shop, sloth_slo: availability, sloth_id: shop-availability, namespace: '${NAMESPACE}'}
  - record: slo:period_error_budget_remaining:ratio
    expr: 1 - slo:period_burn_rate:ratio{namespace="${NAMESPACE}",sloth_id="shop-availability"} * count_over_time(slo:period_burn_rate:ratio{namespace="${NAMESPACE}",sloth_id="shop-availability"}[7d])
      / 20160
    labels: {sloth_service: shop, sloth_slo: availability, sloth_id: shop-availability, namespace: '${NAMESPACE}'}
- name: slo-orders-latency
  rules:
  - record: slo:sli_error:ratio_rate1m
    expr: (sum(rate(http_server_request_duration_seconds_count{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202"}[1m]))
      - sum(rate(http_server_request_duration_seconds_bucket{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202",le="0.3"}[1m])))
      / (sum(rate(http_server_request_duration_seconds_count{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202"}[1m]))
      > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: orders-latency, sloth_id: shop-orders-latency, sloth_window: 1m, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate5m
    expr: (sum(rate(http_server_request_duration_seconds_count{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202"}[5m]))
      - sum(rate(http_server_request_duration_seconds_bucket{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202",le="0.3"}[5m])))
      / (sum(rate(http_server_request_duration_seconds_count{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202"}[5m]))
      > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: orders-latency, sloth_id: shop-orders-latency, sloth_window: 5m, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate30m
    expr: (sum(rate(http_server_request_duration_seconds_count{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202"}[30m]))
      - sum(rate(http_server_request_duration_seconds_bucket{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202",le="0.3"}[30m])))
      / (sum(rate(http_server_request_duration_seconds_count{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202"}[30m]))
      > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: orders-latency, sloth_id: shop-orders-latency, sloth_window: 30m, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate1h
    expr: (sum(rate(http_server_request_duration_seconds_count{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202"}[1h]))
      - sum(rate(http_server_request_duration_seconds_bucket{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202",le="0.3"}[1h])))
      / (sum(rate(http_server_request_duration_seconds_count{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202"}[1h]))
      > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: orders-latency, sloth_id: shop-orders-latency, sloth_window: 1h, namespace: '${NAMESPACE}'}
  - record: slo:objective:ratio
    expr: vector(0.99)
    labels: {sloth_service: shop, sloth_slo: orders-latency, sloth_id: shop-orders-latency, namespace: '${NAMESPACE}'}
  - record: slo:error_budget:ratio
    expr: vector(1 - 0.99)
    labels: {sloth_service: shop, sloth_slo: orders-latency, sloth_id: shop-orders-latency, namespace: '${NAMESPACE}'}
  - record: slo:time_period:days
    expr: vector(7)
    labels: {sloth_service: shop, sloth_slo: orders-latency, sloth_id: shop-orders-latency, namespace: '${NAMESPACE}'}
  - record: slo:current_burn_rate:ratio
    expr: sum by (sloth_service, sloth_slo, sloth_id) (slo:sli_error:ratio_rate5m{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"})
      / on (sloth_id) group_left () slo:error_budget:ratio{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"}
    labels: {sloth_service: shop, sloth_slo: orders-latency, sloth_id: shop-orders-latency, namespace: '${NAMESPACE}'}
- name: slo-orders-latency-long
  interval: 30s
  rules:
  - record: slo:sli_error:ratio_rate2h
    expr: (sum(rate(http_server_request_duration_seconds_count{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202"}[2h]))
      - sum(rate(http_server_request_duration_seconds_bucket{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202",le="0.3"}[2h])))
      / (sum(rate(http_server_request_duration_seconds_count{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202"}[2h]))
      > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: orders-latency, sloth_id: shop-orders-latency, sloth_window: 2h, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate6h
    expr: (sum(rate(http_server_request_duration_seconds_count{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202"}[6h]))
      - sum(rate(http_server_request_duration_seconds_bucket{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202",le="0.3"}[6h])))
      / (sum(rate(http_server_request_duration_seconds_count{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202"}[6h]))
      > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: orders-latency, sloth_id: shop-orders-latency, sloth_window: 6h, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate1d
    expr: (sum(rate(http_server_request_duration_seconds_count{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202"}[1d]))
      - sum(rate(http_server_request_duration_seconds_bucket{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202",le="0.3"}[1d])))
      / (sum(rate(http_server_request_duration_seconds_count{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202"}[1d]))
      > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: orders-latency, sloth_id: shop-orders-latency, sloth_window: 1d, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate3d
    expr: (sum(rate(http_server_request_duration_seconds_count{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202"}[3d]))
      - sum(rate(http_server_request_duration_seconds_bucket{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202",le="0.3"}[3d])))
      / (sum(rate(http_server_request_duration_seconds_count{namespace="${NAMESPACE}",job="services",route="/orders",method="POST",status="202"}[3d]))
      > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: orders-latency, sloth_id: shop-orders-latency, sloth_window: 3d, namespace: '${NAMESPACE}'}
  - record: slo:period_burn_rate:ratio
    expr: sum by (sloth_service, sloth_slo, sloth_id) (avg_over_time(slo:sli_error:ratio_rate5m{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"}[7d]))
      / on (sloth_id) group_left () slo:error_budget:ratio{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"}
    labels: {sloth_service: shop, sloth_slo: orders-latency, sloth_id: shop-orders-latency, namespace: '${NAMESPACE}'}
  - record: slo:period_error_budget_remaining:ratio
    expr: 1 - slo:period_burn_rate:ratio{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"} * count_over_time(slo:period_burn_rate:ratio{namespace="${NAMESPACE}",sloth_id="shop-orders-latency"}[7d])
      / 20160
    labels: {sloth_service: shop, sloth_slo: orders-latency, sloth_id: shop-orders-latency, namespace: '${NAMESPACE}'}
- name: slo-sagas-in-time
  rules:
  - record: slo:sli_error:ratio_rate1m
    expr: (sum(rate(saga_duration_seconds_count{namespace="${NAMESPACE}"}[1m])) - sum(rate(saga_duration_seconds_bucket{namespace="${NAMESPACE}",le="10.0"}[1m])))
      / (sum(rate(saga_duration_seconds_count{namespace="${NAMESPACE}"}[1m])) > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: sagas-in-time, sloth_id: shop-sagas-in-time, sloth_window: 1m, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate5m
    expr: (sum(rate(saga_duration_seconds_count{namespace="${NAMESPACE}"}[5m])) - sum(rate(saga_duration_seconds_bucket{namespace="${NAMESPACE}",le="10.0"}[5m])))
      / (sum(rate(saga_duration_seconds_count{namespace="${NAMESPACE}"}[5m])) > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: sagas-in-time, sloth_id: shop-sagas-in-time, sloth_window: 5m, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate30m
    expr: (sum(rate(saga_duration_seconds_count{namespace="${NAMESPACE}"}[30m])) - sum(rate(saga_duration_seconds_bucket{namespace="${NAMESPACE}",le="10.0"}[30m])))
      / (sum(rate(saga_duration_seconds_count{namespace="${NAMESPACE}"}[30m])) > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: sagas-in-time, sloth_id: shop-sagas-in-time, sloth_window: 30m, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate1h
    expr: (sum(rate(saga_duration_seconds_count{namespace="${NAMESPACE}"}[1h])) - sum(rate(saga_duration_seconds_bucket{namespace="${NAMESPACE}",le="10.0"}[1h])))
      / (sum(rate(saga_duration_seconds_count{namespace="${NAMESPACE}"}[1h])) > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: sagas-in-time, sloth_id: shop-sagas-in-time, sloth_window: 1h, namespace: '${NAMESPACE}'}
  - record: slo:objective:ratio
    expr: vector(0.99)
    labels: {sloth_service: shop, sloth_slo: sagas-in-time, sloth_id: shop-sagas-in-time, namespace: '${NAMESPACE}'}
  - record: slo:error_budget:ratio
    expr: vector(1 - 0.99)
    labels: {sloth_service: shop, sloth_slo: sagas-in-time, sloth_id: shop-sagas-in-time, namespace: '${NAMESPACE}'}
  - record: slo:time_period:days
    expr: vector(7)
    labels: {sloth_service: shop, sloth_slo: sagas-in-time, sloth_id: shop-sagas-in-time, namespace: '${NAMESPACE}'}
  - record: slo:current_burn_rate:ratio
    expr: sum by (sloth_service, sloth_slo, sloth_id) (slo:sli_error:ratio_rate5m{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"})
      / on (sloth_id) group_left () slo:error_budget:ratio{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"}
    labels: {sloth_service: shop, sloth_slo: sagas-in-time, sloth_id: shop-sagas-in-time, namespace: '${NAMESPACE}'}
- name: slo-sagas-in-time-long
  interval: 30s
  rules:
  - record: slo:sli_error:ratio_rate2h
    expr: (sum(rate(saga_duration_seconds_count{namespace="${NAMESPACE}"}[2h])) - sum(rate(saga_duration_seconds_bucket{namespace="${NAMESPACE}",le="10.0"}[2h])))
      / (sum(rate(saga_duration_seconds_count{namespace="${NAMESPACE}"}[2h])) > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: sagas-in-time, sloth_id: shop-sagas-in-time, sloth_window: 2h, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate6h
    expr: (sum(rate(saga_duration_seconds_count{namespace="${NAMESPACE}"}[6h])) - sum(rate(saga_duration_seconds_bucket{namespace="${NAMESPACE}",le="10.0"}[6h])))
      / (sum(rate(saga_duration_seconds_count{namespace="${NAMESPACE}"}[6h])) > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: sagas-in-time, sloth_id: shop-sagas-in-time, sloth_window: 6h, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate1d
    expr: (sum(rate(saga_duration_seconds_count{namespace="${NAMESPACE}"}[1d])) - sum(rate(saga_duration_seconds_bucket{namespace="${NAMESPACE}",le="10.0"}[1d])))
      / (sum(rate(saga_duration_seconds_count{namespace="${NAMESPACE}"}[1d])) > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: sagas-in-time, sloth_id: shop-sagas-in-time, sloth_window: 1d, namespace: '${NAMESPACE}'}
  - record: slo:sli_error:ratio_rate3d
    expr: (sum(rate(saga_duration_seconds_count{namespace="${NAMESPACE}"}[3d])) - sum(rate(saga_duration_seconds_bucket{namespace="${NAMESPACE}",le="10.0"}[3d])))
      / (sum(rate(saga_duration_seconds_count{namespace="${NAMESPACE}"}[3d])) > 0) or vector(0)
    labels: {sloth_service: shop, sloth_slo: sagas-in-time, sloth_id: shop-sagas-in-time, sloth_window: 3d, namespace: '${NAMESPACE}'}
  - record: slo:period_burn_rate:ratio
    expr: sum by (sloth_service, sloth_slo, sloth_id) (avg_over_time(slo:sli_error:ratio_rate5m{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"}[7d]))
      / on (sloth_id) group_left () slo:error_budget:ratio{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"}
    labels: {sloth_service: shop, sloth_slo: sagas-in-time, sloth_id: shop-sagas-in-time, namespace: '${NAMESPACE}'}
  - record: slo:period_error_budget_remaining:ratio
    expr: 1 - slo:period_burn_rate:ratio{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"} * count_over_time(slo:period_burn_rate:ratio{namespace="${NAMESPACE}",sloth_id="shop-sagas-in-time"}[7d])
      / 20160
    labels: {sloth_service: shop, sloth_slo: sagas-in-time, sloth_id: shop-sagas-in-time, namespace: '${NAMESPACE}'}
