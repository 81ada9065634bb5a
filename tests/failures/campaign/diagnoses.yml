# For each drill, a regular expression that doctor's first screen must match. Its lines read
# `SEVERITY WHERE: WHAT (RUNBOOK)`.
answers-lost: RetryAmplification
binding-lost: '^broken rabbitmq: .*BrokerDrift'
broker-closed: 'likely cause: rabbitmq: unexpected limit max-connections'
broker-cut: '^broken requests: .*likely cause: order: .*BrokerConnectionDown'
broker-full: 'likely cause: rabbitmq: .*BrokerAlarm'
broker-gone: 'likely cause: rabbitmq: is stopped'
broker-killed: BrokerConnectionDown
broker-wiped: BrokerDataLost
cards-declined: CompensationRatioHigh
charge-hangs: "payment: .*the effect 'charge'"
charges-disputed: ChargeDisputed
clock-off: 'lag of payment.*MessageAgeHigh'
constraint-wrong: 'likely cause: order.*: responds 500 to POST /orders'
database-cut: "^broken order: its health check 'database' fails"
event-malformed: 'payment: 1 events or effects are parked'
event-oversized: '^broken payment: retries order.placed.v1 .*a message may have at most'
event-poisoned: '^broken payment: retries order.placed.v1 .*UndefinedFunctionError'
event-rejected: 'likely cause: order: the broker rejects drill.withdrawn.v1'
handler-buggy: '^broken payment: retries order.cancelled.v1 .*InjectedError'
handler-hangs: '^broken payment: retries order.placed.v1 .*TimeoutError'
mail-refused: "^broken notification: the effect 'mail' keeps failing.*451"
notification-frozen: '^broken notification: is frozen'
notification-gone: '^broken notification: is stopped'
notification-killed: 'notification: has just restarted'
notification-starved: 'lag of notification.*MessageAgeHigh'
order-frozen: 'likely cause: order: is frozen'
order-gone: 'likely cause: order: is stopped'
order-killed: 'order: has just restarted'
order-locked: 'likely cause: order: session .*RowLocked'
order-starved: 'lag of order.*EventLoopLagHigh'
partition-stuck: 'likely cause: .*no instance of notification consumes partition 0'
payment-frozen: '^broken payment: is frozen'
payment-gone: 'likely cause: payment: is stopped'
payment-killed: 'payment: has just restarted'
payment-starved: 'lag of payment.*EventLoopLagHigh'
primary-frozen: '^broken postgres-\d: is frozen'
primary-killed: 'NoPrimary|NoSynchronousStandby'
primary-lost: '^broken postgres-\d: is stopped'
primary-switched: 'postgres-\d: has just become the primary'
provider-cut: '^broken payment: provider fails or is too slow'
provider-down: '^broken payment: provider fails or is too slow'
provider-flaky: RetryAmplification
provider-limited: DependencyRateLimited
provider-narrow: BulkheadSaturated
provider-slow: '^broken payment: provider fails or is too slow'
redis-frozen: '^broken redis: is frozen'
redis-full: RedisEvictions
redis-gone: '^broken redis: is stopped'
refunds-fail: '\A(?!broken)'  # payment requests another refund, and nobody has to act
refunds-rejected: "^broken payment: the effect 'refund' keeps failing"
replica-behind: ReplicaLagHigh
right-revoked: '^broken order: .*SystemicFault'
sender-rejected: "^broken notification: the effect 'mail' keeps failing.*550"
settlement-differs: SettlementDiffers
settlement-missed: SettlementMissed
standby-frozen: '^broken postgres-\d: is frozen'
standby-gone: '^broken postgres-\d: is stopped'
standby-slow: '^warning alert: .*OrdersLatencyBurning'
stock-locked: '^broken order: session .* keeps rows of stock locked'
table-locked: 'likely cause: order: session .* holds a lock'
webhooks-lost: WebhooksMissing
