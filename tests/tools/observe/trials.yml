# What promtool plays for each alert: series that make it fire, and series that leave it silent, as it is after four
# minutes (an objective's: thirty) or at the time that is said. There is a value every five seconds: 3 stays until then,
# "0+2" grows for as long; else they are in promtool's own notation.
SagaStuck:
  fires: {'sagas_in_flight{state="overdue",instance="order"}': 2}
  silent: {'sagas_in_flight{state="waiting",instance="order"}': 900}
CompensationRatioHigh:
  fires: {'sagas_completed_total{outcome="expired"}': "0+5", 'sagas_completed_total{outcome="confirmed"}': "0+5"}
  silent: {'sagas_completed_total{outcome="expired"}': "0+1", 'sagas_completed_total{outcome="confirmed"}': "0+9"}
  silent while a backlog completes and few orders arrive:
    'sagas_completed_total{outcome="payment_declined"}': "0+5"
    'sagas_completed_total{outcome="confirmed"}': "0+45"
    'saga_compensations_total{step="release_stock"}': "0+5"
    orders_accepted_total: "0+3"
InvariantViolated:
  fires: {'verify_invariant_violations{invariant="3"}': 1}
  silent: {'verify_invariant_violations{invariant="3"}': 0}
SettlementDiffers:
  fires: {settlement_differences: 1}
  silent: {settlement_differences: 0}
SettlementMissed:
  fires: {settlement_due_seconds: "4000+5"}
  silent: {settlement_due_seconds: "0+5"}
ChargesRejected:
  fires: {payment_rejections_total: "0+1"}
  silent: {payment_rejections_total: "0x30 2x30"}
ChargeDisputed:
  fires: {'payment_disputes_total{event="opened"}': "0x5 1x300", payment_disputed: 1}
  silent: {'payment_disputes_total{event="opened"}': 1, 'payment_disputes_total{event="won"}': "0x5 1x300", payment_disputed: 1}
  silent once it has ended: {'payment_disputes_total{event="opened"}': "0x5 1x300", payment_disputed: 0}
ChargeOverRefunded:
  fires: {payment_excesses_total: "0x5 1x300"}
  silent: {payment_excesses_total: 1}
DisputesUnknown:
  fires: {'payment_disputes_unknown_total{missing="access"}': "0+1"}
  fires without a webhook: {'payment_disputes_unknown_total{missing="webhook"}': "0x5 1x300"}
  silent: {'payment_disputes_unknown_total{missing="access"}': 1}
WebhooksMissing:
  fires: {'payment_updates_total{trigger="poll"}': "0+2", 'payment_updates_total{trigger="webhook"}': "0+1"}
  silent: {'payment_updates_total{trigger="poll"}': "0+2", 'payment_updates_total{trigger="webhook"}': "0+8"}
  silent for a single poll: {'payment_updates_total{trigger="poll"}': "0x30 1x30", 'payment_updates_total{trigger="webhook"}': 0}
EmailsFailing:
  fires: {'emails_total{result="failed"}': "0+3", 'emails_total{result="sent"}': "0+7"}
  silent: {'emails_total{result="failed"}': "0+1", 'emails_total{result="sent"}': "0+19"}
  silent for a single email: {'emails_total{result="failed"}': "0x30 1x30", 'emails_total{result="sent"}': 0}
LoadShed:
  fires: {'http_requests_refused_total{service="order",reason="overload"}': "0+20"}
  silent: {'http_requests_refused_total{service="order",reason="rate"}': "0+20"}
