# Amends infra/quicksand/drill/drills/standby-slow.yml.
symptom:
  query: >-
    histogram_quantile(0.9, sum by (le) (rate(http_server_request_duration_seconds_bucket{service="order",status="202"}[1m])))
    > 0.3
  panel: Server-side latency
alerts: [OrdersLatencyBurning (lab)]
