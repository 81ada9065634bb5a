title: Somebody has locked a table
pattern: Bulkhead
question: What still works if no $SUBJECT can be read or written?
fault:
  service: "$ENTRY"
  lock: LOCK TABLE $TABLE IN ACCESS EXCLUSIVE MODE
symptom:
  query: sum(rate(http_server_request_duration_seconds_count{service="$ENTRY",status="503"}[1m])) > 0
  panel: Failed requests
recovery: 60
holds: >-
  HTTP, workers and reads have separate connection pools, and few commands may be in their transactions at once. So no
  pool is exhausted. Requests that need the table get 503 after the lock timeout.
without: All connections would wait for the lock, and the whole service would hang.