TargetDown:
  silent at 150s of the first start: {up: 1, 'up{job="services",instance="order"}': 0}
  fires if the first start never ends: {up: 1, 'up{job="services",instance="order"}': 0}
  fires at 45s if it was ready before: {up: 1, 'up{job="services",instance="order"}': "0x3 1 0+0"}
  fires: {'up{job="services",instance="order"}': 0}
  silent: {'up{job="services",instance="order"}': 1, 'up{job="load",instance="load"}': 0}
  silent at 150s of the first start, while an instance waits: {up: 1, startup_waiting: 1}
  fires while an instance waits to start:
    'up{job="services",instance="order"}': 1
    'startup_waiting{job="services",instance="order",dependency="schema"}': 1
  silent while autoscale starts or stops one:
    'up{job="services",service="order",instance="10.0.0.2:8081"}': 1
    'up{job="services",service="order",instance="10.0.0.3:8081"}': 0
    'autoscale_wanted_instances{job="autoscale",service="order"}': 1
    'autoscale_step_timestamp_seconds{job="autoscale",service="order"}': 95
  fires when autoscale wants it:
    'up{job="services",service="order",instance="10.0.0.2:8081"}': 1
    'up{job="services",service="order",instance="10.0.0.3:8081"}': 0
    'autoscale_wanted_instances{job="autoscale",service="order"}': 2
    'autoscale_step_timestamp_seconds{job="autoscale",service="order"}': 95
  silent while one pod terminates and another one waits to start:
    'up{job="services",service="order",workload="order",pod="old",instance="old"}': 0
    'up{job="services",service="order",workload="order",pod="new",instance="new"}': 1
    'startup_waiting{job="services",pod="new",instance="new",dependency="schema"}': 1
    'workload_pod_in_transition{workload="order",pod="old"}': 1
    'workload_pod_in_transition{workload="order",pod="new"}': 1
  fires for a pod that should be running, while another one starts:
    'up{job="services",service="order",workload="order",pod="old",instance="old"}': 0
    'workload_pod_in_transition{workload="order",pod="old"}': 0
    'workload_pod_in_transition{workload="order",pod="new"}': 1
  fires for a pod that takes too long to start:
    'up{job="services",service="order",workload="order",pod="new",instance="new"}': 0
    'workload_pod_in_transition{workload="order",pod="new"}': "1x24 0+0"
  fires for a pod while the workload exporter is down: {'up{job="services",service="order",workload="order",pod="old",instance="old"}': 0}
  silent at 2m50s after one failed scrape of a slow job: {'up{job="postgres",instance="postgres-1"}': "1 _x5 1 _x5 1 _x5 1 _x5 0 _x10 1"}
  fires when a slow job keeps failing: {'up{job="postgres",instance="postgres-1"}': "1 _x5 1 _x5 1 _x5 1 _x5 0 _x5 0 _x5 0 _x5 0 _x5 0"}
InstanceGone:
  fires:
    'up{job="services",service="order",instance="10.0.0.2:8081"}': "1+0"
    'up{job="services",service="order",instance="10.0.0.3:8081"}': "1+0x20 stale"  # gone after a minute and three quarters
  silent:
    'up{job="services",service="order",instance="10.0.0.2:8081"}': "1+0"
    'up{job="services",service="order",instance="10.0.0.3:8081"}': "1+0x20 stale"
    'up{job="services",service="order",instance="10.0.0.4:8081"}': "_x18 1+0"  # the same instance, which has come back
    'up{job="services",service="payment",instance="payment"}': "1+0x20 0+0"  # TargetDown's
    'up{job="load",instance="10.0.0.9:9646"}': "1+0x20 stale"
  silent when autoscale has taken it away:
    'up{job="services",service="order",instance="10.0.0.2:8081"}': "1+0"
    'up{job="services",service="order",instance="10.0.0.3:8081"}': "1+0x20 stale"
    'autoscale_wanted_instances{job="autoscale",service="order"}': 1
    'autoscale_step_timestamp_seconds{job="autoscale",service="order"}': 95
  fires when autoscale wants it:
    'up{job="services",service="order",instance="10.0.0.2:8081"}': "1+0"
    'up{job="services",service="order",instance="10.0.0.3:8081"}': "1+0x20 stale"
    'autoscale_wanted_instances{job="autoscale",service="order"}': 2
    'autoscale_step_timestamp_seconds{job="autoscale",service="order"}': 0
  fires when autoscale has taken another one away long ago:
    'up{job="services",service="order",instance="10.0.0.2:8081"}': "1+0"
    'up{job="services",service="order",instance="10.0.0.3:8081"}': "1+0x20 stale"
    'autoscale_wanted_instances{job="autoscale",service="order"}': 1
    'autoscale_step_timestamp_seconds{job="autoscale",service="order"}': -3600
  fires when none is left: {up: 1, 'up{job="services",service="order",instance="10.0.0.2:8081"}': "1+0x20 stale"}
  silent for a service that was removed: {up: 1, 'up{job="services",service="retired",instance="10.0.0.2:8081"}': "1+0x20 stale"}
  silent at 8m while Prometheus stores nothing: {up: "1x20", 'up{job="services",service="order"}': "1x20"}
  fires at 3m25s while one comes and goes:
    'up{job="services",service="order",instance="10.0.0.2:8081"}': "1+0"
    'up{job="services",service="order",instance="10.0.0.3:8081"}': "1+0x20 stale _x9 1+0x1 stale"
  silent at 2m while one is replaced:
    'up{job="services",service="order",instance="10.0.0.2:8081"}': "1+0x20 stale"
    'up{job="services",service="order",instance="10.0.0.3:8081"}': "_x25 1+0"
  fires at 11m before ten minutes have passed:
    'up{job="services",service="order",instance="10.0.0.2:8081"}': "1+0x180"
    'up{job="services",service="order",instance="10.0.0.3:8081"}': "1+0x20 stale"
  silent at 12m30s by itself after ten minutes:
    'up{job="services",service="order",instance="10.0.0.2:8081"}': "1+0x180"
    'up{job="services",service="order",instance="10.0.0.3:8081"}': "1+0x20 stale"
  silent after a rollout whose surge pod has gone:
    'up{job="services",service="order",workload="order",pod="old",instance="old"}': "1+0x20 stale"
    'up{job="services",service="order",workload="order",pod="new",instance="new"}': 1
    'workload_wanted_instances{workload="order"}': 1
    'workload_ready_instances{workload="order"}': "2x20 1+0"
    'workload_updating{workload="order"}': "1x20 0+0"
  silent after a scale-in on Kubernetes:
    'up{job="services",service="order",workload="order",pod="old",instance="old"}': "1+0x20 stale"
    'up{job="services",service="order",workload="order",pod="new",instance="new"}': 1
    'workload_wanted_instances{workload="order"}': "2x20 1+0"
    'workload_ready_instances{workload="order"}': "2x20 1+0"
    'workload_updating{workload="order"}': 0
  silent while a scale-out starts its pods:
    'workload_wanted_instances{workload="order"}': "1x24 3+0"
    'workload_ready_instances{workload="order"}': 1
    'workload_updating{workload="order"}': 0
  fires when a scale-out never gets its pods:
    'workload_wanted_instances{workload="order"}': "1x2 3+0"
    'workload_ready_instances{workload="order"}': 1
    'workload_updating{workload="order"}': 0
  fires when a pod is lost and not replaced:
    'up{job="services",service="order",workload="order",pod="old",instance="old"}': "1+0x20 stale"
    'up{job="services",service="order",workload="order",pod="new",instance="new"}': 1
    'workload_wanted_instances{workload="order"}': 2
    'workload_ready_instances{workload="order"}': "2x20 1+0"
    'workload_updating{workload="order"}': 0
  fires for a service that was scaled to zero:
    up: 1
    'up{job="services",service="order",workload="order",pod="old",instance="old"}': "1+0x20 stale"
    'workload_wanted_instances{workload="order"}': "1x20 0+0"
    'workload_ready_instances{workload="order"}': "1x20 0+0"
    'workload_updating{workload="order"}': 0
  silent while a StatefulSet is updated:
    'workload_wanted_instances{workload="postgres"}': 3
    'workload_ready_instances{workload="postgres"}': 2
    'workload_updating{workload="postgres"}': 1
  fires when that update is stuck:
    'workload_wanted_instances{workload="postgres"}': 3
    'workload_ready_instances{workload="postgres"}': 2
    'workload_updating{workload="postgres"}': "1x24 0+0"
