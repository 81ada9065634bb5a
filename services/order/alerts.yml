# Prometheus rules. Each alert has a runbook of its name in docs/runbooks, and its trials in tests/tools/observe/trials.yml.
- alert: SagaStuck
  expr: max(sagas_in_flight{state="overdue"}) > 0
  for: 1m
  labels: {severity: page}
  annotations:
    summary: "{{ $value }} orders are still pending after their expiry"
- alert: CompensationRatioHigh
  expr: >-
    sum(rate(sagas_completed_total{outcome!="confirmed"}[2m]))
    / sum(rate(sagas_completed_total[2m])) > 0.3
    and sum(rate(sagas_completed_total[2m])) > 0.2
  for: 1m
  labels: {severity: ticket}
  annotations:
    summary: "{{ $value | humanizePercentage }} of the completed orders were cancelled"
