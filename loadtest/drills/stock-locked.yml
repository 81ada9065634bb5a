title: One stock row is locked
pattern: Bulkhead
question: Do orders for other products wait for a locked row?
fault:
  service: order
  lock: SELECT FROM stock WHERE sku = (SELECT items->0->>'sku' FROM orders ORDER BY id DESC LIMIT 1) FOR UPDATE
symptom:
  query: sum(rate(database_row_locked_total{service="order"}[30s])) > 0
  panel: Pool and lock timeouts
alerts: [RowLocked]
recovery: 30
holds: >-
  A shared transaction waits for a stock row only briefly. After that the instance skips the row while it is locked, and
  only orders for that product get 503.
without: Every shared commit with this product would wait for the lock, and with it the orders for all other products.