BackendWithoutServer:
  silent at 150s of the first start: {up: 1, 'haproxy_backend_active_servers{proxy="order"}': 0}
  fires if the first start never ends: {up: 1, 'haproxy_backend_active_servers{proxy="order"}': 0}
  fires at 45s if it was ready before: {up: 1, 'haproxy_backend_active_servers{proxy="order"}': "0x2 1 1 0+0"}
  silent at 150s if it only seemed ready: {up: 1, 'haproxy_backend_active_servers{proxy="order"}': "0x3 1 0+0"}
  fires: {'haproxy_backend_active_servers{proxy="order"}': 0}
  silent: {'haproxy_backend_active_servers{proxy="order"}': 1, 'haproxy_backend_active_servers{proxy="order_load"}': 0}
  silent while the edge falls back on the address of all ready pods:
    'haproxy_backend_active_servers{proxy="order"}': 0
    'haproxy_backend_backup_servers{proxy="order"}': 1
  fires when no pod is ready:
    'haproxy_backend_active_servers{proxy="order"}': 0
    'haproxy_backend_backup_servers{proxy="order"}': 0
    'haproxy_backend_backup_servers{proxy="payment"}': 1
InstanceFailing:
  fires: {'http_route_failing{service="order",instance="order-2",route="/orders",method="POST"}': 1}
  silent: {'http_route_failing{service="order",instance="order-2",route="/orders",method="POST"}': 0}
  fires while the edge tries it again:
    'http_route_failing{service="order",instance="order-2",route="/orders",method="POST"}': "0x36 1 1 1 0 1 1 1 0 1 1 1 0"
  silent at 3m35s after one burst:
    'http_route_failing{service="order",instance="order-2",route="/orders",method="POST"}': "0x34 1 1 1 0x20"
EventLoopLagHigh:
  fires:
    'event_loop_lag_seconds_bucket{instance="order",le="0.25"}': "0+1"
    'event_loop_lag_seconds_bucket{instance="order",le="0.5"}': "0+8"
    'event_loop_lag_seconds_bucket{instance="order",le="+Inf"}': "0+10"
  silent:
    'event_loop_lag_seconds_bucket{instance="order",le="0.01"}': "0+10"
    'event_loop_lag_seconds_bucket{instance="order",le="+Inf"}': "0+10"
