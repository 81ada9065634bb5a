# Prometheus rules. Each alert has a runbook of its name in docs/runbooks, and its trials in tests/tools/observe/trials.yml.
# The long window is for a service with few emails.
- alert: EmailsFailing
  expr: >-
    sum(rate(emails_total{result="failed"}[5m])) / sum(rate(emails_total[5m])) > 0.2
    and sum(increase(emails_total{result="failed"}[5m])) > 5
    or sum(rate(emails_total{result="failed"}[6h])) / sum(rate(emails_total[6h])) > 0.5
    and sum(increase(emails_total{result="failed"}[6h])) > 5
  for: 30s
  labels: {severity: ticket}
  annotations:
    summary: "{{ $value | humanizePercentage }} of the emails fail permanently"
