title: Services
question: Which service is down, failing, slow or saturated?
panels:
  - title: Request rate
    normal: >-
      Follows the load. The requests that the edge passes to each service.
      `all` also has those that it sheds or serves from its cache. After a lost connection or a timeout, the edge
      retries a request on another instance.
    unit: reqps
    queries:
      all: clamp_min(sum(rate(haproxy_frontend_http_requests_total{proxy="edge"}[$__rate_interval])) - $HEALTH_CHECKS, 0)
      "{{proxy}}": sum by (proxy) (rate(haproxy_backend_http_requests_total{proxy=~"$BACKENDS",proxy=~"$service"}[$__rate_interval]))
      retried: sum(rate(haproxy_backend_retry_warnings_total{proxy=~"$BACKENDS",proxy=~"$service"}[$__rate_interval]))
  - title: Failed requests
    normal: >-
      0. The 5xx responses that customers get, by the service that the request was for, whether or not it arrived there.
      `all` also has those that the edge sheds before it chooses a service.
    unit: reqps
    queries:
      all 5xx: $EDGE_ERRORS
      "{{proxy}}": >-
        sum by (proxy)
        (rate(haproxy_backend_http_responses_total{proxy=~"$BACKENDS",proxy=~"$service",code="5xx"}[$__rate_interval]))
  - title: Server-side latency
    normal: >-
      The p99 of the requests that reached a service, below the latency SLO's threshold. With tracing on, a dot leads to a
      trace.
    unit: s
    queries: >-
      histogram_quantile(0.99, sum by (service, le)
      (rate(http_server_request_duration_seconds_bucket{service=~"$service",instance=~"$instance"}[$__rate_interval])))
    steps: {~: good, $LATENCY: bad}
    needs: requests
  - title: Instance status
    normal: All up. An instance that is not ready lacks its database or its relay. A frozen one is down.
    unit: none
    kind: state-timeline
    queries: >-
      max by (service, instance) (up{job="services",service=~"$service",instance=~"$instance"})
      + (group by (service, instance) (health_check_passing{needed="yes"} == 0 or startup_waiting > 0)
      or 0 * group by (service, instance) (up))
    states: {0: [down, bad], 1: [up, good], 2: [not ready, warning]}
  - title: Ready instances
    normal: All instances of each service. These are the ones that the edge sends requests to. With none, it responds 503.
    unit: none
    kind: state-timeline
    queries: >-
      clamp_max(min by (proxy) (haproxy_backend_active_servers{proxy=~"$BACKENDS",proxy=~"$service"} > 0
      or haproxy_backend_backup_servers{proxy=~"$BACKENDS",proxy=~"$service"}), 4)
    states: {0: [none, bad], 1: ["1", dark-blue], 2: ["2", good], 3: ["3", light-blue], 4: [4 or more, super-light-blue]}
  - title: Shed requests
    normal: >-
      0 below capacity. rate (429): one customer sends too many. overload, backlog and pending (503): the service sheds
      load before it does any work.
    unit: reqps
    queries: >-
      sum by (service, reason) (rate(http_requests_refused_total{service=~"$service",instance=~"$instance"}[$__rate_interval]))
  - title: Event loop lag
    normal: The p90, below 25 ms. Above that, the process needs more CPU than it gets, and all of its work is slow.
    unit: s
    queries: >-
      histogram_quantile(0.9, sum by (service, instance, le)
      (rate(event_loop_lag_seconds_bucket{service=~"$service",instance=~"$instance"}[$__rate_interval])))
    steps: {~: good, 0.25: bad}
  - title: Logged warnings and errors
    normal: None. The five most frequent messages, with the class of their error.
    unit: suffix:/s
    queries:
      all: sum(rate(log_problems_total{job="services",service=~"$service",instance=~"$instance"}[$__rate_interval]))
      "{{service}}: {{event}} {{error}}": >-
        topk(5, sum by (service, event, error)
        (rate(log_problems_total{job="services",service=~"$service",instance=~"$instance"}[$__rate_interval])) > 0)
    size: [16, 8]
