# The engine's panels on the dashboard "Services".
- title: Voids and refunds
  normal: One for each cancelled subject. More voids mean that the provider or the customers do not respond in time.
  unit: suffix:/s
  queries: sum by (step) (rate(saga_compensations_total{step=~"void_charge|refund_payment"}[$__rate_interval]))
- title: Late payment updates
  normal: Mostly by webhook. If polls find most confirmations and refunds, the provider's webhooks do not arrive.
  unit: suffix:/s
  queries: sum by (trigger) (rate(payment_updates_total[$__rate_interval]))
  colours: {webhook: good, poll: warning}
- title: Ignored payment requests
  normal: 0. Each is a duplicate of a subject's charge, or of a refund with one key. The log names it.
  unit: suffix:/s
  queries: sum by (request) (rate(payment_duplicates_total[$__rate_interval]))
- title: Rejected charges
  normal: 0. The provider has rejected the request itself, and tried no card. The log has its response.
  unit: suffix:/s
  queries:
    rejected: sum(rate(payment_rejections_total[$__rate_interval]))
- title: Disputes
  normal: Rare. Answer each in the provider's dashboard. A lost one is a chargeback.
  unit: suffix:/s
  queries: sum by (event) (rate(payment_disputes_total[$__rate_interval]))
  colours: {opened: warning, won: good, lost: bad}
- title: Settlement
  normal: 0. These are the payments that differ from the provider's ledger, and the days that were not compared yet.
  unit: none
  queries:
    differences: max(settlement_differences)
    days missed: ceil(max(settlement_due_seconds) / 86400)
  colours: {differences: bad, missed: warning}
