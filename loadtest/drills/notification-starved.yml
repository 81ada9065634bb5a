title: The notification service is starved of CPU
pattern: Queue-based load levelling
question: Does a slow subscriber slow down the others?
fault: {starve: ["notification*"], stopped: 7, running: 0.5}
symptom:
  query: >-
    histogram_quantile(0.9, sum by (le) (rate(message_age_seconds_bucket{service="notification"}[1m]))) > 3
  panel: Event latency
alerts: [MessageAgeHigh]
recovery: 30
stand_in: true
holds: Its events wait in its own queues. Orders are paid meanwhile, and their emails are sent later.
without: Services that call it directly would wait for it.
