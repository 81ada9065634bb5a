# This service's panels on the built-in dashboards. The overview is grafana/boards/overview.yml.
- title: Timeline completeness
  board: resilience
  row: Limits and fallbacks
  normal: 100 %. The share of the services that contribute to a timeline. With less, the response names what is missing.
  unit: percentunit
  queries:
    completeness: >-
      sum(rate(timeline_harvest_ratio_sum[$__rate_interval])) / sum(rate(timeline_harvest_ratio_count[$__rate_interval]))
  steps: {~: bad, 0.99: good}
  maximum: 1
  needs: requests for timelines
- title: Missing timeline parts
  board: resilience
  row: Limits and fallbacks
  normal: 0. The parts that timelines lack, by service and reason.
  unit: suffix:/s
  queries: sum by (dependency, result) (rate(timeline_parts_total{result!="answered"}[$__rate_interval]))
- title: Order throughput
  board: drills
  replaces: Event throughput
  normal: The same line twice, a moment apart. During a fault completed falls, and afterwards it catches up.
  unit: suffix:/s
  queries:
    accepted: sum(rate(orders_accepted_total[$__rate_interval]))
    completed: sum(rate(sagas_completed_total[$__rate_interval]))
  size: [12, 9]
- title: Orders under load
  board: load-test
  replaces: Events under load
  normal: Confirmed follows accepted, less the declined cards. It stays low when the saga cannot keep up.
  unit: suffix:/s
  queries:
    accepted: sum(rate(orders_accepted_total[$__rate_interval]))
    confirmed: sum(rate(sagas_completed_total{outcome="confirmed"}[$__rate_interval]))
  colours: {accepted: neutral}
  size: [8, 9]
