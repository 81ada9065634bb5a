# Intended breaking changes: the message of `make compatibility`, and the reason. Each entry is under the last release
# that had the old behaviour, and counts for the earlier ones too.
"63e3d7c":  # all of these were released with f96d57c
  "event notification.sent.v1: data.order_id is required, but not written": &subject The envelope's `subject` is the order's id.
  "event notification.failed.v1: data.order_id is required, but not written": *subject
  "event order.placed.v1: data.order_id is required, but not written": *subject
  "event order.confirmed.v1: data.order_id is required, but not written": *subject
  "event order.cancelled.v1: data.order_id is required, but not written": *subject
  "event payment.captured.v1: data.order_id is required, but not written": *subject
  "event payment.declined.v1: data.order_id is required, but not written": *subject
  "event payment.voided.v1: data.order_id is required, but not written": *subject
  "event payment.refunded.v1: data.order_id is required, but not written": *subject
  "notification: the setting QS_CUSTOMER_REQUESTS_PER_SECOND is gone": &rate "Renamed to QS_RATE_PER_SECOND."
  "order: the setting QS_CUSTOMER_REQUESTS_PER_SECOND is gone": *rate
  "payment: the setting QS_CUSTOMER_REQUESTS_PER_SECOND is gone": *rate
  "notification: the setting QS_CUSTOMER_BURST is gone": &burst "Renamed to QS_RATE_BURST."
  "order: the setting QS_CUSTOMER_BURST is gone": *burst
  "payment: the setting QS_CUSTOMER_BURST is gone": *burst
  "notification: the setting QS_TARGET_SECONDS is gone": &target "Renamed to QS_SHEDDING_TARGET_SECONDS."
  "order: the setting QS_TARGET_SECONDS is gone": *target
  "payment: the setting QS_TARGET_SECONDS is gone": *target
  "notification: the setting QS_MOST_BACKLOG_SECONDS is gone": &backlog "Renamed to QS_SHEDDING_MAX_BACKLOG_SECONDS."
  "order: the setting QS_MOST_BACKLOG_SECONDS is gone": *backlog
  "payment: the setting QS_MOST_BACKLOG_SECONDS is gone": *backlog
  "notification: the setting QS_PARTITIONS is gone": &partitions "`quicksand partitions --count` replaces it."
  "order: the setting QS_PARTITIONS is gone": *partitions
  "payment: the setting QS_PARTITIONS is gone": *partitions
  "notification: the setting QS_METRICS is gone": &metrics "It only served to measure the cost of metrics."
  "order: the setting QS_METRICS is gone": *metrics
  "payment: the setting QS_METRICS is gone": *metrics
  "notification: the setting QS_CALL_TIMEOUT_SECONDS is gone": &timeout "Renamed to QS_EFFECT_TIMEOUT_SECONDS."
  "order: the setting QS_CALL_TIMEOUT_SECONDS is gone": *timeout
  "payment: the setting QS_CALL_TIMEOUT_SECONDS is gone": *timeout
  "order: the setting QS_EFFECT_CONCURRENCY is gone": &effects The order service has no effects.
  "order: the setting QS_EFFECT_LEASE_SECONDS is gone": *effects
  "metric outbox_blocked_orders is gone": Renamed to outbox_blocked_subjects.
  "metric quarantined_orders is gone": Renamed to quarantined_subjects.
"f96d57c":
  "PUT /products/{sku}: body.currency takes the listed values only": Nobody could pay in a currency that does not exist.
  "python -m quicksand.compose.audit: the command is gone": >
    It compared official images with a record of them, which `.env` and the first run on every change replace.
"9fb675e":
  "quicksand.metrics: LoadMeter.__init__(starts): Parameter default was changed: (PLACE,) -> (DEFAULT_START,)":
    The constant has a new name, and the same value.
