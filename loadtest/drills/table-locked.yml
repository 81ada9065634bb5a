# Amends infra/quicksand/drill/drills/table-locked.yml.
alerts: [AvailabilityBurning (lab)]
holds: >-
  HTTP, workers and reads have separate connection pools, and few commands may be in their transactions at once. So no
  pool is exhausted. Orders get 503 after the lock timeout, and products can still be read.
