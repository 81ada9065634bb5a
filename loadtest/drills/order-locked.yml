title: An abandoned transaction locks an order
pattern: Reservation with expiry
question: Is an order detected that cannot complete?
fault:
  service: order
  lock: SELECT id FROM orders WHERE status = 'pending' FOR UPDATE SKIP LOCKED
symptom:
  query: max(sagas_in_flight{state="overdue"}) > 0
  panel: Orders in flight
alerts: [SagaStuck]
recovery: 60
holds: >-
  A consumer waits at most 250 ms for the row, and retries the event later. The sweeper skips locked rows.
  So only this order waits.
without: Transactions would queue behind the lock, and hold connections and other locks meanwhile.
