# `Panel` in kit.py describes the fields. `normal` says how a panel looks in normal operation, and what a deviation means.
# The open panels fit on one screen: 22 rows.
title: Overview
question: Are customers served, and if not, which component is at fault?
panels:
  - title: Availability
    normal: >-
      100 %. The share of the edge's responses that are not 5xx, as in the availability SLO. It includes the requests that
      reached no service, and is 0 while the edge is down.
    unit: percentunit
    kind: stat
    queries:
      availability: max(up{job="edge"}) == 0 or 1 - $EDGE_ERRORS / ($EDGE_RESPONSES > 0)
    steps: {~: bad, 0.99: warning, 0.999: good}
    size: [4, 4]
    maximum: 1
    needs: requests
    link: services
  - title: Server errors
    normal: 0. The edge's 5xx responses, from the services and from the edge itself. Shed load (503) counts.
    unit: reqps
    kind: stat
    queries:
      5xx: $EDGE_ERRORS
    steps: {~: good, 0.001: bad}
    size: [4, 4]
    link: services
  - title: Edge latency
    normal: >-
      Milliseconds. The mean time that the edge waits for a service: queue, connect and response. HAProxy has no
      percentiles, and averages over a service's last 1,024 responses, so under light load this lags.
    unit: s
    kind: stat
    queries:
      mean: &edge-latency >-
        sum((haproxy_backend_queue_time_average_seconds + haproxy_backend_connect_time_average_seconds
        + haproxy_backend_response_time_average_seconds)
        * rate(haproxy_backend_http_requests_total{proxy=~"$BACKENDS"}[$__rate_interval]))
        / (sum(rate(haproxy_backend_http_requests_total{proxy=~"$BACKENDS"}[$__rate_interval])) > 0)
    steps: {~: good, $LATENCY: bad}
    size: [4, 4]
    needs: requests
    link: services
  - title: Throughput
    normal: Follows the load. All requests that the edge receives.
    unit: reqps
    kind: stat
    queries:
      requests: clamp_min(sum(rate(haproxy_frontend_http_requests_total{proxy="edge"}[$__rate_interval])) - $HEALTH_CHECKS, 0)
    size: [4, 4]
    link: services
  - title: Oldest pending work
    normal: Below a few seconds. The age of the oldest unpublished event, pending effect or overdue timer.
    unit: s
    kind: stat
    queries:
      oldest: max(max by (job) (timers_overdue_seconds) or outbox_oldest_age_seconds or effects_oldest_age_seconds)
    steps: {~: good, 5: warning, 30: bad}
    size: [4, 4]
    link: messaging
  - title: Invariant violations
    normal: 0 in the last run of `quicksand verify`, among what it could check. Click for the invariants not fully checked.
    unit: none
    kind: stat
    queries:
      violations: sum(verify_invariant_violations)
    steps: {~: good, 1: bad}
    size: [4, 4]
    needs: verify
    link: slo
  # Each query is a list of conditions, and the first that holds is the state. Causes come before their consequences.
  # A dependency's failure ratio needs a minimum count: with little traffic, one retried call would turn it red.
  # Only calls show a dependency's health. Without them a breaker keeps its state, so that needs a recent failure.
  - title: Component health
    normal: >-
      All ok. Red is a fault of that component. Yellow is degraded, often because of another one. Start with the red bar
      that began first, and click it. Gray is unknown: the dependency was not called, and has not failed for a minute.
    unit: none
    kind: state-timeline
    queries:
      edge: 1 - max(up{job="edge"})
      "{{service}}": >-
        (group by (service) (max_over_time(up{job="services"}[10m])
        or label_replace(haproxy_backend_active_servers{proxy=~"$BACKENDS"}, "service", "$1", "proxy", "(.*)"))
        unless group by (service) (up{job="services"} == 1))
        or 2 * group by (service) (systemic_fault > 0)
        or 20 * group by (service) (health_check_passing{check="database"} == 0)
        or 3 * group by (service) (startup_waiting > 0 or health_check_passing{needed="yes"} == 0)
        or 4 * group by (service) (rate(http_server_request_duration_seconds_count{status="500"}[$__rate_interval]) > 0)
        or 5 * group by (service) (retrying_subjects > 0)
        or 21 * group by (service) (broker_connected == 0)
        or 22 * group by (service) (up{job="services"} == 0)
        or 23 * group by (service) (changes(process_start_time_seconds{job="services"}[1m]) > 0)
        or 24 * group by (service) (rate(event_loop_lag_seconds_sum[$__rate_interval])
        / rate(event_loop_lag_seconds_count[$__rate_interval]) > 0.1)
        or 25 * group by (service) (outbox_oldest_age_seconds > 5)
        or 26 * group by (service) (max by (service, partition) (partition_held) == 0
        or rate(message_age_seconds_sum[$__rate_interval]) / rate(message_age_seconds_count[$__rate_interval]) > 5)
        or 27 * group by (service) (rate(http_server_request_duration_seconds_count{status="503"}[$__rate_interval]) > 0)
        or 28 * group by (service) (effects_oldest_age_seconds > 15)
        or 29 * group by (service) (parked_messages > 0)
        or 0 * group by (service) (up{job="services"})
      Postgres: >-
        6 * group(sum(patroni_primary) == 0)
        or 7 * group(max(health_check_passing{check="database"}) == 0)
        or 8 * group(rate(database_row_locked_total[$__rate_interval]) > 0)
        or 30 * group(rate(database_pool_timeouts_total[$__rate_interval]) > 0
        or database_pool_in_use_connections >= database_pool_limit_connections)
        or 31 * group(sum(patroni_sync_standby) == 0)
        or 32 * group(replica_lag_seconds > 3 or replica_usable == 0)
        or 33 * group(database_index_missing > 0)
        or 0 * group(health_check_passing{check="database"})
      RabbitMQ: >-
        9 * group(rabbitmq_alarms_memory_used_watermark > 0 or rabbitmq_alarms_free_disk_space_watermark > 0)
        or 7 * group(max(broker_connected) == 0)
        or 10 * group(rate(messages_published_total{result!="confirmed"}[$__rate_interval]) > 0)
        or 22 * group(up{job="rabbitmq"} == 0)
        or 0 * group(broker_connected)
      Redis: >-
        group(redis_up == 0)
        or 11 * group(rate(redis_away_total[$__rate_interval]) > 0.1)
        or 34 * group(rate(redis_evicted_keys_total[$__rate_interval]) > 0)
        or 0 * group(rate(redis_away_total[$__rate_interval]))
      "{{dependency}}": >-
        12 * group by (dependency) (circuit_breaker_state{state!="closed",dependency!~"redis|$BACKENDS"} > 0
        and on (dependency) (increase(circuit_breaker_transitions_total{to="open"}[1m]) > 0
        or increase(guarded_calls_total{result=~"failed|timeout|open"}[1m]) > 0))
        or 11 * group by (dependency) (
        (sum by (dependency)
        (increase(guarded_calls_total{result=~"failed|timeout",dependency!~"redis|$BACKENDS"}[$__rate_interval])) > 6)
        / sum by (dependency) (increase(guarded_calls_total[$__rate_interval])) > 0.3)
        or 35 * group by (dependency) (bulkhead_in_use{dependency!~"redis|$BACKENDS"} >= bulkhead_limit)
        or 0 * group by (dependency)
        (increase(guarded_calls_total{result="ok",dependency!~"redis|$BACKENDS"}[$__rate_interval]) > 0)
        or 36 * group by (dependency)
        (increase(guarded_calls_total{result=~"failed|timeout",dependency!~"redis|$BACKENDS"}[$__rate_interval]) > 0)
        or 40 * group by (dependency) (circuit_breaker_state{dependency!~"redis|$BACKENDS"})
      host: 35 * (max(machine_pressure_ratio >= 0) > bool 0.5)
    states:
      0: [ok, dark-blue]
      1: [down, bad]
      2: [paused, bad]
      3: [not ready, bad]
      4: [responds 500, bad]
      5: [events fail, bad]
      6: [no primary, bad]
      7: [unreachable, bad]
      8: [row locked, bad]
      9: [blocks publishers, bad]
      10: [rejects events, bad]
      11: [calls fail, bad]
      12: [circuit open, bad]
      20: [no database, warning]
      21: [no broker, warning]
      22: [instance down, warning]
      23: [restarted, warning]
      24: [event loop lag, warning]
      25: [outbox stalled, warning]
      26: [consumer lag, warning]
      27: [responds 503, warning]
      28: [effects wait, warning]
      29: [dead letters, warning]
      30: [pool full, warning]
      31: [no standby, warning]
      32: [replica unusable, warning]
      33: [index missing, warning]
      34: [evicting, warning]
      35: [saturated, warning]
      36: [a call failed, warning]
      40: [no calls, neutral]
    size: [16, 10]
    link:
      edge: services
      "{{service}}": services
      Postgres: data
      RabbitMQ: messaging
      Redis: data
      "{{dependency}}": resilience
      host: services
  # Only fresh samples: after a restart of Prometheus, the alerts from before it would stay for five minutes.
  # The component is the first of the joined labels that the alert has. A queue's name begins with its service's.
  - title: Firing alerts
    normal: None. Pages come first. Click an alert for its runbook. `quicksand doctor` gives the details.
    unit: none
    kind: table
    queries: >-
      sort_desc(max by (alertname, severity, component) (label_replace(label_join(
      2 * sgn(timestamp(ALERTS{alertstate="firing",severity="page"}) > time() - 30)
      or ignoring (severity, set) sgn(timestamp(ALERTS{alertstate="firing",severity!="none"}) > time() - 30),
      "component", ";", "service", "proxy", "consumer", "queue", "component", "job"),
      "component", "$1", "component", ";*([^;.]*).*"))
      or on () label_replace(vector(0), "alertname", "none", "", ""))
    columns: {alertname: Alert, component: Component, severity: Severity, Value: ""}
    steps: {~: good, 1: bad}
    size: [8, 10]
  - title: Edge responses
    normal: >-
      2xx, and some client errors (4xx). 5xx is what customers see of a fault. other are clients that left before the
      response. 2xx includes a load balancer's health checks.
    unit: reqps
    queries: sum by (code) (rate(haproxy_frontend_http_responses_total{proxy="edge"}[$__rate_interval]))
    stacked: true
    link: services
  - title: Request latency
    normal: >-
      Below the dashed line, the latency SLO's threshold. The edge's mean is of all requests. The percentiles are of the
      request that starts a saga, in its service. With tracing on, a dot leads to a trace.
    unit: s
    queries:
      edge mean: *edge-latency
      command p50: histogram_quantile(0.5, sum by (le) (rate(http_server_request_duration_seconds_bucket$COMMANDS[$__rate_interval])))
      command p99: histogram_quantile(0.99, sum by (le) (rate(http_server_request_duration_seconds_bucket$COMMANDS[$__rate_interval])))
    steps: {~: good, $LATENCY: bad}
    needs: requests
    link: services
  - title: Pending work
    normal: A handful, and flat. The line that grows names the step that is stuck.
    unit: short
    queries:
      outboxes: sum(max by (service) (outbox_pending_events))
      queues: sum(queue:messages_ready:partition)
      effects: sum(max by (service, kind) (effects_pending))
    link: {outboxes: messaging, queues: messaging, effects: resilience}
rows:
  Sagas:
    - title: Saga step latency
      normal: The p90 from an event to the event that it causes. The step that rises is the slow one.
      unit: s
      queries: histogram_quantile(0.9, sum by (step, le) (rate(saga_step_duration_seconds_bucket[$__rate_interval])))
      size: [12, 8]
      needs: $SUBJECTS
    - title: Events by type
      normal: Follows the load. The events that end sagas add up to those that begin them.
      unit: suffix:/s
      queries: sum by (type) (rate(messages_published_total{result="confirmed"}[$__rate_interval]))
      size: [12, 8]
