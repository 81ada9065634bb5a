# Amends infra/quicksand/drill/drills/SERVICE-gone.yml.
title: The payment service is down
pattern: Load shedding
question: What response does a customer get while no order can complete?
button: Stop payment
seen: Orders pile up in front of payment. Those that could not be paid in time are shed.
symptom:
  query: sum(rate(http_requests_refused_total{reason!="rate"}[1m])) > 0
  panel: Shed requests
alerts: [QueueWithoutConsumer, LoadShed, AvailabilityBurning (lab)]
holds: >-
  Orders are accepted as long as they can still be paid in time. Then new ones are shed with 503, except for a few
  probes that detect the recovery.
without: Every order would be accepted, expire and be cancelled, and the backlog would delay later orders.
switch:
  service: order
  setting: QS_MAX_PENDING_SECONDS
  value: "86400"
  query: sum(sagas_in_flight)
  seconds: 45
  shows: orders that wait when the payment service comes back
