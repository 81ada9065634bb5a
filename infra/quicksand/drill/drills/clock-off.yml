title: The $SUBSCRIBER service's clock is ten minutes ahead
pattern: Lease
question: Does a service with a wrong clock treat $SUBJECTS as expired?
fault: {service: "$SUBSCRIBER", minutes_ahead: 10}
symptom:
  query: >-
    sum(rate(message_age_seconds_sum{service="$SUBSCRIBER"}[1m]))
    / sum(rate(message_age_seconds_count{service="$SUBSCRIBER"}[1m])) > 60
  panel: Event latency
alerts: [MessageAgeHigh]
recovery: 45
stand_in: true
holds: >-
  Leases, deadlines and retries use the database's clock. Only the metrics are wrong: events seem to be ten minutes old.
  Tokens are the exception. A service whose clock is more than 5 seconds behind rejects an issuer's new ones (401),
  and one that is an hour ahead rejects all.
without: The service would treat every deadline as passed, and take over work that other instances have leased.
