title: Messaging
question: Do events arrive in time? If not, is it the outbox, the broker or a consumer?
panels:
  - title: Outbox age
    normal: >-
      The oldest unpublished event, below a second. It grows while the broker is down or rejects events. None is lost.
      The p95 is of the events that the broker has confirmed, and stays below 100 ms.
    unit: s
    queries:
      "{{service}}": max by (service) (outbox_oldest_age_seconds{service=~"$service"})
      "{{service}} not blocked": max by (service) (outbox_backlog_age_seconds{service=~"$service"})
      p95 when published: >-
        histogram_quantile(0.95, sum by (le) (rate(outbox_publish_age_seconds_bucket{service=~"$service"}[$__rate_interval])))
    steps: {~: good, 15: bad}
  - title: Queue depth
    normal: >-
      Near 0. It is the consumer lag. A subscriber whose line grows is slow, frozen or down. Unacknowledged messages are at
      most a batch or two for each consumer, and stay flat while one is frozen.
    unit: short
    queries:
      "{{consumer}}": sum by (consumer) (queue:messages_ready:partition{consumer=~"$service"})
      all unacknowledged: sum(rabbitmq_detailed_queue_messages_unacked)
  - title: Event latency
    normal: "The p95 from the publisher's commit to the subscriber's, below a second: outbox, broker and consumer together."
    unit: s
    queries: >-
      histogram_quantile(0.95, sum by (service, le)
      (rate(message_age_seconds_bucket{service=~"$service",instance=~"$instance"}[$__rate_interval])))
    steps: {~: good, 5: bad}
    needs: $SUBJECTS
  - title: Published events
    normal: >-
      Only confirmed. nacked: the broker rejected them. returned: a subscriber has no binding. republished: the broker has
      lost its data.
    unit: suffix:/s
    queries:
      confirmed: sum(rate(messages_published_total{service=~"$service",result="confirmed"}[$__rate_interval]))
      "{{service}} {{result}}": >-
        sum by (service, result) (rate(messages_published_total{service=~"$service",result!="confirmed"}[$__rate_interval]))
      "{{service}} republished": sum by (service) (rate(outbox_republished_total{service=~"$service"}[$__rate_interval]))
  - title: Consumed events
    normal: Follows the load. Duplicates are normal after a crash. retry and parked name a service whose handler fails.
    unit: suffix:/s
    queries:
      "{{service}}": >-
        sum by (service) (rate(messages_processed_total{service=~"$service",instance=~"$instance",result="ok"}[$__rate_interval]))
      "{{service}} {{result}}": >-
        sum by (service, result)
        (rate(messages_processed_total{service=~"$service",instance=~"$instance",result!="ok"}[$__rate_interval]))
  - title: Dead letters and retries
    normal: >-
      0. A failing event is retried, then parked. Later events of its $SUBJECTS are quarantined behind it. Blocked
      $SUBJECTS are those whose next event the broker rejected. A rejected repeat differed from the first request.
    unit: short
    queries:
      "{{service}} parked": max by (service) (parked_messages{service=~"$service"})
      "{{service}} in retry": max by (service) (retrying_subjects{service=~"$service"})
      "{{service}} quarantined": max by (service) (quarantined_subjects{service=~"$service"})
      "{{service}} blocked": max by (service) (outbox_blocked_subjects{service=~"$service"})
      "{{type}} newly parked": sum by (type) (increase(messages_parked_total{service=~"$service"}[$__rate_interval]))
      "repeats that {{service}} rejected": sum by (service) (increase(repeats_rejected_total{service=~"$service"}[$__rate_interval])) > 0
      in dead-letter queues: sum(rabbitmq_detailed_queue_messages{queue=~".+[.]dead"})
    steps: {~: good, 1: bad}
  - title: Broker connections
    normal: Connected. A service is disconnected while an instance lacks a connection or is blocked. It reconnects by itself.
    unit: none
    kind: state-timeline
    queries: min by (service, purpose) (broker_connected{service=~"$service",instance=~"$instance"})
    states: {0: [disconnected, bad], 1: [connected, good]}
    size: [12, 7]
  - title: Minimum consumers per queue
    normal: At least 1, or a queue only fills. Further consumers wait to take over.
    unit: none
    queries:
      "{{consumer}}": >-
        min by (consumer) (label_replace(rabbitmq_detailed_queue_consumers{queue=~"($service)[.].+",queue!~".+[.]marker"},
        "consumer", "$1", "queue", "(.+)[.].+"))
    steps: {~: bad, 1: good}
    size: [12, 7]