OutboxStalled:
  fires: {'outbox_backlog_age_seconds{service="order"}': "60+5"}
  silent: {'outbox_backlog_age_seconds{service="order"}': "0 1 0 2 0+0"}
  silent while only blocked subjects wait:
    'outbox_backlog_age_seconds{service="order"}': 0
    'outbox_oldest_age_seconds{service="order"}': "60+5"
OutboxBlocked:
  fires: {'outbox_blocked_subjects{service="order"}': 1}
  silent: {'outbox_blocked_subjects{service="order"}': "0 3 3 0+0"}
SidecarRestored:
  fires: {'startup_waiting{service="library",instance="library",dependency="restore"}': 1}
  silent: {'startup_waiting{service="library",instance="library",dependency="schema"}': 1}
BrokerConnectionDown:
  fires: {'broker_connected{service="order",instance="order",vhost="orders",purpose="publish"}': 0}
  silent:
    'broker_connected{service="order",instance="order",vhost="orders",purpose="publish"}': 1
    'broker_connected{service="order",instance="order",vhost="payments",purpose="consume"}': "1 0 1+0"
RelayHung:
  fires: {'relay_pass_age_seconds{service="order",instance="order"}': "60+5"}
  silent: {'relay_pass_age_seconds{service="order",instance="order"}': "0 1 20 5 0+0"}
EffectsStalled:
  fires: {'effects_oldest_age_seconds{service="payment",kind="charge"}': "60+5"}
  silent: {'effects_oldest_age_seconds{service="payment",kind="charge"}': 3}
ErasurePending:
  fires: {'erasures_oldest_age_seconds{service="order"}': "90000+5"}
  silent: {'erasures_oldest_age_seconds{service="order"}': 3600}
RepeatRejected:
  fires: {'repeats_rejected_total{service="notification"}': "0+1"}
  fires before the first scrape:
    'repeats_rejected_total{service="notification",instance="notification"}': 1
    'process_start_time_seconds{instance="notification"}': 200
  silent:
    'repeats_rejected_total{service="notification",instance="notification"}': 1
    'process_start_time_seconds{instance="notification"}': 0
EffectsGivenUp:
  fires: {'effects_given_up_total{service="payment",kind="charge"}': "0+1"}
  fires before the first scrape:
    'effects_given_up_total{service="payment",kind="charge",instance="payment"}': 7
    'process_start_time_seconds{instance="payment"}': 200
  silent:
    'effects_given_up_total{service="payment",kind="charge",instance="payment"}': 7
    'process_start_time_seconds{instance="payment"}': 0
TimersOverdue:
  fires: {'timers_overdue_seconds{service="shipping"}': "60+5"}
  silent: {'timers_overdue_seconds{service="shipping"}': 1}
MessageAgeHigh:
  fires:
    'message_age_seconds_bucket{service="payment",vhost="orders",le="5.0"}': "0+1"
    'message_age_seconds_bucket{service="payment",vhost="orders",le="10.0"}': "0+10"
    'message_age_seconds_bucket{service="payment",vhost="orders",le="+Inf"}': "0+10"
  silent:
    'message_age_seconds_bucket{service="payment",vhost="orders",le="0.05"}': "0+10"
    'message_age_seconds_bucket{service="payment",vhost="orders",le="+Inf"}': "0+10"
PartitionSkew:
  fires:
    'rabbitmq_detailed_queue_messages_ready{vhost="orders",queue="payment.p00"}': 400
    'rabbitmq_detailed_queue_messages_ready{vhost="orders",queue="payment.p01"}': 2
    'rabbitmq_detailed_queue_messages_ready{vhost="orders",queue="payment.p02"}': 2
    'rabbitmq_detailed_queue_messages_ready{vhost="orders",queue="payment.p03"}': 2
  silent:
    'rabbitmq_detailed_queue_messages_ready{vhost="orders",queue="payment.p00"}': 400
    'rabbitmq_detailed_queue_messages_ready{vhost="orders",queue="payment.p01"}': 400
EventsFailing:
  fires: {'retrying_subjects{service="order"}': 1}
  silent: {'retrying_subjects{service="order"}': 0}
ParkedMessages:
  fires: {'parked_messages{service="order"}': 1}
  silent: {'parked_messages{service="order"}': 0}
DeadLetters:
  fires: {'rabbitmq_detailed_queue_messages{vhost="orders",queue="payment.dead"}': 3}
  silent: {'rabbitmq_detailed_queue_messages{vhost="orders",queue="payment.p00"}': 3}
