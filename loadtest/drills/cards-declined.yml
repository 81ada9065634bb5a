title: The provider declines most cards
pattern: Compensation
question: What happens to the stock of an unpaid order?
fault: {simulator: provider, faults: {decline_rate: 0.8}}
symptom:
  query: >-
    sum(rate(sagas_completed_total{outcome!="confirmed"}[1m])) > 0.2 * sum(rate(sagas_completed_total[1m]))
  panel: Compensations
alerts: [CompensationRatioHigh]
recovery: 60
holds: The order is cancelled, and its units are back in stock. Each step has a compensating transaction.
without: Units would stay reserved for unpaid orders.
