# Replaces the built-in overview. A title alone is a built-in panel: infra/quicksand/observe/boards.
# The open panels fit on one screen: 22 rows.
title: Overview
question: Are customers served, and if not, which component is at fault?
panels:
  - Availability
  - Server errors
  - Edge latency
  - title: Confirmed orders
    normal: Follows the load. When it falls while requests still arrive, orders are stuck, shed or cancelled.
    unit: suffix:/s
    kind: stat
    queries:
      confirmed: sum(rate(sagas_completed_total{outcome="confirmed"}[$__rate_interval]))
    size: [4, 4]
    link: resilience
  - title: Oldest pending order
    normal: Below a few seconds. The age of the oldest order without an outcome. Above 10 s it misses its SLO.
    unit: s
    kind: stat
    queries:
      oldest: max(saga_oldest_age_seconds)
    steps: {~: good, 10: warning, 30: bad}
    size: [4, 4]
    link: messaging
  - Invariant violations
  - Component health
  - Firing alerts
  - Edge responses
  - title: Order outcomes
    normal: >-
      Mostly confirmed, and some declined cards. provider_unavailable and expired mean that payments do not get through.
    unit: suffix:/s
    queries: sum by (outcome) (rate(sagas_completed_total[$__rate_interval]))
    colours: {payment_declined: neutral, payment_rejected: bad, customer_request: light-blue, staff_request: dark-blue, provider_unavailable: bad, expired: warning}
    stacked: true
    link: resilience
  - Request latency
rows:
  Orders:
    - title: Order latency
      normal: From an order to its outcome. One band, below a second. Higher cells are orders that waited for a fault to end.
      unit: s
      kind: heatmap
      queries: sum by (le) (increase(saga_duration_seconds_bucket[$__rate_interval]))
      size: [12, 9]
      needs: orders
    - title: Saga step latency
      normal: The p90 from an event to the event that it causes. The step that rises is the slow one.
      unit: s
      queries: histogram_quantile(0.9, sum by (step, le) (rate(saga_step_duration_seconds_bucket[$__rate_interval])))
      colours:
        payment.captured.v1: "#2bb3a3"
        payment.declined.v1: "#9fdcc4"
        payment.voided.v1: "#7f93b8"
        payment.refunded.v1: neutral
        order.confirmed.v1: "#a57be8"
        order.cancelled.v1: "#e583b9"
        notification.sent.v1: "#b8a07e"
      size: [12, 9]
      needs: orders
    - title: Accepted and rejected orders
      normal: >-
        Accepted follows the load. out_of_stock is the shop's own response, and no fault. shed is what the order service
        rejects for overload. Then the edge rejects more, which Edge responses shows.
      unit: suffix:/s
      queries:
        accepted: sum(rate(orders_accepted_total[$__rate_interval]))
        "{{reason}}": sum by (reason) (rate(orders_rejected_total[$__rate_interval]))
        shed: sum(rate(http_requests_refused_total{service="order",reason!="rate"}[$__rate_interval]))
      colours: {accepted: good, out_of_stock: neutral, shed: warning}
    - title: Orders in flight
      normal: A handful, and flat. Those of the state customer wait for a confirmation at the bank. Overdue ones are stuck.
      unit: short
      queries: max by (state) (sagas_in_flight)
      colours: {waiting: good, customer: neutral, overdue: bad}
    - Pending work
  Payments:
    - title: Compensations
      normal: Follows declined and cancelled orders. Voids and refunds return money that was taken, or might have been.
      unit: suffix:/s
      queries: sum by (step) (rate(saga_compensations_total[$__rate_interval]))
      colours: {release_stock: "#2bb3a3", take_back_stock: "#9fdcc4", void_charge: "#a57be8", refund_payment: "#e583b9"}
    - title: Late payment updates
      normal: >-
        Mostly by webhook. These are payments whose state changed after the provider's response. If polls find most of them,
        webhooks do not arrive. A duplicate is a second request for a charge or a refund, and the log names it.
      unit: suffix:/s
      queries:
        "{{trigger}}": sum by (trigger) (rate(payment_updates_total[$__rate_interval]))
        ignored duplicates: sum(rate(payment_duplicates_total[$__rate_interval]))
      colours: {webhook: good, poll: warning, duplicates: warning}
    - title: Settlement
      normal: >-
        0. Each night the day's payments are compared with the provider's ledger. These are the payments that differ, and
        the days that should have been compared.
      unit: none
      queries:
        differences: max(settlement_differences)
        days missed: ceil(max(settlement_due_seconds) / 86400)
      colours: {differences: bad, missed: warning}