QueueWithoutConsumer:
  silent at 150s of the first start: {up: 1, 'rabbitmq_detailed_queue_consumers{vhost="orders",queue="payment.0"}': 0}
  fires if the first start never ends: {up: 1, 'rabbitmq_detailed_queue_consumers{vhost="orders",queue="payment.0"}': 0}
  fires at 45s if it was ready before: {up: 1, 'rabbitmq_detailed_queue_consumers{vhost="orders",queue="payment.0"}': "0x3 1 0+0"}
  fires: {'rabbitmq_detailed_queue_consumers{vhost="orders",queue="payment.p00"}': 0}
  silent:
    'rabbitmq_detailed_queue_consumers{vhost="orders",queue="payment.p00"}': 1
    'rabbitmq_detailed_queue_consumers{vhost="orders",queue="order.marker"}': 0
    'rabbitmq_detailed_queue_consumers{vhost="orders",queue="pager.dead"}': 0
PartitionWithoutHolder:
  fires: {'partition_held{service="payment",partition="2",instance="payment"}': 0}
  silent:
    'partition_held{service="payment",partition="2",instance="payment"}': 0
    'partition_held{service="payment",partition="2",instance="payment-2"}': 1
UnroutableMessages:
  fires: {'messages_published_total{service="order",type="order.placed.v1",result="returned"}': "0+1"}
  silent: {'messages_published_total{service="order",type="order.placed.v1",result="confirmed"}': "0+9"}
BrokerDataLost:
  fires: {'outbox_republished_total{service="order",vhost="orders"}': "0+1"}
  silent: {'outbox_republished_total{service="order",vhost="orders"}': 9}
BrokerAlarm:
  fires: {rabbitmq_alarms_memory_used_watermark: 1}
  silent: {rabbitmq_alarms_memory_used_watermark: 0, rabbitmq_alarms_free_disk_space_watermark: 0}
BrokerMemoryHigh:
  fires: {rabbitmq_process_resident_memory_bytes: 900, rabbitmq_resident_memory_limit_bytes: 1000}
  silent: {rabbitmq_process_resident_memory_bytes: 300, rabbitmq_resident_memory_limit_bytes: 1000}
CircuitBreakerOpen:
  fires:
    'guarded_calls_total{service="payment",dependency="provider",result="open"}': "0+5"
    'circuit_breaker_state{service="payment",dependency="provider",state="open"}': 1
    'circuit_breaker_state{service="payment",dependency="provider",state="closed"}': 0
  silent:
    'guarded_calls_total{service="payment",dependency="provider",result="ok"}': "0+5"
    'circuit_breaker_state{service="payment",dependency="provider",state="open"}': 0
    'circuit_breaker_state{service="payment",dependency="provider",state="closed"}': 1
RetryAmplification:
  fires:
    'effect_calls_total{service="payment",kind="charge",result="retry"}': "0+20"
    'effect_calls_total{service="payment",kind="charge",result="done"}': "0+5"
  silent:
    'effect_calls_total{service="payment",kind="charge",result="retry"}': "0+1"
    'effect_calls_total{service="payment",kind="charge",result="done"}': "0+20"
DependencyRateLimited:
  fires:
    'effect_rate_limited_total{service="payment",dependency="provider"}': "0+1"
  silent:
    'effect_rate_limited_total{service="payment",dependency="provider"}': 7
BulkheadSaturated:
  fires:
    'bulkhead_in_use{service="payment",dependency="provider"}': 32
    'bulkhead_limit{service="payment",dependency="provider"}': 32
  silent:
    'bulkhead_in_use{service="payment",dependency="provider"}': 3
    'bulkhead_limit{service="payment",dependency="provider"}': 32
NoPrimary:
  silent at 150s of the first start: {up: 1, 'patroni_primary': 0}
  fires if the first start never ends: {up: 1, 'patroni_primary': 0}
  fires at 45s if it was ready before: {up: 1, 'patroni_primary': "0x3 1 0+0"}
  fires: {up: 1, 'patroni_primary{name="postgres-1"}': 0, 'patroni_primary{name="postgres-2"}': 0}
  silent: {up: 1, 'patroni_primary{name="postgres-1"}': 1, 'patroni_primary{name="postgres-2"}': 0}
  fires when both nodes are down: {up: 1, patroni_primary: "1x24 stale"}
  silent at 8m while Prometheus stores nothing: {up: "1x20", patroni_primary: "1x20"}
  silent at 490s when it stores other targets' samples first: {up: "1x20 _x75 1x9", patroni_primary: "1x20"}
  silent with external servers: {'up{job="patroni"}': 0}
  silent during the switchover of a rollout:
    up: 1
    patroni_primary: "1x44 0+0"
    'workload_updating{workload="postgres"}': 1
  fires when that switchover fails:
    up: 1
    patroni_primary: "1x24 0+0"
    'workload_updating{workload="postgres"}': 1
