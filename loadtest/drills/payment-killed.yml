# Amends infra/quicksand/drill/drills/SERVICE-killed.yml.
question: Is a card charged twice when a process dies in the middle of its work?
button: Kill payment
seen: Orders wait in front of payment. When it runs again, each is charged once.
short: true
holds: >-
  An event is acknowledged after its transaction, and is redelivered otherwise. The inbox drops duplicate events, and
  the provider deduplicates charges by their idempotency key.
without: An event that was acknowledged first would be lost. A redelivered one would charge twice.