rows:
  Consumers and partitions:
    - title: Queue depth by partition
      normal: Empty, or one colour. A row that stands out is a stuck partition, and a block is a whole subscriber.
      unit: none
      kind: heatmap
      queries: sum by (queue, vhost) (queue:messages_ready:partition{consumer=~"$service"})
      size: [12, 14]
    - title: Partition assignment
      normal: Each partition has one instance, and all instances have as many. They move when one starts or stops.
      unit: none
      kind: state-timeline
      queries: max by (instance, partition) (partition_held{service=~"$service",instance=~"$instance"})
      states: {0: ["-", transparent], 1: [consumes, good]}
      size: [12, 14]
    - title: Rebalancing
      normal: >-
        0 partitions per minute. given: an instance joined or stopped. lost: one died or was frozen. free: all had stopped.
      unit: none
      queries: sum by (service, reason) (rate(partitions_taken_total{service=~"$service"}[1m])) * 60
    - title: Lease age
      normal: About a second. After 8 seconds, other instances take the partitions over.
      unit: s
      queries: max by (service) (partition_lease_age_seconds{service=~"$service",instance=~"$instance"})
      steps: {~: good, 8: bad}
    - title: Consumer batch size
      normal: 1 event per transaction under light load, and up to 50 under heavy load.
      unit: none
      queries: >-
        sum by (service) (rate(consumer_batch_size_events_sum{service=~"$service"}[$__rate_interval]))
        / sum by (service) (rate(consumer_batch_size_events_count{service=~"$service"}[$__rate_interval]))
      needs: $SUBJECTS
  Relay and broker:
    - title: Relay heartbeat age
      normal: Below a second, or a few while the broker is down. Above a minute, the relay hangs.
      unit: s
      queries: max by (service, instance) (relay_pass_age_seconds{service=~"$service",instance=~"$instance"})
      steps: {~: good, 60: bad}
    - title: Broker memory
      normal: Far below the limit. Above it, the broker blocks all publishers.
      unit: bytes
      queries:
        used: max(rabbitmq_process_resident_memory_bytes)
        limit: max(rabbitmq_resident_memory_limit_bytes)
    - title: Broker disk
      normal: Far above the limit. Below it, the broker blocks all publishers.
      unit: bytes
      queries:
        free: min(rabbitmq_disk_space_available_bytes)
        limit: max(rabbitmq_disk_space_available_limit_bytes)
    - title: Raft commit latency
      normal: A few milliseconds, mostly the disk's. When it rises, every publish and acknowledgement is slower.
      unit: s
      queries:
        slowest queue: max(rabbitmq_raft_entry_commit_latency_seconds or rabbitmq_raft_max_commit_latency_seconds)
      steps: {~: good, 0.1: bad}
    - title: Broker reconnects
      normal: 0 per minute. unreachable and closed mean that the broker was down, unanswered and blocked that it stalled.
      unit: none
      queries: sum by (service, reason) (rate(broker_connection_failures_total{service=~"$service"}[1m])) * 60
    - title: Topology drift
      normal: 0. Otherwise a queue, binding, policy or limit was changed by hand, and `quicksand doctor` names it.
      unit: none
      queries:
        differences: max(broker_differences) and time() - max(broker_compared_timestamp_seconds) < 120
      steps: {~: good, 1: bad}
      needs: the control room or doctor --export-drift