NoSynchronousStandby:
  silent at 150s of the first start: {up: 1, 'patroni_sync_standby': 0}
  fires if the first start never ends: {up: 1, 'patroni_sync_standby': 0}
  fires at 45s if it was ready before: {up: 1, 'patroni_sync_standby': "0x3 1 0+0"}
  fires: {'patroni_sync_standby{name="postgres-1"}': 0}
  silent: {'patroni_sync_standby{name="postgres-1"}': 0, 'patroni_sync_standby{name="postgres-2"}': 1}
  silent while etcd is away: {'patroni_sync_standby{name="postgres-1"}': 0, 'patroni_dcs_last_seen{name="postgres-1"}': 100}
  fires while etcd is there: {'patroni_sync_standby{name="postgres-1"}': 0, 'patroni_dcs_last_seen{name="postgres-1"}': "0+5"}
  silent during a rollout of Postgres:
    patroni_sync_standby: 0
    'workload_updating{workload="postgres"}': 1
  fires during a rollout of something else:
    patroni_sync_standby: 0
    'workload_updating{workload="order"}': 1
DatabaseDiskLow:
  fires: {postgres_disk_free_bytes: "1e9+0", postgres_disk_size_bytes: "1e10+0"}
  fires after the node has crashed: {postgres_disk_free_bytes: "0 stale", postgres_disk_size_bytes: "1e10 stale"}
  fires at 3700s of filling a large disk: {postgres_disk_free_bytes: "2e11-1e8x750", postgres_disk_size_bytes: "1e12x750"}
  silent at 3700s of a large disk that stays almost full: {postgres_disk_free_bytes: "5e10x750", postgres_disk_size_bytes: "1e12x750"}
  silent in a new stack's first minutes: {postgres_disk_free_bytes: "1e11-1e8x750", postgres_disk_size_bytes: "1e12+0"}
  silent: {postgres_disk_free_bytes: "1e9+0", postgres_disk_size_bytes: "2e9+0"}
BackupBehind:
  fires: {backup_age_seconds: "100000+5", backup_log_waiting_seconds: 0}
  silent: {backup_age_seconds: "86000+5", backup_log_waiting_seconds: 1}
  fires while the log waits: {backup_age_seconds: 600, backup_log_waiting_seconds: "100+5"}
ReplicaNotStreaming:
  silent at 150s of the first start: {up: 1, 'patroni_postgres_streaming': 0}
  fires if the first start never ends: {up: 1, 'patroni_postgres_streaming': 0}
  fires at 45s if it was ready before: {up: 1, 'patroni_postgres_streaming': "0x3 1 0+0"}
  fires: {'patroni_postgres_streaming{name="postgres-1"}': 0}
  silent: {'patroni_postgres_streaming{name="postgres-1"}': 0, 'patroni_postgres_streaming{name="postgres-2"}': 1}
ReplicaLagHigh:
  fires: {'replica_lag_seconds{service="order"}': 8}
  silent: {'replica_lag_seconds{service="order"}': 0}
ReplicaUnusable:
  silent at 150s of the first start: {up: 1, 'replica_usable{service="order"}': 0}
  fires if the first start never ends: {up: 1, 'replica_usable{service="order"}': 0}
  fires at 45s if it was ready before: {up: 1, 'replica_usable{service="order"}': "0x3 1 0+0"}
  fires: {'replica_usable{service="order"}': 0}
  silent: {'replica_usable{service="order"}': 1}
RowLocked:
  fires: {'database_row_locked_total{service="order",table="stock"}': "0+1"}
  silent: {'database_row_locked_total{service="order",table="stock"}': 7}
SnapshotHeld:
  fires: {'database_snapshot_age_seconds{instance="order"}': "100+5", 'database_snapshot_age_seconds{instance="new"}': 2}
  silent: {'database_snapshot_age_seconds{instance="order"}': "0+5"}
  silent once it is closed: {'database_snapshot_age_seconds{instance="order"}': "300+5x45 0+0"}
PoolExhausted:
  fires:
    'database_pool_in_use_connections{service="order",instance="order",pool="api"}': 10
    'database_pool_limit_connections{service="order",instance="order",pool="api"}': 10
  silent:
    'database_pool_in_use_connections{service="order",instance="order",pool="api"}': 4
    'database_pool_limit_connections{service="order",instance="order",pool="api"}': 10
    'database_pool_timeouts_total{service="order",instance="order",pool="api"}': 0
CacheHitRatioLow:
  fires:
    'cache_requests_total{cache="product",result="hit"}': "0+2"
    'cache_requests_total{cache="product",result="miss"}': "0+20"
  silent:
    'cache_requests_total{cache="product",result="hit"}': "0+20"
    'cache_requests_total{cache="product",result="miss"}': "0+2"
RedisEvictions:
  fires: {redis_evicted_keys_total: "0+10"}
  silent: {redis_evicted_keys_total: 7}
TokenIssuerDown:
  fires: {'token_key_fetches_total{service="order",outcome="failed"}': "0+1"}
  silent:
    'token_key_fetches_total{service="order",outcome="failed"}': 3
    'token_key_fetches_total{service="order",outcome="ok"}': "0+1"
