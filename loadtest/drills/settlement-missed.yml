title: A day is not settled
pattern: Batch beside streaming
question: Is a job detected that does not run?
fault:
  server: leader
  begin:
    - -c
    - \connect payments
    - -c
    - REVOKE INSERT ON settlements FROM payment_app
    - -c
    - DELETE FROM settlements WHERE day >= current_date - 4
    - -c
    - INSERT INTO settlements VALUES (current_date - 4, now(), '[]', '[]')
  end:
    - -c
    - \connect payments
    - -c
    - GRANT INSERT ON settlements TO payment_app
symptom:
  query: max(settlement_due_seconds) > 0
  panel: Settlement
alerts: [SettlementMissed]
recovery: 30
stand_in: true
holds: The service exports how long a day has been overdue. After the repair it settles all missed days.
without: The day would stay unsettled, without an alert.