rows:
  Requests:
    - title: Service responses
      normal: Mostly 2xx. 429 and 503 are shed load, and 500 is a bug. Requests that reached no service are not here.
      unit: reqps
      queries: >-
        sum by (status)
        (rate(http_server_request_duration_seconds_count{service=~"$service",instance=~"$instance"}[$__rate_interval]))
      stacked: true
      needs: requests
    - title: Requests in flight
      normal: A few, below the adaptive limit. The limit falls when responses get slow. Streams do not count for it.
      unit: none
      queries:
        "{{service}}": sum by (service) (http_server_active_requests{service=~"$service",instance=~"$instance"})
        "{{service}} streams": sum by (service) (http_server_active_streams{service=~"$service",instance=~"$instance"})
        "{{service}} limit": sum by (service) (http_concurrency_limit{service=~"$service",instance=~"$instance"})
    - title: Slowest routes
      normal: The p95 of the last five minutes, in the service.
      unit: s
      kind: table
      queries: >-
        topk(8, histogram_quantile(0.95, sum by (method, route, le)
        (rate(http_server_request_duration_seconds_bucket{service=~"$service",instance=~"$instance"}[5m]))) > 0)
      columns: {route: Route, method: Method, Value: p95}
      needs: requests
    - title: Ended streams
      normal: Completed, disconnected by their clients, or ended by a deployment. None has failed or was rejected.
      unit: suffix:/s
      queries: sum by (outcome) (rate(http_server_streams_total{service=~"$service",instance=~"$instance"}[$__rate_interval]))
    - title: Failing routes
      normal: 0. After five 500s in a row on one route, the edge ejects the instance if enough others serve.
      unit: none
      queries: sum by (service, instance) (http_route_failing{job="services",service=~"$service",instance=~"$instance"})
    - title: Transaction retries
      normal: 0, except in a failover, when each command waits for the new primary.
      unit: suffix:/s
      queries: sum by (service) (rate(transaction_retries_total{service=~"$service",instance=~"$instance"}[$__rate_interval]))
  Resources:
    - title: CPU
      normal: Below one core for each instance, because a process has one event loop.
      unit: percentunit
      queries: >-
        sum by (service, instance)
        (rate(process_cpu_seconds_total{job="services",service=~"$service",instance=~"$instance"}[$__rate_interval]))
      steps: {~: good, 0.9: bad}
    - title: Memory
      normal: Flat, about 100 MiB for each instance.
      unit: bytes
      queries: max by (service, instance) (process_resident_memory_bytes{job="services",service=~"$service",instance=~"$instance"})
    - title: Host pressure
      normal: >-
        Below 20 %: the share of the time in which some process waits for a CPU, a disk or memory. Above half, everything is
        slow. If the services' CPU is low meanwhile, other programs are the cause.
      unit: percentunit
      queries: max by (resource) (machine_pressure_ratio{job="services",service=~"$service",instance=~"$instance"})
      colours: {cpu: "#2bb3a3", io: "#a57be8", memory: "#e583b9"}
      steps: {~: good, 0.5: bad}
      maximum: 1
      needs: a kernel with /proc/pressure
  Instances:
    - title: Failing health checks
      normal: 0. Without its database or its relay an instance is not ready. Without the broker it is only degraded.
      unit: none
      queries: sum by (service, check) (1 - health_check_passing{job="services",service=~"$service",instance=~"$instance"})
    - title: Restarts
      normal: 0 in the last minute. A killed process restarts before an alert fires, and shows only here.
      unit: none
      queries: sum by (service) (changes(process_start_time_seconds{job="services",service=~"$service",instance=~"$instance"}[1m]))
    - title: Overdue timers
      normal: 0. While a timer is late, a saga misses its timeout.
      unit: s
      queries: max by (service) (timers_overdue_seconds{service=~"$service"})
      steps: {~: good, 30: bad}
      needs: a service with timers
    - title: Configuration drift
      normal: 0, except during a rolling update. The numbers and switches in which a service's instances differ.
      unit: none
      queries: >-
        sum by (service) (max by (service, setting) (setting_value{service=~"$service"})
        != bool min by (service, setting) (setting_value{service=~"$service"}))
      steps: {~: good, 1: bad}
      size: [12, 6]
    - title: Versions
      normal: One version everywhere, except during a rolling update.
      unit: none
      kind: table
      queries: count by (service, version, python) (build_info{service=~"$service"})
      columns: {service: Service, version: Version, python: Python, Value: Instances}
      size: [12, 6]