RedisAway:
  fires: {redis_up: 0}
  silent: {redis_up: 1, 'redis_away_total{service="order"}': 3}
  fires at 100s, when the calls of one instance have failed for 40 s:
    'redis_away_total{service="order",instance="a"}': "0x12 5+5"
    'guarded_calls_total{service="order",instance="a",dependency="redis",result="ok"}': 7
    'guarded_calls_total{service="order",instance="b",dependency="redis",result="ok"}': "0+500"
  silent at 80s, after a stall has opened the breaker for a second: &stall
    'redis_away_total{service="order"}': "0x12 12 25+0"
  silent at 90s after that stall: *stall
  silent at 115s, when an instance has returned from a network partition:
    'redis_away_total{service="order"}': "0x12 stale _x5 200+0"
  silent while one call in a hundred times out on a busy host:
    'redis_away_total{service="order"}': "0+2"
    'guarded_calls_total{service="order",dependency="redis",result="ok"}': "0+200"
AvailabilityBurning:
  fires:  # a service goes away: the edge answers 503 in its place
    'haproxy_frontend_http_responses_total{proxy="edge",code="2xx"}': "0+10x20 200+0x360"
    'haproxy_frontend_http_responses_total{proxy="edge",code="5xx"}': "0+0x20 0+10x360"
  fires although most responses are health checks:
    'haproxy_frontend_http_responses_total{proxy="edge",code="2xx"}': "0+100000"
    'haproxy_backend_http_responses_total{proxy="edge.health",code="2xx"}': "0+100000"
    'haproxy_frontend_http_responses_total{proxy="edge",code="5xx"}': "0+0x20 0+10x360"
  silent:  # what customers do wrong, those who leave, and what Prometheus is answered
    'haproxy_frontend_http_responses_total{proxy="edge",code="2xx"}': "0+10"
    'haproxy_frontend_http_responses_total{proxy="edge",code="4xx"}': "0+5"
    'haproxy_frontend_http_responses_total{proxy="edge",code="5xx"}': 0
    'haproxy_frontend_http_responses_total{proxy="edge",code="other"}': "0+5"
    'haproxy_frontend_http_responses_total{proxy="metrics",code="5xx"}': "0+5"
OrdersLatencyBurning:
  fires:
    'http_server_request_duration_seconds_count{job="services",route="/orders",method="POST",status="202"}': "0+10"
    'http_server_request_duration_seconds_bucket{job="services",route="/orders",method="POST",status="202",le="0.3"}': "0+2"
  fires at 4m in the lab only, because a new stack's first minutes are no hour:
    'http_server_request_duration_seconds_count{job="services",route="/orders",method="POST",status="202"}': "0+10"
    'http_server_request_duration_seconds_bucket{job="services",route="/orders",method="POST",status="202",le="0.3"}': "0+2"
  fires but pages nobody where other programs take the processors:
    'http_server_request_duration_seconds_count{job="services",route="/orders",method="POST",status="202"}': "0+10"
    'http_server_request_duration_seconds_bucket{job="services",route="/orders",method="POST",status="202",le="0.3"}': "0+2"
    'machine_pressure_ratio{resource="cpu"}': 1
    'process_cpu_seconds_total{job="services"}': "0+1"
  fires where the services take the processors:
    'http_server_request_duration_seconds_count{job="services",route="/orders",method="POST",status="202"}': "0+10"
    'http_server_request_duration_seconds_bucket{job="services",route="/orders",method="POST",status="202",le="0.3"}': "0+2"
    'machine_pressure_ratio{resource="cpu"}': 1
    'process_cpu_seconds_total{job="services"}': "0+8"
  silent:
    'http_server_request_duration_seconds_count{job="services",route="/orders",method="POST",status="202"}': "0+10"
    'http_server_request_duration_seconds_bucket{job="services",route="/orders",method="POST",status="202",le="0.3"}': "0+10"
SagasInTimeBurning:
  fires: {saga_duration_seconds_count: "0+10", 'saga_duration_seconds_bucket{le="10.0"}': "0+2"}
  silent: {saga_duration_seconds_count: "0+10", 'saga_duration_seconds_bucket{le="10.0"}': "0+10"}
BrokerDrift:
  fires: {broker_differences: 1, broker_compared_timestamp_seconds: "0+5"}
  silent: {broker_differences: 0, broker_compared_timestamp_seconds: "0+5"}
  silent when nobody compares any more: {broker_differences: 1, broker_compared_timestamp_seconds: 30}
