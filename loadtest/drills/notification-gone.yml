# Amends infra/quicksand/drill/drills/SERVICE-gone.yml.
title: The notification service is down
question: Does a subscriber that is down block the others?
button: Stop notification
seen: Orders are paid as usual. Their emails wait, and are sent later.
symptom:
  query: sum(queue:messages_ready:partition{consumer="notification"}) > 0
  panel: Queue depth
alerts: [TargetDown or InstanceGone, BackendWithoutServer, QueueWithoutConsumer]
recovery: 30
stand_in: true
short: true
holds: >-
  Each subscriber has its own queues at the broker, where its events wait. Orders are placed and paid meanwhile. The
  emails are sent late, and once.
without: A service that calls it directly would fail with it, or the emails of this time would never be sent.
