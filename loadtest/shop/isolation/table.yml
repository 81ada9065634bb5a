# The rows of docs/concepts/fault-isolation.md, in the order in which they run; table.py explains the fields.
# Rows with the same alert are not neighbours, and outages come last, because their alerts outlast them.
event-poisoned:
  title: One event reaches SQL that fails (42883)
  fault: event-poisoned
customer-noisy:
  title: One customer sends half of all requests
  fault: {customer: noisy, orders: 20, reads: 4}
  seconds: 45
  reason: >-
    Requests within the rate limit are served in order of arrival, not in fair shares, so latency rises for everybody.
handler-buggy:
  title: The handler of one event type raises, for about one order in eight
  fault: handler-buggy
charge-hangs:
  title: An effect hangs for one customer
  fault: charge-hangs
  seconds: 45
event-oversized:
  title: One handler emits an oversized event
  fault: event-oversized
instance-early:
  title: An instance starts before its database and broker
  fault: {start: payment-2, without: [leader, standby, rabbitmq]}
  seconds: 45
handler-hangs:
  title: A handler hangs for one order
  fault: handler-hangs
stock-locked:
  title: One stock row is locked
  fault: {service: order, lock: SELECT FROM stock WHERE sku = 'qs-test-load-5' FOR UPDATE}
  sku: qs-test-load-5
handler-busy:
  title: A handler burns CPU for a second, for one order in a hundred
  fault: {service: payment, bug: cpu, event: order.placed.v1, one_in: 100}
  seconds: 45
  reason: >-
    An instance has one event loop. A handler that computes without awaiting cannot be cancelled, and all other work of
    that instance waits for it.
primary-stalled:
  title: The primary stalls for 6.5 s
  fault: {action: freeze, targets: [leader]}
  seconds: 6.5
  afterwards: 45
instance-stopped:
  title: An instance stops while requests wait for the database
  fault:
    together:
      - {service: order, lock: LOCK TABLE orders IN ACCESS EXCLUSIVE MODE}
      - {action: stop, targets: [order-2]}
  seconds: 1
  afterwards: 30
  reason: >-
    The locked table fails all orders until the instance has stopped, so the edge throttles. It needs about 3 s to stop
    throttling, and rejects some orders meanwhile.
broker-wiped:
  title: The broker loses its data
  fault: broker-wiped
  seconds: 3
  afterwards: 45
  doctor: 25  # when the notification service, which the drill stops, is back
  reason: >-
    The first orders after the outage wait while the services reconnect, check their markers and send the backlog. The
    republishing of the whole outbox then shares the CPUs with new orders.
