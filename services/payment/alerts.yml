# Prometheus rules. Each alert has a runbook of its name in docs/runbooks, and its trials in tests/tools/observe/trials.yml.
- alert: SettlementDiffers
  expr: max(settlement_differences) > 0
  labels: {severity: ticket}
  annotations:
    summary: "{{ $value }} recently settled payments do not match the provider's ledger"
- alert: SettlementMissed
  expr: max(settlement_due_seconds) > 3600
  for: 1m
  labels: {severity: ticket}
  annotations:
    summary: the daily reconciliation with the provider's ledger is overdue by {{ $value | humanizeDuration }}
- alert: WebhooksMissing
  expr: >-
    sum(increase(payment_updates_total{trigger="poll"}[2m])) > 5
    and sum(rate(payment_updates_total{trigger="poll"}[2m])) > sum(rate(payment_updates_total{trigger="webhook"}[2m]))
  for: 30s
  labels: {severity: ticket}
  annotations:
    summary: most confirmations and refunds are detected by polling, because the provider's webhooks are lost or late
