# Amends services/payment/quicksand_payment/drills/provider-slow.yml.
without: >-
  Slow calls would pile up, and the service would be as slow as the provider. That does harm only when all slots are
  taken. At 4 orders/s the breaker itself delays orders, because it lets few calls through.
switch:
  service: payment
  setting: QS_EFFECT_TIMEOUT_SECONDS
  value: "9"
  query: sum(increase(sagas_completed_total{outcome="confirmed"}[30s]))
  seconds: 30
  shows: orders confirmed while the provider is slow
