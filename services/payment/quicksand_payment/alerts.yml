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
- alert: ChargesRejected
  expr: sum(increase(payment_rejections_total[1h])) > 4.5
  labels: {severity: ticket}
  annotations:
    summary: the provider has rejected {{ $value | humanize }} requests for a charge within an hour, and tried no card
- alert: ChargeDisputed
  expr: sum(increase(payment_disputes_total{event="opened"}[1d])) > 0 and max(payment_disputed) > 0
  labels: {severity: ticket}
  annotations:
    summary: a customer has disputed a charge within the last day, and the provider awaits an answer
- alert: ChargeOverRefunded
  expr: sum(increase(payment_excesses_total[1d])) > 0
  labels: {severity: ticket}
  annotations:
    summary: a customer has got back more than was due, within the last day
- alert: DisputesUnknown
  expr: sum by (missing) (increase(payment_disputes_unknown_total[1h])) > 0
  labels: {severity: ticket}
  annotations:
    summary: >-
      {{ if eq $labels.missing "webhook" }}a dispute was found late: the webhook endpoint may lack the dispute
      events{{ else }}disputes go unnoticed: the API key may not read them, or the gateway does not report them{{ end }}