EtcdAway:
  silent at 150s of the first start: {up: 1, 'patroni_dcs_last_seen': 0}
  fires if the first start never ends: {up: 1, 'patroni_dcs_last_seen': 0}
  fires at 45s if it was ready before: {up: 1, 'patroni_dcs_last_seen': "0x3 20 20+0"}
  fires: {'patroni_dcs_last_seen{name="postgres-1"}': 100, 'patroni_dcs_last_seen{name="postgres-2"}': 101}
  silent: {'patroni_dcs_last_seen{name="postgres-1"}': "0+5", 'patroni_dcs_last_seen{name="postgres-2"}': 101}
  silent while a scrape is late: {'patroni_dcs_last_seen{name="postgres-1"}': "0+5x40"}
SettingsDiffer:
  fires:
    'setting_value{service="payment",instance="payment",setting="QS_EFFECT_CONCURRENCY"}': 32
    'setting_value{service="payment",instance="payment-2",setting="QS_EFFECT_CONCURRENCY"}': 2
  silent:
    'setting_value{service="payment",instance="payment",setting="QS_EFFECT_CONCURRENCY"}': 32
    'setting_value{service="payment",instance="payment-2",setting="QS_EFFECT_CONCURRENCY"}': 32
    'setting_value{service="notification",instance="notification",setting="QS_EFFECT_CONCURRENCY"}': 2
  silent at 2m45s near the end of a rolling update:
    'setting_value{service="payment",instance="payment",setting="QS_EFFECT_CONCURRENCY"}': "32x11 2x48"
    'setting_value{service="payment",instance="payment-2",setting="QS_EFFECT_CONCURRENCY"}': "32x33 2x26"
  silent during a slow rollout:
    'setting_value{service="order",instance="old",setting="QS_POOL_SIZE"}': 5
    'setting_value{service="order",instance="new",setting="QS_POOL_SIZE"}': 9
    'workload_updating{workload="order"}': 1
IndexMissing:
  fires: {'database_index_missing{service="order",index="orders_deadline"}': 1}
  silent: {'database_index_missing{service="order",index="orders_deadline"}': 0}
ConnectionLimitLow:
  fires:
    'database_connection_limit{service="order",instance="order"}': 40
    'database_connection_limit{service="order",instance="order-2"}': 40
    'database_pool_limit_connections{service="order",instance="order"}': 30
    'database_pool_limit_connections{service="order",instance="order-2"}': 30
  silent:
    'database_connection_limit{service="order",instance="order"}': 31
    'database_pool_limit_connections{service="order",instance="order"}': 30
SystemicFault:
  fires: {'systemic_fault{service="order",activity="consumer",cause="rights"}': 1}
  silent: {'systemic_fault{service="order",activity="consumer",cause="rights"}': 0}
  fires while it comes and goes: {'systemic_fault{service="order",activity="http",cause="rights"}': "0x36 1 1 0 0 1 1 0 0 1 1 0 0"}
  silent at 3m35s after a moment of it: {'systemic_fault{service="order",activity="http",cause="rights"}': "0x36 1 0x20"}
CertificateExpiring:  # promtool's clock begins at 0
  fires: {edge_certificate_expiry_timestamp_seconds: 86400}
  fires when it has expired: {edge_certificate_expiry_timestamp_seconds: -86400}
  fires twenty days before, and pages nobody: {edge_certificate_expiry_timestamp_seconds: 1728000}
  silent: {edge_certificate_expiry_timestamp_seconds: 2592000}
  silent without HTTPS: {'up{job="edge-certificate"}': 1}
EtcdSpaceLow:
  fires: {etcd_nospace_alarm: 1, etcd_mvcc_db_total_size_in_bytes: 100, etcd_server_quota_backend_bytes: 100}
  fires before the alarm, and pages nobody:
    {etcd_nospace_alarm: 0, etcd_mvcc_db_total_size_in_bytes: 85, etcd_server_quota_backend_bytes: 100}
  fires until the alarm is disarmed, and only pages:
    {etcd_nospace_alarm: 1, etcd_mvcc_db_total_size_in_bytes: 1, etcd_server_quota_backend_bytes: 100}
  silent: {etcd_nospace_alarm: 0, etcd_mvcc_db_total_size_in_bytes: 70, etcd_server_quota_backend_bytes: 100}
  silent without etcd: {'up{job="backups"}': 1}
Watchdog:
  fires: {up: 1}
  fires without any sample: {}

PrometheusNotIngestingSamples:
  fires: {up: "1x30"}
  fires at 11m although the last samples are long gone: {up: "1x30"}
  silent: {up: 1}
  silent while every target is down: {up: 0}
  silent at 25s before the first scrape: {up: "_x6 1+0"}
MonitoringWritesFailing:
  fires: {prometheus_tsdb_compactions_failed_total: "0x20 1+0"}
  fires for Alertmanager: {alertmanager_nflog_maintenance_errors_total: "0x20 1+0"}
  silent: {prometheus_tsdb_compactions_failed_total: 3, alertmanager_nflog_maintenance_errors_total: 3}
