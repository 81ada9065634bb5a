title: Too few charges may run at once
pattern: Bulkhead
question: What does a concurrency limit cost that is too low?
fault:
  together:
    - {simulator: provider, faults: {latency_ms: 900}}
    - {service: payment, settings: {QS_EFFECT_CONCURRENCY: "1"}}
symptom:
  query: max by (instance) (bulkhead_in_use{dependency="provider"} / bulkhead_limit{dependency="provider"}) >= 1
  panel: Bulkhead utilisation
alerts: [BulkheadSaturated, SagasInTimeBurning (lab)]
recovery: 60
holds: >-
  Charges without a free slot wait in the database, and start as soon as others end. Those that wait beyond their
  deadline are given up, and their orders cancelled. The provider never gets more concurrent calls than the limit.
without: A slow provider would get more and more concurrent calls, and the service would hang with it.
